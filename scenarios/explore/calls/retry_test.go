package calls

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// paying charges an order, perhaps with an idempotency key, and stores it if it is new.
func paying(withKey bool) *shop {
	return newShop(func(p *process) error {
		charge := func() {
			if p.add("charges of "+p.order, 1) > 1 && !withKey {
				p.add(chargedTwice, 1)
			}
		}
		err := p.exchange(p.api, "payments", "POST /charge", charge, p.dead, func(e *telemetry.Exchange) {
			if withKey {
				e.Write.Key = p.order
			}
		})
		if err != nil {
			return err
		}
		rows := 0
		insert := func() { rows = p.add("rows of "+p.order, 1) }
		return p.exchange(p.api, "db", "INSERT orders", insert, p.dead, func(e *telemetry.Exchange) {
			e.Write.NoRows = rows > 1
		})
	})
}

func TestARetryTellsADoubleChargeFromAnIdempotentCheckout(t *testing.T) {
	const story = "if api → db INSERT orders is answered with an error, the user gets 503, tries again and gets 200, "
	bubble(t, "by the writes", func(t *testing.T) {
		r := sweepOf(t, paying(false), onlyURL("error"))
		require.Equal(t, []string{story + "and this write is made twice: api → payments POST /charge"}, texts(r))
		require.True(t, r.Findings[0].Repeated)

		r = sweepOf(t, paying(true), onlyURL())
		require.Empty(t, texts(r))
		require.Empty(t, r.Notes())
		require.Empty(t, triesWith(r, expect.Unknown))
	})
	bubble(t, "by an invariant", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"error"}, nil)
		r := sweepOf(t, paying(false), o)
		require.Equal(t, []string{story + `and "no order is charged twice" breaks (measured: 1)`}, texts(r))
		require.Equal(t, expect.Fails, replay(t, paying(false), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, paying(true), r.Findings[0]).Verdict)
	})
}

// cachingAtFirst takes three seconds to start, and loads its page for its first user.
func cachingAtFirst(keepsFailure bool) *shop {
	s := newShop(func(p *process) error {
		if p.add("cached", 0) == 0 {
			switch err := p.call("posts", "GET /posts", nothing); {
			case err == nil:
				p.set("cached", len(posts))
			case keepsFailure:
				p.set("cached", 2)
			default:
				return err
			}
		}
		p.page = posts[:p.add("cached", 0)]
		return nil
	})
	s.set("cached", len(posts))
	s.started = func() {
		s.set("cached", 0)
		s.locked(func() { s.listensFrom = time.Now().Add(3 * time.Second) })
	}
	return s
}

func TestTheCallThatFillsACacheIsBroken(t *testing.T) {
	bubble(t, "after a restart", func(t *testing.T) {
		r := sweepOf(t, cachingAtFirst(true), onlyURL())
		require.Equal(t, []string{"if api → posts GET /posts is answered with an error for the first user after a " +
			"start, POST /checkout does not work again: 20s later, users get 200 (2 B instead of 14 kB)"}, texts(r))
		require.Equal(t, expect.Fails, replay(t, cachingAtFirst(true), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, cachingAtFirst(false), r.Findings[0]).Verdict)

		r = sweepOf(t, cachingAtFirst(false), onlyURL("error"))
		require.Equal(t, []string{"error api → posts GET /posts"}, triesWith(r, expect.Holds))
		require.Empty(t, r.Notes())
	})
	bubble(t, "unless kills are skipped", func(t *testing.T) {
		s, o := cachingAtFirst(true), onlyURL()
		o.Spares = Sparing([]string{"kill-*"})
		require.False(t, sweepOf(t, s, o).HasJudged())
		require.Zero(t, s.deaths)
	})
}

func TestACallOfTheStartIsNotBrokenAlthoughTheFirstUserWaitsForIt(t *testing.T) {
	const loading = 7 * time.Second
	bubble(t, "the server listens before it has loaded its code", func(t *testing.T) {
		var loaded time.Time
		s := newShop(func(p *process) error {
			var wait time.Duration
			p.locked(func() { wait = time.Until(loaded) })
			time.Sleep(wait)
			return p.call("db", "SELECT products", nothing)
		})
		s.started = func() {
			s.locked(func() { loaded = time.Now().Add(loading + time.Second/10) })
			s.work.Go(func() {
				time.Sleep(loading)
				if s.exchange(s.api, "db", "SELECT types", nothing, func() bool { return false }) != nil {
					s.locked(func() { s.exit(3) })
				}
			})
		}

		r := sweepOf(t, s, onlyURL("error"))
		require.Empty(t, texts(r))
		require.Equal(t, []string{"error api → db SELECT products"}, triesWith(r, expect.Holds))
		require.Equal(t, []string{"error api → db SELECT types"}, triesWith(r, expect.Unknown))
	})
}

func TestEachWriteHasATryBeforeTheFirstSlowOne(t *testing.T) {
	var calls []Call
	for i := range 20 {
		insert := insertOrder
		insert.Name = fmt.Sprint("INSERT table", i)
		calls = append(calls, insert)
	}
	for _, checksData := range []bool{false, true} {
		all := triesOf([]Recording{{Calls: append(calls, readPosts)}}, allKinds(DefaultHold), "client")
		tries := writesFirst(inTurns(all, checksData))
		leadersFirst(tries) // as with a short budget
		quick := tries[:slices.IndexFunc(tries, Try.isSlow)]
		for _, c := range calls {
			require.True(t, slices.ContainsFunc(quick, func(try Try) bool { return try.Call == c }), c.Name)
		}
	}
}
