package calls

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// redelivering has a job that is delivered again 3 s after its caller has died. With retries, it has a second,
// independent flaw on the same link: it retries a failed charge at once, without a key.
func redelivering(retries bool) *shop {
	return newShop(func(p *process) error {
		if p.again && !retries {
			return nil
		}
		err := p.charge()
		switch {
		case p.dead():
			p.work.Go(func() {
				time.Sleep(3 * time.Second)
				again := func() { p.add(chargedTwice, min(p.add("charges of "+p.order, 1)-1, 1)) }
				_ = p.exchange("worker", "payments", "POST /charge", again, func() bool { return false })
			})
		case err != nil && retries:
			return p.charge()
		}
		return err
	})
}

func TestALateEffectIsNotBlamedOnTheNextTryAfterAFinding(t *testing.T) {
	const charge = " api → payments POST /charge"
	for name, c := range map[string]struct {
		retries bool
		guilty  []string
	}{
		"one flaw":  {false, []string{"kill-after" + charge}},
		"two flaws": {true, []string{"lose-response" + charge, "kill-after" + charge}},
	} {
		bubble(t, name, func(t *testing.T) {
			o := options(counted(chargedTwice))
			o.Select = Selecting([]string{"lose-response", "kill-after", "hold-request", "pieces"}, nil)
			r := sweepOf(t, redelivering(c.retries), o)
			require.Equal(t, c.guilty, triesWith(r, expect.Fails))
			require.Contains(t, triesWith(r, expect.Holds), "hold-request"+charge)
			require.Empty(t, r.Findings[0].Unconfirmed)
		})
	}
}

func TestEachBrokenCallGetsAScenario(t *testing.T) {
	twoFlaws := func(fixed string) *shop {
		return newShop(func(p *process) error {
			for _, operation := range []string{"POST /charge", "POST /tip"} {
				work := func() {
					if p.add(operation+p.order, 1) > 1 && operation != fixed {
						p.add(chargedTwice, 1)
					}
				}
				if p.call("payments", operation, work) != nil {
					_ = p.call("payments", operation, work)
				}
			}
			return nil
		})
	}
	bubble(t, "only the first of two is fixed", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response", "duplicate payments"}, nil)
		r := sweepOf(t, twoFlaws(""), o)
		require.Len(t, r.Findings, 1)
		verdicts := map[string]expect.Verdict{}
		for _, f := range r.Findings[0].PerCall() {
			verdicts[f.Name()] = replay(t, twoFlaws("POST /charge"), f).Verdict
		}
		require.Equal(t, map[string]expect.Verdict{
			"no-order-is-charged-twice-lose-response-api-payments-post-charge": expect.Holds,
			"no-order-is-charged-twice-lose-response-api-payments-post-tip":    expect.Fails,
		}, verdicts)
	})
}

func TestAWorkerWhoseLoopHasEndedLeavesTheActionBroken(t *testing.T) {
	working := func(survives bool) *shop {
		return forgetting("ended", func(p *process) error {
			p.work.Go(func() {
				time.Sleep(50 * time.Millisecond)
				alive := p.add("ended", 0) == 0
				if alive && p.exchange("worker", "mail", "POST /send", nothing, p.dead) != nil && !survives {
					p.set("ended", 1)
				}
			})
			return nil
		})
	}
	bubble(t, "users notice nothing", func(t *testing.T) {
		r := sweepOf(t, working(false), onlyURL("error"))
		require.Len(t, r.Findings, 1)
		require.Contains(t, r.Findings[0].Text, "worker does not do its part")
		require.NotEqual(t, expect.Holds, replay(t, working(false), r.Findings[0]).Verdict)
		require.Equal(t, expect.Holds, replay(t, working(true), r.Findings[0]).Verdict)
		r = sweepOf(t, working(true), onlyURL("error"))
		const lost = "worker → mail POST /send"
		require.Equal(t, []Violation{{NoLostWrite, lost, []string{lost}}}, r.Outcomes[0].Violations)
	})
}

func TestAPageThatOnlyRedirectsIsNamedFirst(t *testing.T) {
	r := Result{Actions: []Recording{{Action: Action{Name: "GET /"}, Redirect: "/login"}}}
	require.Equal(t, "the page behind GET /, which only redirects to /login", r.NotExamined()[0])
	require.Contains(t, r.Summary(), "Nothing was found out")
}

func TestACallWhoseKeyChangesGoesByItsCommand(t *testing.T) {
	bubble(t, "each user has a key", func(t *testing.T) {
		r := sweepOf(t, newShop(func(p *process) error {
			return p.call("redis", "GET "+p.order, nothing)
		}), onlyURL("duplicate client"))
		require.Equal(t, "api → redis GET", r.Actions[0].Calls[0].Words())
		require.Empty(t, r.Actions[0].Irregular)
	})
}
