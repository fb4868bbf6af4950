package calls

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// calling makes calls such as "db INSERT notes", each up to some times. A call that ends with ? may fail.
func calling(attempts int, calls ...string) func(*process) error {
	return func(p *process) (err error) {
		for _, call := range calls {
			call, optional := strings.CutSuffix(call, "?")
			server, operation, _ := strings.Cut(call, " ")
			for range attempts {
				if err = p.call(server, operation, nothing); err == nil {
					break
				}
			}
			if err != nil && !optional {
				return err
			}
		}
		return nil
	}
}

func quickFaults() Options { return onlyURL("error", "lose-response") }

func TestOrdinaryCodeGetsOnlyARemark(t *testing.T) {
	for name, c := range map[string]struct {
		request  string
		checkout func(*process) error
		remark   string
	}{
		"a plain INSERT":  {"POST /", calling(1, "db INSERT notes"), "an idempotency key would prevent that"},
		"a transaction":   {"POST /", calling(1, "db BEGIN", "db INSERT a", "db INSERT b", "db COMMIT"), wholeRepeated},
		"a last visit":    {"GET /", calling(1, "db UPDATE users?"), sideWrite},
		"a view counter":  {"GET /", calling(2, "redis INCR views?"), sideWrite},
		"a GraphQL query": {"GET /", calling(2, "partner POST /graphql"), sideWrite},
		"statistics":      {"POST /", calling(2, "files PUT /note", "redis INCR notes?"), sideCounter},
	} {
		bubble(t, name, func(t *testing.T) {
			s := newShop(c.checkout)
			s.request = c.request

			r := sweepOf(t, s, quickFaults())
			require.Empty(t, texts(r))
			require.Empty(t, triesWith(r, expect.Unknown))
			require.Len(t, r.Notes(), 1)
			require.Contains(t, r.Notes()[0], c.remark)
		})
	}
}

func TestAFindingLeadsWithTheCaseThatASuccessHides(t *testing.T) {
	bubble(t, "although it is found last", func(t *testing.T) {
		r := sweepOf(t, newShop(func(p *process) error {
			if err := calling(1, "db INSERT teams", "db INSERT users")(p); err != nil {
				return err
			}
			return calling(2, "db INSERT orgs")(p)
		}), onlyURL("error INSERT users", "lose-response INSERT orgs"))

		require.Equal(t, "error api → db INSERT users", triesWith(r, expect.Fails)[0])
		require.Len(t, r.Findings, 1)
		require.Equal(t, "POST /checkout: if the response of api → db INSERT orgs is lost, the user gets 200, "+
			"and this write is made twice: api → db INSERT orgs", r.Findings[0].Text)
		require.Equal(t, []string{"also if api → db INSERT users is answered with an error"}, r.Findings[0].Others())
		require.Len(t, r.Findings[0].PerCall(), 2)
	})
}

func TestEachRouteHasItsOwnFinding(t *testing.T) {
	bubble(t, "they make the same call", func(t *testing.T) {
		blind := calling(2, "db INSERT notes")
		o := onlyURL("lose-response")
		o.Actions = append(o.Actions, Action{Name: "POST /notes", Workload: "buyers", Operation: 2})

		r, err := Run(t.Context(), twoActions{newShop(nil), blind, blind}, o)
		require.NoError(t, err)
		require.Len(t, r.Findings, 2)
		require.Regexp(t, "^POST /notes: if ", r.Findings[1].Text)
	})
}

func TestAnInvariantOverrulesOnlyTheWritesThatItChecks(t *testing.T) {
	for query, findings := range map[string]int{"select count(*) from jobs": 1, "select count(*) from Notes": 0} {
		bubble(t, query, func(t *testing.T) {
			o := onlyURL("lose-response")
			o.Invariants = []format.Invariant{counted(query)}
			o.Invariants[0].Command.Node = "db"

			r := sweepOf(t, newShop(calling(2, "db INSERT notes")), o)
			require.Len(t, r.Findings, findings)
			require.Contains(t, slices.Concat(texts(r), r.Notes())[0], "made twice: api → db INSERT notes")
			require.Contains(t, r.NotExamined(), "lost or repeated work that no response, call or invariant shows")
		})
	}
}

func TestAWriteThatCannotBeComparedIsUnknown(t *testing.T) {
	bubble(t, "every third user writes twice", func(t *testing.T) {
		r := sweepOf(t, newShop(func(p *process) error {
			if p.add("users", 1)%3 == 0 {
				_ = p.call("db", "INSERT events", nothing)
			}
			return calling(1, "db INSERT events?")(p)
		}), onlyURL("error", "pieces"))

		require.Equal(t, []string{"error api → db INSERT events"}, triesWith(r, expect.Unknown))
		require.Equal(t, []string{"pieces api → db INSERT events"}, triesWith(r, expect.Holds))
		require.Contains(t, r.NotExamined(), unevenText+"api → db INSERT events")
	})
}

func TestAFailureThatIsCachedForOneUserIsAFinding(t *testing.T) {
	const cached = "if api → partner GET /search is answered with an error, the failure is cached: " +
		"the user gets 200 (other content), and still does 20s later"
	for ttl, want := range map[time.Duration][]string{0: nil, 5 * time.Second: nil, 5 * time.Minute: {cached}} {
		bubble(t, ttl.String(), func(t *testing.T) {
			expiry := map[string]time.Time{}
			r := sweepOf(t, newShop(func(p *process) error {
				p.page = `{"items":[]}`
				switch {
				case time.Now().Before(expiry[p.order]):
				case p.call("partner", "GET /search", nothing) != nil:
					expiry[p.order] = time.Now().Add(ttl)
				default:
					p.page = `{"items":["apple","pear"]}`
				}
				return nil
			}), onlyURL("error"))

			require.Equal(t, want, texts(r))
			require.Empty(t, triesWith(r, expect.Unknown))
		})
	}
}

func TestEachCallIsTestedForATimeoutOrListed(t *testing.T) {
	bubble(t, "only the first call to a service has one", func(t *testing.T) {
		s := newShop(func(p *process) error {
			if err := p.within(5*time.Second, "backend", "GET /price", nothing); err != nil {
				return err
			}
			return calling(1, "backend GET /stock", "db SELECT items")(p)
		})
		s.timeout = time.Hour

		r := sweepOf(t, s, onlyURL())
		require.Equal(t, []string{"hang api → backend GET /stock"}, triesWith(r, expect.Fails))
		require.Contains(t, triesWith(r, expect.Holds), "hang api → backend GET /price")
		require.Contains(t, r.NotExamined(),
			"calls not tested for a missing timeout ("+waitsByDesign+"): api → db SELECT items")
	})
}

func TestAFailedCommitIsAmongTheFirstTries(t *testing.T) {
	bubble(t, "with a short budget", func(t *testing.T) {
		o := onlyURL()
		o.Budget = 25 * time.Second

		r := sweepOf(t, newShop(calling(1, "db BEGIN", "db INSERT notes", "db COMMIT?")), o)
		require.Equal(t, []string{"error api → db COMMIT"}, triesWith(r, expect.Fails))
		require.NotContains(t, triesWith(r, expect.Holds), "pieces api → db COMMIT")
	})
}
