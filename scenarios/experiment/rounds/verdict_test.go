package rounds

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestAChangeIsJudgedByItsRounds(t *testing.T) {
	hung, refused, slow := figures{199, 2, 0}, figures{200, 0.001, 0}, figures{0, 0.6, 0}
	stuck, lost := figures{199, 0.005, never}, figures{0, 0.002, never}

	for name, want := range map[string]struct {
		before, after figures
		words         string
		passes        expect.Verdict
	}{
		"a fallback":             {hung, figures{0, 0.2, 0}, "better", expect.Holds},
		"a comment":              {hung, hung, "no clear difference", expect.Fails},
		"a cache":                {slow, well, "better", expect.Holds},
		"a timeout":              {hung, figures{200, 0.3, 0}, "better", expect.Holds},
		"a removed timeout":      {figures{200, 0.3, 0}, hung, "worse: the slowest responses take 2s", expect.Fails},
		"a graceful stop":        {figures{6, 0.002, 0}, well, "better", expect.Holds},
		"a small gain":           {figures{100, 2, 0}, figures{80, 2, 0}, "slightly better", expect.Fails},
		"a regression":           {well, hung, "worse: 99.5 % fail in 5 of 5 rounds", expect.Fails},
		"a harmless fault":       {well, well, "not compared", expect.Unknown},
		"a reconnect":            {stuck, figures{8, 0.1, 0.4}, "better", expect.Holds},
		"only a reconnect":       {stuck, figures{199, 0.005, 0.4}, "better", expect.Holds},
		"a lost reconnect":       {hung, lost, "worse: it stays broken in 5 of 5 rounds", expect.Fails},
		"a comment on a bug":     {stuck, stuck, "no clear difference", expect.Fails},
		"a breaker":              {hung, figures{0, 0.002, 5}, "a trade-off: the recovery takes longer", expect.Holds},
		"errors for slow pages":  {slow, figures{100, 0.002, 0}, "worse: 50 % fail in 5 of 5 rounds", expect.Fails},
		"the end of all service": {figures{145, 2, 0}, refused, "worse: 100 % fail in 5 of 5 rounds", expect.Fails},
		"a slow fallback": {
			figures{100, 0.002, 0}, figures{0, 0.2, 0}, "a trade-off: the slowest responses take 200ms", expect.Holds,
		},
		"half a fix": {stuck, figures{50, 0.005, never}, "better", expect.Holds},
	} {
		v := plan().Judge(sideOf("main", want.before), sideOf("tree", want.after))
		assert.Equal(t, []any{want.words, want.passes, true}, []any{wordsOf(v), v.Passes, v.IsFinal}, name)

		// Only a harm keeps a change from passing with the other goal.
		words, passes := "no harm", expect.Holds
		if v.Outcome != experiment.Unchanged {
			words, passes = want.words, want.passes
		}
		v = harmless(plan()).Judge(sideOf("main", want.before), sideOf("tree", want.after))
		assert.Equal(t, []any{words, passes, true}, []any{wordsOf(v), v.Passes, v.IsFinal}, name)
	}
}

func TestAnyRecoveryBeatsNone(t *testing.T) {
	stuck := sideOf("stuck", figures{199, 0.005, never})
	for _, seconds := range []float64{5, 15, 18, 31} {
		recovers := sideOf("recovers", figures{199, 0.005, 0})
		for i := range recovers.Rounds {
			recovers.Rounds[i].Recovery.Seconds = seconds
		}

		assert.Equal(t, "better", wordsOf(plan().Judge(stuck, recovers)), seconds)
		assert.Equal(t, "worse: it stays broken in 5 of 5 rounds", wordsOf(plan().Judge(recovers, stuck)), seconds)

		recovers.Rounds[0] = stuck.Rounds[0]
		assert.Equal(t, "not in 20s", plan().Judge(stuck, recovers).Figures[2].Own.Highest.Text, seconds)
	}
}

func TestANoteNamesWhatHasRecoveredLast(t *testing.T) {
	own := sideOf("tree", figures{0, 0.2, 8})
	own.Rounds[1].Recovery.Last, own.Rounds[1].Recovery.Unused = "web no longer gets answers from cache", "cache"

	v := plan().Judge(sideOf("main", figures{0, 0.4, 0}), own)
	require.Equal(t, "a trade-off: the recovery takes longer", wordsOf(v))
	require.Regexp(t, `^In round 2, tree took 8.0s .* answers from cache\. .*role: optional`, v.Notes[0].Text)
}

func TestAFasterChangeWithARareOutageDoesNotPass(t *testing.T) {
	slow, outage := cycle(figures{0, 0.5, 0}), figures{178, 0.002, 0}
	once := func(n int) Round {
		if n == 2 {
			return roundOf(outage)
		}
		return roundOf(well)
	}

	for _, p := range []Plan{plan(), harmless(plan())} {
		v := play(p, slow, once)
		assert.Equal(t, []any{"could not tell: 89 % fail in 1 of 12 rounds", []int{2}}, []any{wordsOf(v), v.Deciding})

		v = play(p, slow, cycle(well, well, outage, well, well))
		assert.Equal(t, "could not tell: 89 % fail in 2 of 12 rounds", wordsOf(v))

		v = play(p, slow, cycle(outage, well))
		assert.Equal(t, []any{"worse: 89 % fail in 5 of 9 rounds", expect.Fails}, []any{wordsOf(v), v.Passes})
	}
}

func TestAnOutageThatTheControlHasTooIsReportedWithThePass(t *testing.T) {
	usual, outage := figures{0, 0.5, 0}, figures{178, 0.5, 0}
	v := play(harmless(plan()), cycle(usual, usual, usual, usual, usual, usual, outage),
		cycle(usual, outage, usual, usual, usual, usual, usual))

	require.Equal(t, "no harm", wordsOf(v))
	require.Equal(t, "With the change, 89 % fail in 1 of 7 rounds. The control has had a similar round.",
		v.Notes[0].Text)
}

func TestAHiccupIsNoOutage(t *testing.T) {
	usual := figures{0, 0.5, 0}
	v := play(harmless(plan()), cycle(usual), cycle(usual, figures{8, 0.5, 0}, usual, usual, usual))
	require.Equal(t, []any{"no harm", Min}, []any{wordsOf(v), v.Rounds})

	v = play(harmless(plan()), cycle(usual), cycle(figures{8, 0.5, 0}))
	require.Equal(t, "worse: 4.0 % fail in 5 of 5 rounds", wordsOf(v))
}

func TestRoundsGoOnWhileAHarmIsUnclear(t *testing.T) {
	back, dead := figures{6, 0.02, 2}, figures{6, 0.02, never}
	deadOnce := func(n int) Round {
		if n == 1 {
			return roundOf(dead)
		}
		return roundOf(back)
	}

	assert.Equal(t, "worse: it stays broken in 9 of 9 rounds", wordsOf(play(harmless(plan()), deadOnce, cycle(dead))))
	v := play(harmless(plan()), cycle(back), deadOnce)
	require.Equal(t, []any{expect.Unknown, Max}, []any{v.Passes, v.Rounds})

	// A change without a gain fails whether or not the harm is real, so that takes no more rounds.
	v = play(plan(), cycle(back), deadOnce)
	require.Equal(t, []any{"no clear gain: it stays broken in 1 of 5 rounds", expect.Fails},
		[]any{wordsOf(v), v.Passes})
}

func TestAPassNeedsRoundsThatCanRuleOutHarm(t *testing.T) {
	wild := cycle(figures{0, 0.05, 0}, figures{0, 0.11, 0}, figures{0, 0.25, 0}, figures{0, 0.6, 0},
		figures{0, 1.3, 0}, figures{0, 3, 0})
	v := play(harmless(plan()), wild, wild)
	require.Equal(t, `could not tell: the rounds vary too much to rule out harm in "slowest responses"`, wordsOf(v))
}

func TestAFaultThatHurtsNeitherSideShowsNoHarm(t *testing.T) {
	v := play(harmless(plan()), cycle(well), cycle(well))
	require.Equal(t, expect.Holds, v.Passes)
	require.Contains(t, v.Notes[0].Text, "The fault has hurt neither side")
}

func TestAnOutageIsWorseThanAControlThatServesSome(t *testing.T) {
	for _, failed := range []float64{0, 130, 140, 150, 180} {
		v := plan().Judge(sideOf("main", figures{failed, 2, 0}), sideOf("tree", figures{200, 0.001, 0}))
		assert.Equal(t, experiment.Harmed, v.Outcome, "the control fails %v of 200", failed)
	}
}

func TestAChangeThatBreaksHealthyRequestsDoesNotPass(t *testing.T) {
	control, own := sideOf("main", figures{200, 2, 0}), sideOf("tree", figures{9, 0.2, 0})
	failing := measured(figures{9, 0.002, 0})

	own.Rounds[0].Healthy = &failing
	require.Equal(t, "better", wordsOf(plan().Judge(control, own)), "once is a hiccup")

	for i := range own.Rounds {
		own.Rounds[i].Healthy = &failing
	}
	v := plan().Judge(control, own)
	require.Equal(t, []any{"worse: without the fault, 4.5 % fail in 5 of 5 rounds", expect.Fails},
		[]any{wordsOf(v), v.Passes})
}

func TestADifferenceWithinTheSpreadTakesMoreRoundsAndThenStaysOpen(t *testing.T) {
	slow, fast := figures{0, 0.78, 0}, figures{0, 0.054, 0}
	control, own := sideOf("main", slow, slow, slow, fast, fast), sideOf("tree", fast)

	v := plan().Judge(control, own)
	require.False(t, v.IsFinal)
	require.Equal(t, "780ms (54ms to 780ms)", v.Figures[1].Control.String())

	for len(own.Rounds) < Max {
		control.Rounds = append(control.Rounds, control.Rounds[len(own.Rounds)-Min])
		own.Rounds = append(own.Rounds, own.Rounds[0])
	}
	v = plan().Judge(control, own)
	require.Equal(t, []any{"could not tell: the rounds vary too much", expect.Unknown, true},
		[]any{wordsOf(v), v.Passes, v.IsFinal})
}

func TestOnlyTheFigureOfADeclaredExperimentIsAGain(t *testing.T) {
	p := plan()
	p.OwnFigure, p.Experiment.Figure, p.Experiment.Value = true, "queued jobs", ""
	p.Experiment.Command = &format.Command{}
	withQueue := func(f figures, length float64) Side {
		s := sideOf("side", f)
		for i := range s.Rounds {
			s.Rounds[i].Trial.Value = length
		}
		return s
	}
	control := withQueue(figures{0, 0.6, 0}, 180)

	v := p.Judge(control, withQueue(figures{0, 0.6, 0}, 2))
	require.Equal(t, []any{"queued jobs", "better", expect.Holds}, []any{v.Figures[0].Name, wordsOf(v), v.Passes})
	require.Equal(t, expect.Fails, p.Judge(control, withQueue(well, 180)).Passes, "it is only faster")
	require.Equal(t, expect.Fails, p.Judge(control, withQueue(figures{200, 0.6, 0}, 0)).Passes, "it takes no jobs")
	require.Equal(t, expect.Holds, harmless(p).Judge(control, withQueue(well, 180)).Passes)
	require.Equal(t, expect.Fails, harmless(p).Judge(control, withQueue(well, 400)).Passes, "the queue is longer")

	unmeasured := withQueue(well, 0)
	unmeasured.Rounds[2].Trial.Problem = "nothing was measured"
	require.Equal(t, "could not tell: nothing was measured", wordsOf(p.Judge(control, unmeasured)))
}
