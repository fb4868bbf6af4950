package rounds

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/format"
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
		"a regression":           {well, hung, "worse: 99.5 % fail", expect.Fails},
		"a harmless fault":       {well, well, "not compared", expect.Unknown},
		"a reconnect":            {stuck, figures{8, 0.1, 0.4}, "better", expect.Holds},
		"only a reconnect":       {stuck, figures{199, 0.005, 0.4}, "better", expect.Holds},
		"a lost reconnect":       {hung, lost, "worse: it stays broken in 5 of 5 rounds", expect.Fails},
		"a comment on a bug":     {stuck, stuck, "no clear difference", expect.Fails},
		"a breaker":              {hung, figures{0, 0.002, 5}, "a trade-off: the recovery takes 5.0s", expect.Holds},
		"errors for slow pages":  {slow, figures{100, 0.002, 0}, "worse: 50 % fail", expect.Fails},
		"the end of all service": {figures{145, 2, 0}, refused, "worse: 100 % fail", expect.Fails},
		"a slow fallback": {
			figures{100, 0.002, 0}, figures{0, 0.2, 0}, "a trade-off: the slowest responses take 200ms", expect.Holds,
		},
		"half a fix": {
			stuck, figures{50, 0.005, never}, "a trade-off: it stays broken in 5 of 5 rounds", expect.Fails,
		},
	} {
		v := plan().Judge(sideOf("main", want.before), sideOf("tree", want.after))
		assert.Equal(t, []any{want.words, want.passes, true}, []any{wordsOf(v), v.Passes, v.IsFinal}, name)
	}
}

func TestAnOutageIsWorseThanAControlThatServesSome(t *testing.T) {
	for _, failed := range []float64{0, 130, 140, 150, 180} {
		v := plan().Judge(sideOf("main", figures{failed, 2, 0}), sideOf("tree", figures{200, 0.001, 0}))
		assert.Equal(t, experiment.Harmed, v.Outcome, "the control fails %v of 200", failed)
	}
}

func TestAChangeThatBreaksHealthyRequestsDoesNotPass(t *testing.T) {
	control, own := sideOf("main", figures{200, 2, 0}), sideOf("tree", figures{9, 0.2, 0})
	require.False(t, plan().HarmsHealthy(control.Healthy, own.Healthy))

	own.Healthy = roundOf(figures{9, 0.002, 0})
	require.True(t, plan().HarmsHealthy(control.Healthy, own.Healthy))
	v := plan().Judge(control, own)
	require.Equal(t, []any{"worse: without the fault, 4.5 % fail", expect.Fails}, []any{wordsOf(v), v.Passes})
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

	unmeasured := withQueue(well, 0)
	unmeasured.Rounds[2].Trial.Problem = "nothing was measured"
	require.Equal(t, "could not tell: nothing was measured", wordsOf(p.Judge(control, unmeasured)))
}
