package calls

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// inRange returns an invariant about the shop's count with its name.
func inRange(name string, want format.Range) format.Invariant {
	i := counted(name)
	i.Command.Number = &want
	return i
}

func TestAFaultThatCancelsAnEarlierViolationIsNoPass(t *testing.T) {
	const sum = "the balances add up"
	const debit, credit = "duplicate api → accounts POST /debit", "duplicate api → bank POST /credit"
	newBank := func() *shop {
		s := newShop(func(p *process) error {
			_ = p.call("accounts", "POST /debit", func() { p.add(sum, -10) })
			return p.call("bank", "POST /credit", func() { p.add(sum, 10) })
		})
		s.add(sum, 1000)
		return s
	}
	o := options(inRange(sum, format.Range{Min: new(1000.0), Max: new(1000.0)}))
	o.Select = Selecting([]string{"duplicate"}, []string{"client"})
	bubble(t, "it is unknown", func(t *testing.T) {
		r := sweepOf(t, newBank(), o)
		require.Equal(t, []string{debit}, triesWith(r, expect.Fails))
		require.Equal(t, []string{credit}, triesWith(r, expect.Unknown))
	})
	bubble(t, "or is found in a new lab", func(t *testing.T) {
		o.Recreate = func(context.Context) (Lab, error) { return newBank(), nil }
		r := sweepOf(t, newBank(), o)
		require.Equal(t, []string{debit, credit}, triesWith(r, expect.Fails))
		require.Contains(t, r.Findings[1].Text, "(measured: 1010)")
	})
}

func TestATotalLossIsAFindingAndLeavesNothingToProve(t *testing.T) {
	const kept, fatal = "the keys are kept", "lose-response api → redis SET"
	for name, c := range map[string]struct {
		want        format.Range
		full, wiped int
	}{
		"the keys that are left": {format.Range{Min: new(1.0)}, 1000, 0},
		"the keys that are lost": {format.Range{Max: new(0.0)}, 0, 1000},
	} {
		newStore := func() *shop {
			s := newShop(func(p *process) error {
				if p.call("redis", "SET", func() {}) != nil {
					p.locked(func() { p.counts[kept] = c.wiped })
				}
				return nil
			})
			s.add(kept, c.full)
			return s
		}
		o := options(inRange(kept, c.want))
		o.Select = Selecting([]string{"lose-response", "duplicate", "pieces"}, []string{"client"})
		bubble(t, name, func(t *testing.T) {
			r := sweepOf(t, newStore(), o)
			require.Equal(t, []string{fatal}, triesWith(r, expect.Fails))
			require.Len(t, r.Findings, 1)
			require.False(t, r.Findings[0].Repeated)
			require.Len(t, triesWith(r, expect.Unknown), 2)
			require.Empty(t, r.Unexplained)
		})
		bubble(t, name+", with new labs", func(t *testing.T) {
			var last *shop
			o.Recreate = func(context.Context) (Lab, error) {
				last = newStore()
				return last, nil
			}
			r := sweepOf(t, newStore(), o)
			require.Equal(t, []string{fatal}, triesWith(r, expect.Fails))
			require.True(t, r.Findings[0].Repeated)
			require.Len(t, triesWith(r, expect.Holds), 2)
			require.Equal(t, c.full, last.add(kept, 0), "the later tries had something to lose")
		})
	}
}

func TestAStarInAnOperationAlsoStandsForSlashes(t *testing.T) {
	at := func(operation string) Try { return Kind{Name: "error"}.At("api", "orders", operation) }
	all := []Try{at("POST /orders/{id}"), at("POST /orders/{id}/refund"), at("GET /orders/{id}")}
	left, err := Selecting(nil, []string{"POST /orders/*"})(all)
	require.NoError(t, err)
	require.Equal(t, []Try{at("GET /orders/{id}")}, left)
}

// retrying charges twice if a response is lost.
func retrying(p *process) error {
	if p.charge() == nil {
		return nil
	}
	return p.charge()
}

func TestAnEarlierFindingBlocksNeitherASweepNorItsScenario(t *testing.T) {
	used := func(checkout func(*process) error) *shop {
		s := newShop(checkout)
		s.add(chargedTwice, 6)
		return s
	}
	bubble(t, "six double charges", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response", "pieces"}, nil)
		r := sweepOf(t, used(retrying), o)
		require.Equal(t, []Violation{violationOf(chargedTwice, "6")}, r.BrokenBefore)
		require.Equal(t, []string{"pieces api → payments POST /charge"}, triesWith(r, expect.Holds))
		require.Len(t, r.Findings, 1)
		require.Equal(t, "7, and 6 before the fault", r.Findings[0].Measured)

		run := replay(t, used(retrying), r.Findings[0])
		require.Equal(t, expect.Fails, run.Verdict)
		last := run.Steps[len(run.Steps)-1]
		require.Equal(t, chargedTwice+": measured 7, and 6 before the fault", last.Text+": "+last.Error)
		require.Equal(t, expect.Holds, replay(t, used((*process).charge), r.Findings[0]).Verdict)

		cancelling := func(p *process) error {
			if p.charge() != nil {
				p.add(chargedTwice, -1)
			}
			return nil
		}
		require.Equal(t, expect.Unknown, replay(t, used(cancelling), r.Findings[0]).Verdict)
	})
}

func TestAStoreThatIsEmptyInTheBeginningProvesNothing(t *testing.T) {
	const kept = "the keys are kept"
	o := options(inRange(kept, format.Range{Min: new(1.0)}))
	o.Select = Selecting([]string{"lose-response"}, nil)
	wiping := func(p *process) error {
		if p.call("redis", "SET", func() {}) != nil {
			p.locked(func() { p.counts[kept] = 0 })
		}
		return nil
	}
	bubble(t, "twice on one store", func(t *testing.T) {
		s := newShop(wiping)
		s.add(kept, 1000)
		findings := sweepOf(t, s, o).Findings
		require.Len(t, findings, 1)
		require.Len(t, triesWith(sweepOf(t, s, o), expect.Unknown), 1)
		require.Equal(t, expect.Unknown, replay(t, s, findings[0]).Verdict)
	})
}

func TestABrokenInvariantWithoutANumberIsNamedAndTheOthersAreJudged(t *testing.T) {
	o := options(uncounted(heldForever), counted(chargedTwice))
	o.Select = Selecting([]string{"lose-response", "pieces"}, nil)
	bubble(t, "a seat is held already", func(t *testing.T) {
		s := newShop(retrying)
		s.add(heldForever, 2)
		r := sweepOf(t, s, o)
		require.Equal(t, []string{"lose-response api → payments POST /charge"}, triesWith(r, expect.Fails))
		require.Equal(t, []string{"pieces api → payments POST /charge"}, triesWith(r, expect.Holds))
		require.Equal(t, []string{chargedTwice}, r.Invariants)
		const gap = "not checked, because it is broken already and has no `number`: " +
			`"no seat is held forever" (measured: 2)`
		require.Equal(t, []string{gap}, r.Gaps())
		require.Equal(t, expect.Fails, replay(t, s, r.Findings[0]).Verdict)
	})
}

func TestACommandThatDoesNotPrintItsNumberIsRefused(t *testing.T) {
	bubble(t, "a mistake in its query", func(t *testing.T) {
		s := newShop(correct)
		s.command = func(string) (string, error) { return "no such table", nil }
		_, err := Run(t.Context(), s, options(counted(chargedTwice)))
		require.ErrorIs(t, err, ErrUnfit)
		require.ErrorContains(t, err, "cannot be measured")
	})
}

func TestTheWaitForRestIsAPartOfAnInvariantsTime(t *testing.T) {
	const done = "the job is done"
	for late, passes := range map[time.Duration]bool{2900 * time.Millisecond: true, 3900 * time.Millisecond: false} {
		bubble(t, late.String(), func(t *testing.T) {
			o := options(counted(done))
			o.Invariants[0].Within = workload.Duration(3 * time.Second)
			o.Select = Selecting([]string{"lose-response"}, nil)
			r := sweepOf(t, newShop(func(p *process) error {
				if p.charge() != nil {
					p.add(done, 1)
					p.work.Go(func() {
						time.Sleep(late)
						p.add(done, -1)
					})
				}
				return nil
			}), o)
			require.Equal(t, passes, r.Outcomes[0].Verdict == expect.Holds, r.Outcomes[0].Why)
		})
	}
}
