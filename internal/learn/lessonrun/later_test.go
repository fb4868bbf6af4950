package lessonrun

import (
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// chartPage is a turningPage that notes the prediction in its chart.
type chartPage struct {
	turningPage
	predicted float64
}

func (p *chartPage) Predict(prediction lessonport.Prediction) { p.predicted = prediction.Answer }
func (*chartPage) Measure() func()                            { return func() {} }

func TestALessonGradesWhatFollowsATaskThatIsLeftForLater(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, task := sitAt(t, "etcd-locks", "hand-over")
		question, err := (&grader.Lab{Lab: s.Files}).Find("holder-dies")
		require.NoError(t, err)
		require.Contains(t, question.Needs, task.ID)
		question.Predict.Number.Measure.Steps = nil // the fake lab has no faults
		s.Prints = func() string { return "vault_gap_ms 2600" }

		seen := s.enter("n", "2500")
		assert.Regexp(t, `n: later.*The owner dies.*2 of 2 points`, seen)
		assert.NotContains(t, seen, "locked")
		assert.Contains(t, s.enter(), task.Title, "the next sitting returns to the task")
	})
}

func TestAStepThatRunsOnASolutionWaitsForItWithoutTakingAnAnswer(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		s, question := sitAt(t, "session-tracking", "on-return")
		task, err := (&grader.Lab{Lab: s.Files}).Find(question.Needs[0])
		require.NoError(t, err)
		require.NoError(t, s.store().Reset(s.Files.Slug, task.ID))

		seen := s.enter()
		assert.Contains(t, seen, "This step runs on your solution of *"+task.Title+"*, which you have left for later")
		assert.NotContains(t, seen, "your answer")

		s.enter("")
		_, err = s.store().Reveal(s.Files.Slug, task.ID)
		require.NoError(t, err)
		assert.Regexp(t, question.Title+`.*your answer`, s.enter())
	})
}

func TestATaskIsGradedWhileTheQuestionBeforeItIsOpen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, task := sitAt(t, "etcd-locks", "two-owners")
		require.NoError(t, s.store().Reset(s.Files.Slug, task.Needs[0]))
		task.Do.Checks = fakelab.PingTask().Do.Checks // the fake lab has no history
		s.Prints = func() string { return "PONG" }

		seen := s.enter("")
		assert.Contains(t, seen, "2 of 2 points")
		assert.NotContains(t, seen, "is locked")
	})
}

func TestAWaitingStepNamesTheTaskThatWasLeftForLater(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		s, _ := sitAt(t, "alerting", "burn-rate")
		for _, id := range []string{"by-service", "outside"} { // burn-rate waits for outside, and that for by-service
			require.NoError(t, s.store().Reset(s.Files.Slug, id))
		}

		assert.Contains(t, s.enter(), "This step runs on your solution of *An alert for each service*")
	})
}

func TestTheCardKeepsTheFirstPrediction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, ex := sitAt(t, "concurrent-updates", "how-many-are-lost")
		ex.Predict.Number.Measure = fakelab.CountQuestion().Predict.Number.Measure
		ex.Predict.Control = format.Secret{}
		s.Prints = func() string { return "85" }

		assert.Contains(t, s.enter("30"), "your prediction: 30 %")
		assert.Regexp(t, `✓ +your new answer: 85 %`, s.enter("85"))
		assert.InDelta(t, 30, s.page.predicted, 0)
		at := slices.IndexFunc(s.page.card.Bars, func(b card.Bar) bool { return b.Kind == card.Predicted })
		require.GreaterOrEqual(t, at, 0)
		assert.Equal(t, "30 %", s.page.card.Bars[at].Text)
	})
}
