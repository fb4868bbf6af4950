package exercise

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func TestTheWorstFaultDecidesWhetherALabSurvives(t *testing.T) {
	outcome := func(target string, failed float64, level explore.Level) explore.Outcome {
		return explore.Outcome{Kind: "kill", Target: target, Effects: []explore.Effect{{Failed: failed, Level: level}}}
	}
	fine, bad, unknown := outcome("a", 0.01, explore.None), outcome("b", 0.4, explore.Errors), outcome("c", 0, explore.Unknown)
	stuck, recovered := fine, false
	stuck.Recovered = &recovered
	for _, c := range []struct {
		outcomes []explore.Outcome
		verdict  expect.Verdict
		measured string
	}{
		{[]explore.Outcome{fine}, expect.Holds, "1.0 % during kill a"},
		{[]explore.Outcome{fine, bad, unknown}, expect.Fails, "40 % during kill b"},
		{[]explore.Outcome{fine, unknown}, expect.Unknown, "1.0 % during kill a"},
		{[]explore.Outcome{stuck}, expect.Fails, "the lab did not recover from kill a"},
		{nil, expect.Unknown, ""},
	} {
		check := gradeCheck(format.Check{Survive: &format.Survive{}}, Sample{Explored: &explore.Result{Outcomes: c.outcomes}}, 2)
		require.Equal(t, c.verdict, check.Verdict, c.measured)
		require.Equal(t, c.measured, check.Measured)
		require.Equal(t, c.verdict == expect.Holds, check.Points == 2)
	}
}
