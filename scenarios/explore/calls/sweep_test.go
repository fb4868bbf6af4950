package calls

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

const (
	chargedTwice = "no order is charged twice"
	heldForever  = "no seat is held forever"
)

// healthyOrders is how many users come before the first try.
const healthyOrders = 4 + 2*roundWriters + controlUsers

// counted returns an invariant whose command prints the shop's count with its name.
func counted(name string) format.Invariant {
	command := &format.Command{Node: "api", Run: []string{name}, Number: &format.Range{Max: new(0.0)}}
	if name == chargedTwice {
		command.Node = "payments"
	}
	return format.Invariant{Name: name, Command: command, Within: workload.Duration(time.Second)}
}

// uncounted is like counted, but its result is only yes or no.
func uncounted(name string) format.Invariant {
	i := counted(name)
	i.Command = &format.Command{Node: i.Command.Node, Run: []string{name}, Match: "^0$"}
	return i
}

func options(invariants ...format.Invariant) Options {
	action := Action{Name: "POST /checkout", Workload: "buyers", Operation: 1}
	return Options{Actions: []Action{action}, Invariants: invariants}
}

func (p *process) charge() error {
	return p.call("payments", "POST /charge", func() {
		if p.add("charges of "+p.order, 1) > 1 {
			p.add(chargedTwice, 1)
		}
	})
}

// flawed holds a seat in two calls, and retries a charge without a key.
func flawed(p *process) error {
	if p.add("requests for "+p.order, 1) > 1 {
		return nil
	}
	hold := func(n, times int) func() {
		return func() {
			if p.add("writes of "+p.order, 1) <= times {
				p.add(heldForever, n)
			}
		}
	}
	if err := p.call("redis", "SETNX", hold(1, 1)); err != nil {
		return err
	}
	expired := false
	err := p.call("redis", "EXPIRE", func() {
		if !expired {
			p.add(heldForever, -1)
		}
		expired = true
	})
	if err != nil || p.charge() == nil {
		return err
	}
	return p.charge()
}

// correct has calls that can be repeated. The first order of the recording also opens a connection.
func correct(p *process) error {
	if p.order == fmt.Sprint("order ", healthyOrders-controlUsers-1) {
		_ = p.call("redis", "HELLO", func() {})
	}
	return errors.Join(p.call("payments", "POST /charge", func() {}), p.call("db", "COMMIT", func() {}))
}

func sweepOf(t *testing.T, s *shop, o Options) Result {
	t.Helper()
	r, err := Run(t.Context(), s, o)
	require.NoError(t, err)
	s.work.Wait()
	return r
}

// replay plays the scenario of a finding.
func replay(t *testing.T, s *shop, f Finding) record.Record {
	t.Helper()
	text := f.Scenario("shop", "", nil)
	scenario, err := script.Decode(f.Name(), []byte(text))
	require.NoError(t, err, text)
	run, err := play.Run(t.Context(), s, scenario, play.Options{})
	require.NoError(t, err)
	s.work.Wait()
	return run
}

func bubble(t *testing.T, name string, f func(t *testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) { synctest.Test(t, f) })
}

func triesWith(r Result, verdict expect.Verdict) (words []string) {
	for _, o := range r.Outcomes {
		if o.Verdict == verdict {
			words = append(words, o.Words())
		}
	}
	return words
}

// texts returns those of the findings, without the name of the usual action.
func texts(r Result) (all []string) {
	for _, f := range r.Findings {
		all = append(all, strings.TrimPrefix(f.Text, "POST /checkout: "))
	}
	return all
}

func TestEachFlawIsFoundAtItsCallsAndNowhereElse(t *testing.T) {
	for _, node := range []string{"api", "api-2"} {
		bubble(t, node, func(t *testing.T) {
			s := newShop(flawed)
			s.api = node
			r := sweepOf(t, s, options(counted(chargedTwice), counted(heldForever)))
			require.Equal(t, []string{
				`if the response of api → redis SETNX is lost, "no seat is held forever" breaks (measured: 1)`,
				`if the response of api → payments POST /charge is lost, ` +
					`"no order is charged twice" breaks (measured: 1)`,
			}, texts(r))
			require.ElementsMatch(t, []string{
				"lose-response api → redis SETNX", "kill-after api → redis SETNX", "kill-before api → redis EXPIRE",
				"error api → redis EXPIRE",
				"lose-response api → payments POST /charge", "duplicate api → payments POST /charge",
				"hang api → payments POST /charge", "outage api → payments POST /charge", "outage api → redis SETNX",
				"outage api → redis EXPIRE",
			}, triesWith(r, expect.Fails))
			require.Len(t, triesWith(r, expect.Holds), 3*9+1+1-10, "only the call to another service hangs")
			require.Len(t, r.Findings[0].Also, 5)
			require.Equal(t, []string{"monitor → payments GET /state"}, r.Background)
			require.Equal(t, []string{chargedTwice, heldForever}, r.Broken)
			require.Empty(t, r.Unexplained)
			require.False(t, s.paused)
			require.Empty(t, s.faults)

			charge := r.Findings[1]
			require.True(t, charge.Repeated)
			require.Len(t, charge.Exchanges, 5)
			lost := charge.Exchanges[3]
			require.Equal(t, "lose-response", lost.Fault)
			require.Equal(t, lost.Time.Add(lost.Duration), charge.Diagram.Marks[0].Time)
		})
	}
}

func TestACorrectShopHasNoFindingAndWhatWasLeftOutIsNamed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := sweepOf(t, newShop(correct), options(counted(chargedTwice)))
		require.Empty(t, r.Findings)
		require.Len(t, triesWith(r, expect.Holds), 10+8+1)
		require.Len(t, r.Outcomes, 10+8+1)
		require.Equal(t, []string{"api → redis HELLO"}, r.Actions[0].Irregular)
		require.Len(t, r.Untried, 2)
		require.Equal(t, "hang api → db COMMIT", r.Untried[1].Words())
		require.Equal(t, "duplicate api → db COMMIT", r.Untried[0].Words())
		require.Contains(t, r.Untried[0].Why, "does not work with PostgreSQL")
	})
}

func TestASavedScenarioFailsOnlyWhileTheFlawExists(t *testing.T) {
	for _, kind := range []string{"lose-response", "kill-after", "kill-before", "duplicate", "error"} {
		bubble(t, kind, func(t *testing.T) {
			o := options(counted(chargedTwice), counted(heldForever))
			o.Select = Selecting([]string{kind}, nil)
			replica := newShop(flawed)
			replica.api = "api-2"
			r := sweepOf(t, replica, o)
			require.NotEmpty(t, r.Findings)
			for _, f := range r.Findings {
				text := f.Scenario("shop", "", nil)
				verdict := func(checkout func(*process) error) expect.Verdict {
					s := newShop(checkout)
					s.api = "api-2"
					return replay(t, s, f).Verdict
				}
				require.Equal(t, expect.Fails, verdict(flawed), text)
				harmless := func(p *process) error { return p.call(f.Call.To, f.Call.Operation, func() {}) }
				require.Equal(t, expect.Holds, verdict(harmless), text)
				require.Equal(t, expect.Unknown, verdict(func(*process) error { return nil }), "the call is gone")
			}
		})
	}
}

func TestAnInvariantThatStaysBrokenDoesNotJudgeLaterTries(t *testing.T) {
	charging := func(p *process) error {
		if p.charge() == nil {
			return nil
		}
		return p.charge()
	}
	o := options(uncounted(chargedTwice))
	o.Select = Selecting(nil, []string{"client"})
	bubble(t, "they are unknown", func(t *testing.T) {
		r := sweepOf(t, newShop(charging), o)
		require.Len(t, r.Findings, 1)
		require.False(t, r.Findings[0].Repeated)
		require.Empty(t, triesWith(r, expect.Holds))
		require.Len(t, triesWith(r, expect.Unknown), 9)
		require.Contains(t, r.Outcomes[1].Why, "did not hold before")
	})
	bubble(t, "or get a new lab", func(t *testing.T) {
		o.Recreate = func(context.Context) (Lab, error) { return newShop(charging), nil }
		r := sweepOf(t, newShop(charging), o)
		require.True(t, r.Findings[0].Repeated)
		require.Len(t, triesWith(r, expect.Fails), 5, "the user tries again after kill-after")
		require.Len(t, triesWith(r, expect.Holds), 5)
	})
}

func TestAServiceThatNeverWorksAgainEndsTheSweep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := sweepOf(t, newShop(func(p *process) error {
			if p.add("broken connections", 0) > 0 || p.call("db", "COMMIT", func() {}) != nil {
				p.add("broken connections", 1)
				return errBroken
			}
			return nil
		}), options(counted(chargedTwice)))
		require.Equal(t, []string{"lose-response api → db COMMIT"}, triesWith(r, expect.Fails))
		require.Len(t, r.Outcomes, 1)
		require.Contains(t, r.Stopped, "POST /checkout does not work again")
		require.Equal(t, []string{"api"}, r.Restarted)
		require.Len(t, r.Untried, 10)
	})
}

func TestALateEffectIsTracedToItsFault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Select = Selecting([]string{"lose-response"}, nil)
		r := sweepOf(t, newShop(func(p *process) error {
			if p.charge() != nil {
				p.work.Go(func() {
					time.Sleep(3 * time.Second)
					_ = p.charge()
				})
			}
			for range 4 {
				_ = p.call("redis", "GET", func() {})
			}
			return nil
		}), o)
		require.Equal(t, []string{"lose-response api → payments POST /charge"}, triesWith(r, expect.Fails))
		require.Len(t, triesWith(r, expect.Holds), 4)
		require.Empty(t, r.Unexplained)
		require.Greater(t, r.Findings[0].aftermath, 2*time.Second, "its scenario waits for the effect")
	})
}

func TestAViolationThatDoesNotRepeatIsNeitherAFindingNorAPass(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Recreate = func(context.Context) (Lab, error) { return newShop(correct), nil }
		r := sweepOf(t, newShop(func(p *process) error {
			if p.order == fmt.Sprint("order ", healthyOrders+1) {
				p.add(chargedTwice, 1)
			}
			return correct(p)
		}), o)
		require.Empty(t, r.Findings)
		require.Equal(t, []string{"lose-response api → db COMMIT"}, triesWith(r, expect.Unknown))
		require.Equal(t, []Violation{violationOf(chargedTwice, "1")}, r.Unexplained)
	})
}

func TestWhatCouldNotBeMeasuredIsNoPass(t *testing.T) {
	for why, disturb := range map[string]func(*shop){
		"could not be measured": func(s *shop) {
			s.command = func(string) (string, error) {
				if s.add("orders", 0) > healthyOrders {
					return "", engine.ErrUnreachable
				}
				return "0", nil
			}
		},
		"the fault has hit no request": func(s *shop) {
			s.checkout = func(p *process) error {
				if s.add("orders", 0) > healthyOrders {
					return nil
				}
				return correct(p)
			}
		},
		"the fault is impossible: not inside MULTI": func(s *shop) { s.refuses = "lose-response" },
	} {
		bubble(t, why, func(t *testing.T) {
			s, o := newShop(correct), options(counted(chargedTwice))
			disturb(s)
			o.Select = Selecting([]string{"lose-response"}, nil)
			r := sweepOf(t, s, o)
			require.Len(t, triesWith(r, expect.Unknown), 2)
			require.Contains(t, r.Outcomes[0].Why, why)
			require.Empty(t, r.Findings)
		})
	}
}

func TestTheBudgetAndAnInterruptionLeaveTriesOut(t *testing.T) {
	bubble(t, "budget", func(t *testing.T) {
		o := options(counted(chargedTwice))
		o.Budget = 25 * time.Second
		r := sweepOf(t, newShop(correct), o)
		late := slices.DeleteFunc(r.Untried, func(u Untried) bool { return u.Why != OverBudget })
		require.NotEmpty(t, r.Outcomes)
		require.NotEmpty(t, late)
		require.Len(t, late, 19-len(r.Outcomes))
		require.Less(t, r.Seconds, 35.0)
	})
	bubble(t, "interruption while a call is held", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		s, o := newShop(correct), options(counted(chargedTwice))
		o.Progress = func(o Outcome, _, _ int) {
			if o.Kind == "hold-response" {
				time.AfterFunc(time.Second, cancel)
			}
		}
		r, err := Run(ctx, s, o)
		s.work.Wait()
		require.NoError(t, err)
		require.Equal(t, "interrupted", r.Stopped)
		require.Len(t, r.Untried, 21-len(r.Outcomes))
		require.Empty(t, s.faults)
		require.False(t, s.paused)
	})
}

func TestALabThatCannotShowAnythingIsRefused(t *testing.T) {
	failing := func(*process) error { return errBroken }
	leaking := func(p *process) error {
		p.add(heldForever, 1)
		return nil
	}
	for problem, c := range map[string]struct {
		checkout  func(*process) error
		invariant format.Invariant
	}{
		"POST /checkout: it fails without a fault": {failing, counted(heldForever)},
		"breaks the invariant":                     {leaking, counted(heldForever)},
	} {
		bubble(t, problem, func(t *testing.T) {
			s := newShop(c.checkout)
			_, err := Run(t.Context(), s, options(c.invariant))
			require.ErrorIs(t, err, ErrUnfit)
			require.ErrorContains(t, err, problem)
			require.False(t, s.paused)
		})
	}
}

func TestEachOperationOfAMixIsAnActionAndStepsAreOne(t *testing.T) {
	target := workload.Targets{"http://api"}
	post := workload.Operation{Operation: workload.Request, Method: "POST", Path: "/cart"}
	require.Equal(t, []Action{
		{"POST /cart", format.Send{Workload: "a", Operation: 1}, 0},
		{"POST /cart (a, operation 2)", format.Send{Workload: "a", Operation: 2}, 0},
		{"b", format.Send{Workload: "b"}, 1},
		{"GET /search", format.Send{Workload: "c", Operation: 1}, 0},
	}, ActionsOf([]workload.Spec{
		{Name: "a", Target: target, Mix: []workload.Operation{post, post}},
		{Name: "b", Target: target, Steps: []workload.Operation{{Prepare: true}, post}},
		{Name: "c", Target: workload.Targets{"http://api/search?key=secret"}},
	}))
}
