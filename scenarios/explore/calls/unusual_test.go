package calls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// syncing deletes the contacts that its partner does not list. It may take a failed listing for an empty one.
func syncing(checks bool) *shop {
	return newShop(func(p *process) error {
		err := p.call("partner", "GET /contacts", nothing)
		if err != nil && checks {
			return err
		}
		return p.exchange(p.api, "db", "DELETE contacts", nothing, p.dead, func(e *telemetry.Exchange) {
			e.Write.NoRows = err == nil && !e.Failed // only the response has the number of rows
		})
	})
}

func TestAWriteThatChangesDataOnlyUnderAFaultGetsARemark(t *testing.T) {
	bubble(t, "a usual DELETE finds rows", func(t *testing.T) {
		r := sweepOf(t, syncing(false), quickFaults())
		require.Empty(t, texts(r))
		require.Equal(t, []string{"this write changes data only under the fault: api → db DELETE contacts: " +
			"error api → partner GET /contacts, lose-response api → partner GET /contacts"}, r.Notes())

		r = sweepOf(t, syncing(true), onlyURL())
		require.Empty(t, r.Notes())
		require.Empty(t, triesWith(r, expect.Unknown))
	})

	reacting := func(calls ...string) *shop {
		return newShop(func(p *process) error {
			if p.call("partner", "GET /plan", nothing) != nil {
				return calling(1, calls...)(p)
			}
			return nil
		})
	}
	bubble(t, "no healthy user causes it", func(t *testing.T) {
		r := sweepOf(t, reacting("db UPDATE plans", "db UPDATE plans"), onlyURL("error"))
		require.Equal(t, []string{onlyUnderFault + "api → db UPDATE plans"}, r.Outcomes[0].Remarks)
	})
	bubble(t, "unless it is rolled back", func(t *testing.T) {
		require.Empty(t, sweepOf(t, reacting("db BEGIN", "db UPDATE plans", "db ROLLBACK"), onlyURL("error")).Notes())
	})
}

func TestAComparisonListsANewWriteUnderAFaultAndPasses(t *testing.T) {
	const listing = "POST /checkout: error api → partner GET /contacts"
	for name, c := range map[string]struct {
		checkedBefore, checksNow bool
		want                     changes
	}{
		"it is new":   {true, false, changes{listing: gate.Remarkable}},
		"it is known": {false, false, changes{}},
		"it is fixed": {false, true, changes{}},
	} {
		bubble(t, name, func(t *testing.T) {
			earlier := sweepOf(t, syncing(c.checkedBefore), onlyURL("error"))

			comparison := compared(t, earlier, syncing(c.checksNow), onlyURL("error"))
			require.Equal(t, c.want, changesOf(comparison))
			require.True(t, comparison.Passes())
		})
	}
}

func TestTheWritesOfATimerAndOfAStartGetNoRemark(t *testing.T) {
	bubble(t, "they fall into some tries", func(t *testing.T) {
		s := newShop(calling(1, "db SELECT posts", "feed GET /news"))
		post := func(operation string) {
			s.report(telemetry.Exchange{
				Time: time.Now(), From: "api", To: "auth", Protocol: "http", Operation: operation, Status: "200",
			})
		}
		s.started = func() { post("POST /register") }
		ctx := t.Context()
		go func() {
			for {
				select {
				case <-ctx.Done():
					return
				case <-time.After(15 * time.Second):
					post("POST /token")
				}
			}
		}()

		r := sweepOf(t, s, onlyURL())
		seen := map[string]bool{}
		for _, o := range r.Outcomes {
			for _, c := range o.evidence.run.calls {
				seen[c.Operation] = seen[c.Operation] || o.hasOneRequest()
			}
		}
		require.True(t, seen["POST /token"] && seen["POST /register"], "%v", seen)
		require.Empty(t, r.Notes())
	})
}

func TestTheWritesOfAnOlderResultAreKnown(t *testing.T) {
	writes := []string{"api → db INSERT notes", "api → db UPDATE plans"}
	const words = "api → db INSERT notes, api → db UPDATE plans"
	old := Outcome{Violations: []Violation{violationOf(NoLostWrite, words), violationOf(WorksAgain, "a, b")},
		Remarks: []string{"another remark", "this write changes data only under the fault: " + words}}

	o := Result{Outcomes: []Outcome{old}}.alignedWith(Result{}).Outcomes[0]
	require.Equal(t, writes, o.UnusualWrites)
	require.Equal(t, writes, o.Violations[0].Writes)
	require.Empty(t, o.Violations[1].Writes)
}
