package study

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func countQuestion() format.Exercise {
	measure := format.Measure{Command: &format.Command{Node: "web", Run: []string{"count"}}}
	return format.Exercise{ID: "count", Title: "Count", Points: 4, Hints: []format.Hint{{Text: "above 100", Cost: 1}},
		Predict: &format.Predict{Number: &format.Number{Measure: measure, Tolerance: format.Tolerance{Absolute: 10}}}}
}

func pingTask() format.Exercise {
	ping := format.Check{Text: "it responds",
		Command: &format.Command{Node: "web", Run: []string{"ping"}, Match: "PONG"}}
	return format.Exercise{ID: "ping", Title: "Ping", Points: 2, Do: &format.Do{Checks: []format.Check{ping}}}
}

func tries(t *testing.T, tutor *tutor, ex format.Exercise, answer string) bool {
	t.Helper()
	grade, err := tutor.Grade(t.Context(), ex, answer)
	require.NoError(t, err)
	return grade.Passed()
}

func TestAQuestionIsMeasuredOnTheHealedLabWithItsVariant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := countQuestion()
		ex.Variant = "eject"
		f := newFakeLabs(t, ex)
		f.faults = []telemetry.Fault{{ID: "1", Kind: "kill", Target: "web"}}
		f.prints = func() string {
			require.Empty(t, f.faults)
			return "216"
		}
		require.True(t, tries(t, f.tutor(), ex, "210"))
		require.Equal(t, []string{"up eject", "count"}, f.calls)
		require.Regexp(t, `(?s)this question uses the variant "eject", which starts now.*✓  Count.*4 of 4 points`,
			f.shown.String())
	})
}

func TestWrongAnswersAndHintsCostPointsButALineWithoutANumberDoesNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := countQuestion()
		f := newFakeLabs(t, ex)
		f.prints = func() string { return "216" }
		tutor := f.tutor()
		require.False(t, tries(t, tutor, ex, "many"))
		require.Empty(t, f.calls, "it must not change the lab either")
		require.False(t, tries(t, tutor, ex, "20"))
		require.Contains(t, f.shown.String(), "your next answer can earn 2 of 4 points")
		require.NotContains(t, f.shown.String(), "216")
		require.NoError(t, tutor.Hint(t.Context(), ex))
		require.NoError(t, tutor.Hint(t.Context(), ex))
		require.Regexp(t, `(?s)above 100.*no more hints`, f.shown.String())
		require.True(t, tries(t, tutor, ex, "216"))
		require.InDelta(t, 1, f.progress(t, ex).Best, 0)
	})
}

func TestAnInterruptionDoesNotWithdrawAPrediction(t *testing.T) {
	for _, inLesson := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			ex := countQuestion()
			f := newFakeLabs(t, ex)
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			f.prints = func() string {
				interrupt()
				return "216"
			}
			tutor := f.tutor()
			if inLesson {
				defer tutor.Anticipate(ctx, ex)()
			}
			_, err := tutor.Grade(ctx, ex, "20")
			require.ErrorIs(t, err, context.Canceled)
			require.Empty(t, f.progress(t, ex).Attempts)

			require.False(t, tries(t, f.tutor(), ex, "216"))
			require.Contains(t, f.shown.String(), "your prediction 20 has no verdict yet")
			require.True(t, tries(t, f.tutor(), ex, "216"))
			require.InDelta(t, 2, f.progress(t, ex).Best, 0)
		})
	}
}

func TestSkippingAQuestionShowsTheMeasurementAndUnlocksTheNextExercise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		question, task := countQuestion(), pingTask()
		task.Needs = []string{question.ID}
		f := newFakeLabs(t, question, task)
		f.prints = func() string { return "216" }
		tutor := f.tutor()
		outside := func() error {
			l, err := openExercises(t.Context(), f.env(), f.files.Slug)
			require.NoError(t, err)
			_, err = attempt(t.Context(), f.env(), l, task, "", nil)
			return err
		}
		require.ErrorContains(t, outside(), "ping is locked until you pass count")
		require.False(t, tries(t, tutor, question, "20"))
		require.NoError(t, tutor.Reveal(t.Context(), question))
		require.Contains(t, f.shown.String(), "the lab measured 216")
		require.True(t, tries(t, tutor, question, "216"))
		require.Zero(t, f.progress(t, question).Best)
		f.prints = func() string { return "PONG" }
		require.NoError(t, outside())
		require.NotNil(t, f.progress(t, task).Passed)
	})
}

func TestATaskIsCheckedInTheLabAsTheLearnerHasLeftIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := pingTask()
		f := newFakeLabs(t, ex)
		f.variant = "eject"
		tutor := f.tutor()
		require.NoError(t, tutor.Prepare(t.Context(), ex))
		require.Empty(t, f.variant, "it starts with the original lab")
		f.calls = nil
		require.False(t, tries(t, tutor, ex, ""))
		f.prints = func() string { return "PONG" }
		require.True(t, tries(t, tutor, ex, ""))
		require.NotContains(t, f.calls, "up")
		require.InDelta(t, 2, f.progress(t, ex).Best, 0, "a check that fails costs nothing")
	})
}

func TestTheLabIsRestoredWhileTheLearnerReadsAQuestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := countQuestion()
		f := newFakeLabs(t, ex)
		f.variant = "eject"
		f.prints = func() string { return "216" }
		tutor := f.tutor()
		stop := tutor.Anticipate(t.Context(), ex)
		defer stop()
		<-tutor.early.restored
		require.Empty(t, f.variant)
		require.True(t, tries(t, tutor, ex, "216"))
		require.Equal(t, []string{"up", "count"}, f.calls)
	})
}
