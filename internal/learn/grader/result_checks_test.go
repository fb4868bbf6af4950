package grader

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

func TestAVerdictInALessonShowsWhatFailedAndCountsTheRest(t *testing.T) {
	t.Setenv("LC_ALL", "C.UTF-8")
	summary := func(ex format.Exercise, checks ...exercise.Check) string {
		var shown strings.Builder
		summarizeChecks(console.New(nil, &shown, &shown), ex, exercise.Result{Checks: checks})
		return strings.Join(strings.Fields(shown.String()), " ")
	}
	task, held := fakelab.PingTask(), exercise.Check{Text: "unchanged", Verdict: expect.Holds}
	failed := exercise.Check{Text: "users get pages", Verdict: expect.Fails}
	unknown := exercise.Check{Text: "the herd is the same", Verdict: expect.Unknown}
	require.Equal(t, "✗ users get pages ? the herd is the same ✓ 2 other conditions hold",
		summary(task, held, failed, held, unknown))
	require.Equal(t, "✓ all conditions hold", summary(task, held, held, held))
	require.Equal(t, "✗ users get pages ✓ unchanged", summary(task, held, failed))
	skipped := exercise.Check{Text: "slow", Verdict: expect.Unknown, Why: check.Skipped}
	require.Equal(t, "✗ users get pages - 2 more not checked, because an earlier check failed",
		summary(task, failed, skipped, skipped))

	question := format.Exercise{ID: "q", Predict: &format.Predict{Answer: format.ClearAnswer("b"),
		Choices: []format.Choice{{Key: "a", Text: "none"}, {Key: "b", Text: "a third"}}}}
	graded := exercise.Grade(question, exercise.Evidence{Version: 1, Exercise: "q", Answer: "a"})
	require.Equal(t, "✗ your answer: none", summary(question, graded.Checks...))
}

func TestAPredictionAtTheEdgeOfItsToleranceIsCalledClose(t *testing.T) {
	n := format.Number{Unit: "%", Tolerance: format.Tolerance{Absolute: 8}}
	n.Measure.Command = &format.Command{}
	question := format.Exercise{Predict: &format.Predict{Number: &n}}
	for guess, want := range map[string]string{"44 %": "is right", "52 %": "is close"} {
		var shown strings.Builder
		evidence := exercise.Evidence{Answer: guess, Measure: &exercise.Sample{Ran: true, Output: "45"}}
		tellCheck(console.New(nil, &shown, &shown), question, exercise.Grade(question, evidence).Checks[0])
		require.Contains(t, shown.String(), want)
	}
}
