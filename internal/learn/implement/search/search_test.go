package search

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

type broken struct {
	rule     int
	weight   hostload.Outcome // by default, it has failed
	doubtful bool
	late     bool
	stale    string
	request  string // that the lab can repeat
}

func (b broken) Error() string { return fmt.Sprint("rule ", b.rule) }
func (b broken) Rule() int     { return b.rule }

func (b broken) Outcome() hostload.Outcome {
	if b.doubtful {
		return hostload.Inconclusive
	}
	return cmp.Or(b.weight, hostload.Failed)
}

func (b broken) Failure() hostload.Failure {
	return hostload.Failure{Kind: map[bool]hostload.Kind{true: hostload.Late}[b.late]}
}

func (b broken) Suspects(f Fault) bool { return b.stale != "" && f.Moves == b.stale }

func (b broken) Requests() []string { return strings.Fields(b.request) }

// fakeLab is a program whose behaviour depends on the faults of the current round, which its functions get as lines.
type fakeLab struct {
	judge, calm func(faults string) error
	calls       func(faults string) []Call
	outcomes    map[string][]Call
	sequences   error
	repeated    error  // by the requests of a violation
	impossible  string // a part of the text of faults that cannot happen

	mu       sync.Mutex
	rounds   []string
	solo     []bool   // of each round
	active   []string // the targets
	overlaps [][]string
}

func (l *fakeLab) faults() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.rounds[len(l.rounds)-1]
}

func (l *fakeLab) ask(verdict func(string) error) error {
	if verdict == nil {
		return nil
	}
	return verdict(l.faults())
}

func (l *fakeLab) Calls() []Call               { return l.calls(l.faults()) }
func (l *fakeLab) Judge(context.Context) error { return l.ask(l.judge) }
func (l *fakeLab) Calm(context.Context) error  { return errors.Join(l.ask(l.judge), l.ask(l.calm)) }

func (l *fakeLab) Sequences(context.Context) error { return l.sequences }

func (l *fakeLab) Repeat(context.Context, []string) error { return l.repeated }

func (l *fakeLab) Rehearse(_ context.Context, outcome string) ([]Call, error) {
	return l.outcomes[outcome], nil
}

func (l *fakeLab) Begin(_ context.Context, solo bool) error {
	l.rounds, l.solo = append(l.rounds, ""), append(l.solo, solo)
	return nil
}

func (*fakeLab) End(context.Context) error { return nil }

func (l *fakeLab) Apply(ctx context.Context, f Fault) (err error) {
	if l.impossible != "" && strings.Contains(f.Text, l.impossible) {
		return Untried("impossible")
	}
	target := f.Steps[0].Inject[1]
	l.mu.Lock()
	l.rounds[len(l.rounds)-1] += f.Text + "\n"
	l.active = append(l.active, target)
	l.overlaps = append(l.overlaps, slices.Clone(l.active))
	l.mu.Unlock()
	for _, s := range f.Steps {
		err = stoppable.Sleep(ctx, s.Wait.Std())
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.active = slices.DeleteFunc(l.active, func(other string) bool { return other == target })
	if f.Outcome != "" && l.judge != nil {
		return l.judge(l.rounds[len(l.rounds)-1])
	}
	return err
}

func breaksAfter(times int, text string) func(string) error {
	return func(faults string) error {
		if strings.Count(faults, text) >= times {
			return broken{rule: 3}
		}
		return nil
	}
}

const second = workload.Duration(time.Second)

var outages = format.Schedule{Faults: []format.ScheduledFault{
	{Inject: []string{"pause", "{node}"}, Nodes: []string{"db-1", "db-2"}, Lasts: 2 * second, Times: 4},
	{Inject: []string{"kill", "db-1"}, Lasts: second, NewAddress: true},
	{Inject: []string{"cut", "app->db-2"}, Lasts: 3 * second},
	{Inject: []string{"kill", "app"}, Times: 3},
}}

func schedule(t *testing.T, lab *fakeLab, seed uint64) (r Result) {
	synctest.Test(t, func(t *testing.T) {
		var err error
		r, err = (&Search{Lab: lab, Seed: seed, Doing: func(string) {}}).Schedule(t.Context(), outages, []string{"app"})
		require.NoError(t, err)
		require.Empty(t, lab.active, "all faults are healed")
	})
	return r
}

func TestASeedRepeatsItsSchedule(t *testing.T) {
	of := func(seed uint64) [][]Fault {
		rounds, err := plan(outages, []string{"app"}, seed)
		require.NoError(t, err)
		return rounds
	}
	require.Equal(t, of(7), of(7))
	require.NotEqual(t, of(7), of(8))
}

func TestFaultsOverlapButNeverInOnePlace(t *testing.T) {
	overlapped := 0
	for seed := range uint64(50) {
		lab := &fakeLab{}
		require.Equal(t, Result{Tried: 9}, schedule(t, lab, seed))
		for _, targets := range lab.overlaps {
			require.LessOrEqual(t, len(targets), defaultOverlap)
			if len(targets) > 1 {
				require.NotEqual(t, targets[0], targets[1])
				overlapped++
			}
		}
	}
	require.Greater(t, overlapped, 50)
}

func TestAFailingScheduleIsShrunkToItsCause(t *testing.T) {
	for seed := range uint64(50) {
		r := schedule(t, &fakeLab{judge: breaksAfter(2, "kill app")}, seed)
		require.Equal(t, 3, r.Violation.Rule())
		require.Equal(t, 2, strings.Count(fmt.Sprint(Texts(r.Cause)), "kill app"), "seed %d", seed)
		require.LessOrEqual(t, len(r.Cause), 4, "seed %d", seed)
		require.False(t, r.Minimal && len(r.Cause) > 2, "seed %d", seed)
	}
}

func TestARestartDoesNotHideALeak(t *testing.T) {
	leaks := func(faults string) error {
		lives := strings.Split(faults, "kill app")
		return breaksAfter(1, "cut")(lives[len(lives)-1])
	}
	for seed := range uint64(50) {
		require.Equal(t, []string{"cut app->db-2 for 3s"}, Texts(schedule(t, &fakeLab{calm: leaks}, seed).Cause))
	}
}

func TestAViolationThatDoesNotRepeatStands(t *testing.T) {
	lab := &fakeLab{}
	lab.calm = func(faults string) error {
		if faults == "" {
			return nil
		}
		return broken{rule: len(lab.rounds)}
	}
	r := schedule(t, lab, 1)
	require.Equal(t, 1, r.Violation.Rule())
	require.Len(t, r.Cause, 3)
	require.False(t, r.Repeated)
}

func TestABugThatNeedsNoFaultIsNotBlamedOnOne(t *testing.T) {
	lab, begun := &fakeLab{}, map[int]time.Time{}
	lab.judge = func(string) error { // the users need some seconds to run into it
		if _, known := begun[len(lab.rounds)]; !known {
			begun[len(lab.rounds)] = time.Now()
		}
		if time.Since(begun[len(lab.rounds)]) > 3*time.Second {
			return broken{rule: len(lab.rounds)}
		}
		return nil
	}
	r := schedule(t, lab, 1)
	require.NotEmpty(t, lab.rounds[0])
	require.Empty(t, r.Cause)
	require.Equal(t, 2, r.Violation.Rule(), "that of the round without faults")
}

// rareRequest is a program that fails once, on a request that the users do not send again.
func rareRequest() *fakeLab {
	lab := &fakeLab{}
	lab.calm = func(string) error {
		if len(lab.rounds) == 1 {
			return broken{rule: 8, request: "/page-39713"}
		}
		return nil
	}
	return lab
}

func TestARareRequestIsRepeatedWithoutFaults(t *testing.T) {
	lab := rareRequest()
	lab.repeated = broken{rule: 6}
	r := schedule(t, lab, 1)
	require.Empty(t, r.Cause)
	require.Equal(t, lab.repeated, r.Violation)
	require.Equal(t, []bool{false, true}, lab.solo)
	require.Empty(t, lab.rounds[1])

	r = schedule(t, rareRequest(), 1)
	require.Equal(t, 8, r.Violation.Rule())
	require.False(t, r.Repeated, "its faults have only come before it")
}

func TestASingleFaultIsRepeatedBeforeItIsBlamed(t *testing.T) {
	read := format.CallFaults{Link: "app->web-1", Kinds: []string{"error"}}
	for isCause, lab := range map[bool]*fakeLab{true: {calm: breaksAfter(1, "error")}, false: rareRequest()} {
		lab.calls = repairs
		r, err := sweepOf(t, lab, read)
		require.NoError(t, err)
		require.Len(t, r.Cause, 1)
		require.Equal(t, isCause, r.Repeated)
		require.Equal(t, isCause, r.Minimal)
	}
}

func TestACallToAnOldAddressPointsToTheMove(t *testing.T) {
	for seed := range uint64(20) {
		lab := &fakeLab{calm: func(faults string) error {
			if strings.Contains(faults, "new address") {
				return broken{stale: "db-1"}
			}
			return nil
		}}
		require.Equal(t, []string{"kill db-1 for 1s, and give it a new address"}, Texts(schedule(t, lab, seed).Cause))
		require.Len(t, lab.rounds, 3, "the first one, one without faults, and one with the move")
	}
}

func TestARoundOnABusyMachineIsRepeated(t *testing.T) {
	for busy := 1; busy <= hostload.Tries; busy++ {
		lab := &fakeLab{}
		lab.calm = func(string) error {
			if len(lab.rounds) <= busy {
				return broken{doubtful: true}
			}
			return nil
		}
		if r := schedule(t, lab, 1); busy < hostload.Tries {
			require.Equal(t, Result{Tried: 9}, r)
		} else {
			require.Equal(t, hostload.Inconclusive, r.Violation.Outcome())
		}
	}
}

func sweepOf(t *testing.T, lab *fakeLab, calls ...format.CallFaults) (r Result, err error) {
	synctest.Test(t, func(t *testing.T) {
		r, err = (&Search{Lab: lab, Doing: func(string) {}}).Sweep(t.Context(), format.Sweep{Calls: calls})
	})
	return r, err
}

// repairs are the calls of a program that reads once at its start, writes, and cleans up after a write has failed.
func repairs(faults string) []Call {
	calls := []Call{{"app", "db", "GET", true}, {"app", "db", "SET", true}, {"app", "db", "SET", false},
		{"app", "web-1", "GET /a/1", false}, {"app", "web-2", "GET /a/2", false}}
	if strings.Contains(faults, "SET") {
		calls = append(calls, Call{"app", "db", "DEL", false})
	}
	return calls
}

func TestASweepBreaksEachCallInEachAllowedWay(t *testing.T) {
	lab := &fakeLab{calls: repairs}
	r, err := sweepOf(t, lab, format.CallFaults{Link: "app->db", Kinds: []string{"error", "kill-before"}},
		format.CallFaults{Link: "app->web-*", Operation: "GET *", Kinds: []string{"hold-request"}, Hold: second})
	require.NoError(t, err)
	require.Equal(t, Result{Tried: 6}, r)
	require.ElementsMatch(t, []string{
		"app → db SET is answered with an error\n",
		"app → db DEL is answered with an error\n",
		"app → web-* GET * arrives 1s late\n",
	}, slices.Collect(strings.Lines(lab.rounds[0])))
	require.ElementsMatch(t, []string{
		"app is started again, and app → db GET is answered with an error\n",
		"app dies just before its call to db SET\n",
		"app dies just before its call to db DEL\n",
	}, slices.Collect(strings.Lines(lab.rounds[1])))
}

func TestASweepNamesTheCallThatBreaksARule(t *testing.T) {
	const cause = "the response of app → db DEL is lost"
	lab := &fakeLab{calls: repairs, judge: breaksAfter(1, cause)}
	r, err := sweepOf(t, lab, format.CallFaults{Link: "app->db", Kinds: []string{"error", "lose-response", "pieces"}})
	require.NoError(t, err)
	require.Equal(t, []string{cause}, Texts(r.Cause))
	require.True(t, r.Repeated)
}

func TestFaultsThatDoNotHappenAreNotCounted(t *testing.T) {
	kinds := []string{"error", "lose-response", "pieces"}
	r, err := sweepOf(t, &fakeLab{calls: repairs, impossible: "DEL"}, format.CallFaults{Link: "app->db", Kinds: kinds})
	require.NoError(t, err)
	require.Equal(t, 6, r.Tried)
	require.Len(t, r.Untried, 3)
	require.Contains(t, r.Untried[2], "too rare")

	_, err = sweepOf(t, &fakeLab{}, format.CallFaults{Link: "app->db", Kinds: []string{"eror"}})
	require.ErrorContains(t, err, `"eror" is no fault for calls: use lose-response`)
}

func TestAProgramIsStartedAgainWhileItsNeighbourStillFails(t *testing.T) {
	entry := format.ScheduledFault{Inject: []string{"kill", "shop"}, During: []string{"pause", "{node}"}}
	f, err := scheduled(entry.On("stock"), []string{"shop"})
	require.NoError(t, err)
	require.Equal(t, "kill shop during pause stock", f.Text)
	require.True(t, f.fatal)
	require.ElementsMatch(t, []string{"shop", "stock"}, f.occupies)
	var events []string
	named := map[string][]string{}
	for _, s := range f.Steps {
		switch {
		case s.Inject != nil:
			named[s.Name] = s.Inject
			events = append(events, s.Inject[0])
		case s.Wait > 0:
			events = append(events, "wait")
		case s.Heal != "":
			events = append(events, "heal "+named[s.Heal][0])
		}
	}
	require.Equal(t, []string{"pause", "wait", "kill", "heal kill", "wait"}, events)
}
