package step

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

var (
	errEngine = errors.New("the engine is busy")
	faster    = Step{Traffic: &script.Traffic{Workload: "shop", Rate: new(500.0)}}
	ping      = &script.Command{Node: "redis", Match: "PONG"}
)

func do(t *testing.T, r *Runner, steps ...Step) {
	t.Helper()
	for _, s := range steps {
		require.NoError(t, r.Do(t.Context(), s).Err, s.Words())
	}
}

func TestAStepOfALabKeepsAllItsKeys(t *testing.T) {
	send := &format.Send{Workload: "shop"}
	got := Of(format.Step{
		Inject: []string{"kill"}, Heal: true, Traffic: &format.TrafficStep{Workload: "shop", Rate: 500},
		Run: (*format.Command)(ping), Wait: 1, Until: "errors < 1%", Within: 2, Send: send, Await: "hit", Release: true,
	})
	assert.Equal(t, Step{
		Inject: []string{"kill"}, Heal: "all", Traffic: faster.Traffic,
		Run: ping, Wait: 1, Until: "errors < 1%", Within: 2, Send: send, Await: "hit", Release: true,
	}, got)
	assert.Zero(t, Of(format.Step{}))
}

func TestUndoRevertsExactlyWhatTheStepsChanged(t *testing.T) {
	named := Step{Name: "first", Inject: []string{"kill", "a", "b"}}
	for name, c := range map[string]struct {
		steps      []Step
		done, undo []string
	}{
		"nothing": {[]Step{{Run: ping}, {Wait: seconds(1)}}, nil, nil},
		"a fault": {[]Step{inject("kill a")}, []string{"kill a"}, []string{"heal f1"}},
		"one of two": {[]Step{named, inject("pause c"), {Heal: "first"}},
			[]string{"kill a b", "pause c", "heal f1 f2"}, []string{"heal f1 f2 f3"}},
		"all faults": {[]Step{{Heal: "all"}}, []string{"heal all"}, nil},
		"traffic":    {[]Step{faster}, []string{"traffic shop 500"}, []string{"restore"}},
		"replicas":   {[]Step{{Scale: map[string]int{"web": 3}}}, []string{"scale map[web:3]"}, nil},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			lab.Nodes = *scripted.Printing("PONG")
			do(t, r, c.steps...)
			assert.Equal(t, c.done, lab.changes, name)
			assert.Equal(t, c.undo != nil, r.Changed(), name)

			lab.changes = nil
			interrupted, cancel := context.WithCancel(t.Context())
			cancel()
			assert.NoError(t, r.Undo(interrupted), name)
			assert.Equal(t, c.undo, lab.changes, name)
		})
	}
}

func TestUndoGoesOnAfterAnErrorAndReportsTheFirst(t *testing.T) {
	for want, errs := range map[string]map[string]error{
		"heal at the end: the engine is busy":               {"heal": errEngine, "restore": errEngine},
		"restore the lab's own traffic: the engine is busy": {"restore": errEngine},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			do(t, r, inject("kill a"), faster)
			lab.errs = errs
			err := r.Undo(t.Context())
			assert.EqualError(t, err, want)
			assert.Equal(t, expect.Unknown, check.VerdictOf(err))
			assert.Contains(t, lab.changes, "restore")
		})
	}
}

func TestAStepThatCannotBeCarriedOutIsNoSuccess(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		assert.ErrorContains(t, r.Do(t.Context(), inject("murder a")).Err, "unknown fault")
		assert.Empty(t, lab.changes)

		lab.errs = map[string]error{"kill": errEngine}
		assert.ErrorIs(t, r.Do(t.Context(), Step{Name: "first", Inject: []string{"kill", "a"}}).Err, errEngine)
		err := r.Do(t.Context(), Step{Heal: "first"}).Err
		assert.EqualError(t, err, "step first did not inject a fault")
		assert.Equal(t, expect.Unknown, check.VerdictOf(err))
	})
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		r.Lab = FaultsOnly(lab)
		do(t, r, inject("pause a"))
		for _, s := range []Step{
			{Run: ping, Within: seconds(60)}, {Heal: "all"}, faster, {Scale: map[string]int{"web": 3}},
			{Send: &format.Send{}}, {Await: "hit"},
		} {
			assert.Equal(t, expect.Unknown, check.VerdictOf(r.Do(t.Context(), s).Err), s.Words())
		}
		assert.Zero(t, lab.elapsed(), "trying again cannot help")
		assert.ErrorIs(t, r.Undo(t.Context()), errors.ErrUnsupported)
	})
}

func TestOnlyAFaultWithoutAnEndGetsABackstop(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		do(t, r, inject("kill a"))
		r.Expiry = time.Hour
		do(t, r, inject("kill b"), inject("kill c --for 3s"), inject("restart d"))
		for i, want := range []time.Duration{0, time.Hour, 3 * second, 0} {
			assert.Equal(t, want, lab.specs[i].For, i)
			assert.Equal(t, want == time.Hour, lab.specs[i].Backstop, i)
		}
	})
}

func TestRandomTargetsFollowTheSeedOfTheRun(t *testing.T) {
	seeds := func(seed uint64) (all []uint64) {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			r.Seed = seed
			random := inject("kill a --random")
			steps := []Step{random, random, inject("kill a --random --seed 5"), inject("kill a")}
			play(t.Context(), r, script.Phase{Steps: steps})
			for _, spec := range lab.specs {
				all = append(all, spec.Seed)
			}
		})
		return all
	}
	first := seeds(1)
	assert.Equal(t, first, seeds(1))
	assert.NotEqual(t, first[0], seeds(2)[0])
	assert.NotEqual(t, first[0], first[1], "each step draws again")
	assert.Equal(t, []uint64{5, 0}, first[2:])
	assert.Equal(t, []uint64{0, 0, 5, 0}, seeds(0))
}

func TestAStepTakesNoLongerThanItsTime(t *testing.T) {
	const never = "errors > 50%"
	for name, c := range map[string]struct {
		step   Step
		takes  time.Duration
		want   expect.Verdict
		output string
	}{
		"wait":                 {Step{Wait: seconds(3)}, 3 * second, expect.Holds, ""},
		"until":                {Step{Until: "errors < 5% for 2s"}, 2 * second, expect.Holds, ""},
		"until, in vain":       {Step{Until: never}, time.Minute, expect.Fails, ""},
		"until, within":        {Step{Until: never, Within: seconds(5)}, 5 * second, expect.Fails, ""},
		"run":                  {Step{Run: ping}, 0, expect.Fails, "down"},
		"run, within":          {Step{Run: ping, Within: seconds(9)}, 2 * second, expect.Holds, "PONG"},
		"run, too late":        {Step{Run: ping, Within: seconds(1)}, second, expect.Fails, "LOADING"},
		"run, with its `when`": {Step{Run: ping, When: never, Within: seconds(9)}, 0, expect.Fails, "down"},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			lab.Nodes = *scripted.Printing("down", "LOADING", "PONG")
			o := r.Do(t.Context(), c.step)
			assert.Equal(t, c.want, check.VerdictOf(o.Err), name)
			assert.Equal(t, c.output, o.Output, name)
			assert.Equal(t, c.takes, lab.elapsed(), name)
		})
	}
}

func TestAnInvariantIsJudgedAgainstItsFirstReading(t *testing.T) {
	type reply = scripted.Reply
	says := func(text string) reply { return reply{Output: text} }
	stock := Step{Invariant: "stock", Run: &script.Command{Number: &format.Range{Min: new(10.0), Max: new(10.0)}}}
	for name, c := range map[string]struct {
		before, after reply
		first, second expect.Verdict
		why           string
	}{
		"it holds":     {says("10"), says("10"), expect.Holds, expect.Holds, ""},
		"it breaks":    {says("10"), says("9"), expect.Holds, expect.Fails, "measured 9"},
		"no worse":     {says("9"), says("9"), expect.Holds, expect.Holds, ""},
		"worse":        {says("9"), says("8"), expect.Holds, expect.Fails, "measured 8, and 9 before the fault"},
		"better":       {says("9"), says("10"), expect.Holds, expect.Unknown, "one error can cancel another"},
		"empty":        {says("0"), says("0"), expect.Holds, expect.Unknown, "nothing left to lose"},
		"no number":    {says("?"), says("10"), expect.Unknown, expect.Unknown, "has no number (measured: ?)"},
		"no baseline":  {reply{Err: errEngine}, says("10"), expect.Unknown, expect.Unknown, "the engine is busy"},
		"no 2nd value": {says("10"), reply{Err: errEngine}, expect.Holds, expect.Unknown, "the engine is busy"},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			lab.Replies = []reply{c.before, c.after}
			o := r.Do(t.Context(), stock)
			assert.Equal(t, c.first, check.VerdictOf(o.Err), name)
			assert.Equal(t, c.before.Output, o.Output, name)
			o = r.Do(t.Context(), stock)
			assert.Equal(t, c.second, check.VerdictOf(o.Err), name)
			if c.why != "" {
				assert.ErrorContains(t, o.Err, c.why, name)
			}
		})
	}
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		lab.Nodes = *scripted.Printing("10", "3", "9", "10", "9", "10")
		other := stock
		other.Invariant = "orders"
		do(t, r, stock, other)
		stock.Within = seconds(5)
		assert.Equal(t, Outcome{Output: "10"}, r.Do(t.Context(), stock), "it has time to come true")
		stock.When = "errors < 5%"
		assert.EqualError(t, r.Do(t.Context(), stock).Err, "measured 9", "that time is for the condition")
	})
}
