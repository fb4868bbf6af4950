package replay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestFailedChecksSpeakOfTheLab(t *testing.T) {
	for _, s := range subjects(t) {
		if !s.IsLesson() {
			continue
		}
		t.Run(s.Name(), func(t *testing.T) {
			for _, ex := range opened(t, s).Opened.Format.Exercises {
				for _, c := range ex.Checks() {
					namesItsNumbers(t, c)
					if c.Command != nil {
						hidesItsCommand(t, c)
					}
				}
			}
		})
	}
}

// namesItsNumbers checks that no failure of a check or of its steps would show a bare number, or a metric.
func namesItsNumbers(t *testing.T, c format.Check) {
	isBare := c.Command.PrintsNumber()
	if c.Expect != "" {
		e, err := expect.Compile(c.Expect)
		require.NoError(t, err)
		isBare = e.Dimension() == expect.Count
		assert.True(t, isBare || c.Unit == "", "the metric of %q has a unit already", c.Text)
	}
	assert.False(t, isBare && c.Figure == "", "the check %q needs figure, and unit unless it counts", c.Text)

	for i, s := range c.Steps {
		hasNumber := s.Until != "" || s.Run.PrintsNumber()
		assert.False(t, hasNumber && s.Figure == "", "step %d of the check %q needs figure", i+1, c.Text)
	}
}

// hidesItsCommand lets the command of a check go wrong, and compares the verdict with what it has printed.
func hidesItsCommand(t *testing.T, c format.Check) {
	task := format.Exercise{ID: "task", Do: &format.Do{Checks: []format.Check{c}}}
	for _, output := range []string{"", "the shop is closed"} {
		for _, exit := range []int{0, 1} {
			evidence := exercise.Evidence{Checks: []exercise.Sample{{Ran: true, Exit: exit, Output: output}}}
			if got := exercise.Grade(task, evidence).Checks[0]; got.Verdict != expect.Holds {
				words := strings.TrimSpace(got.Expected + " " + got.Measured + " " + got.Why)
				assert.Contains(t, []string{output, "nothing"}, words, c.Text)
			}
		}
	}
}
