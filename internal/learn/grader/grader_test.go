package grader

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func tries(t *testing.T, grader *Grader, ex format.Exercise, answer string) bool {
	t.Helper()
	grade, err := grader.Grade(t.Context(), ex, answer)
	require.NoError(t, err)
	return grade.Passed()
}

func TestAQuestionIsMeasuredOnTheHealedLabWithItsVariant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		ex.Variant = "eject"
		f := fakelab.New(t, ex)
		f.ActiveFaults = []telemetry.Fault{{ID: "1", Kind: "kill", Target: "web"}}
		f.Prints = func() string {
			require.Empty(t, f.ActiveFaults)
			return "216"
		}
		require.True(t, tries(t, graderOf(f), ex, "210"))
		require.Equal(t, []string{"up eject", "count"}, f.Calls)
		require.Regexp(t, `(?s)this question uses the design "eject", which starts now.*✓  Count.*4 of 4 points`,
			f.Shown.String())
	})
}

func TestWrongAnswersAndHintsCostPointsButALineWithoutANumberDoesNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		f := fakelab.New(t, ex)
		f.Prints = func() string { return "216" }
		grader := graderOf(f)
		require.False(t, tries(t, grader, ex, "many"))
		require.Empty(t, f.Calls, "it must not change the lab either")
		require.False(t, tries(t, grader, ex, "20"))
		require.Contains(t, f.Shown.String(), "your next answer can earn 2 of 4 points")
		require.NotContains(t, f.Shown.String(), "216")
		for range 3 {
			require.NoError(t, grader.Hint(t.Context(), ex))
		}
		require.Regexp(t, `(?s)the next hint costs 1 point: enter h again.*above 100.*no more hints`, f.Shown.String())
		require.True(t, tries(t, grader, ex, "216"))
		require.InDelta(t, 1, f.ProgressIn(t, ex).Best, 0)
	})
}

func TestAnInterruptionDoesNotWithdrawAPrediction(t *testing.T) {
	for _, inLesson := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			ex := fakelab.CountQuestion()
			f := fakelab.New(t, ex)
			ctx, interrupt := context.WithCancel(t.Context())
			defer interrupt()
			f.Prints = func() string {
				interrupt()
				return "216"
			}
			grader := graderOf(f)
			if inLesson {
				defer grader.Anticipate(ctx, ex)()
			}
			_, err := grader.Grade(ctx, ex, "20")
			require.ErrorIs(t, err, context.Canceled)
			require.Empty(t, f.ProgressIn(t, ex).Attempts)

			require.False(t, tries(t, graderOf(f), ex, "216"))
			require.Contains(t, f.Shown.String(), "your prediction 20 has no verdict yet")
			require.True(t, tries(t, graderOf(f), ex, "216"))
			require.InDelta(t, 2, f.ProgressIn(t, ex).Best, 0)
		})
	}
}

func TestSkippingAQuestionShowsTheMeasurementAndUnlocksTheNextExercise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		question, task := fakelab.CountQuestion(), fakelab.PingTask()
		task.Needs = []string{question.ID}
		f := fakelab.New(t, question, task)
		f.Prints = func() string { return "216" }
		grader := graderOf(f)
		outside := func() error {
			l, err := openExercises(t.Context(), f.Env(), f.Files.Slug)
			require.NoError(t, err)
			_, err = attempt(t.Context(), f.Env(), l, task, "", nil)
			return err
		}
		require.ErrorContains(t, outside(), "ping is locked until you pass count")
		require.False(t, tries(t, grader, question, "20"))
		require.NoError(t, grader.Reveal(t.Context(), question))
		require.Contains(t, f.Shown.String(), "the lab measured 216")
		require.True(t, tries(t, grader, question, "216"))
		require.Zero(t, f.ProgressIn(t, question).Best)
		f.Prints = func() string { return "PONG" }
		require.NoError(t, outside())
		require.NotNil(t, f.ProgressIn(t, task).Passed)
	})
}

func TestATaskIsCheckedInTheLabAsTheLearnerHasLeftIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.PingTask()
		f := fakelab.New(t, ex)
		f.Variant = "eject"
		grader := graderOf(f)
		require.NoError(t, grader.Prepare(t.Context(), ex))
		require.Empty(t, f.Variant, "it starts with the original lab")
		f.Calls = nil
		require.False(t, tries(t, grader, ex, ""))
		f.Prints = func() string { return "PONG" }
		require.True(t, tries(t, grader, ex, ""))
		require.NotContains(t, f.Calls, "up")
		require.InDelta(t, 2, f.ProgressIn(t, ex).Best, 0, "a check that fails costs nothing")
	})
}

func TestTheLabIsRestoredWhileTheLearnerReadsAQuestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		f := fakelab.New(t, ex)
		f.Variant = "eject"
		f.Prints = func() string { return "216" }
		grader := graderOf(f)
		stop := grader.Anticipate(t.Context(), ex)
		defer stop()
		<-grader.anticipation.restored
		require.Empty(t, f.Variant)
		require.True(t, tries(t, grader, ex, "216"))
		require.Equal(t, []string{"up", "count"}, f.Calls)
	})
}

func graderOf(f *fakelab.Lab) *Grader { return NewGrader(f.Env(), f.Files.Slug) }

func TestTheCostOfAHintIsKnownBeforeItIsCharged(t *testing.T) {
	ex := fakelab.PingTask()
	ex.Hints = []format.Hint{{Text: "free"}, {Text: "dear", Cost: 1}}
	f := fakelab.New(t, ex)
	require.NoError(t, graderOf(f).Hint(t.Context(), ex))
	require.Contains(t, f.Shown.String(), "hint 1 of 2; the next one costs 1 point")

	nextSitting := graderOf(f)
	require.NoError(t, nextSitting.Hint(t.Context(), ex))
	require.Zero(t, f.ProgressIn(t, ex).Paid)
	require.NoError(t, nextSitting.Hint(t.Context(), ex))
	require.Equal(t, 1, f.ProgressIn(t, ex).Paid)
}
