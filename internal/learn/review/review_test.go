package review

import (
	"slices"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// learner has an empty state folder, and works on sharded-redis.
type learner struct {
	t   *testing.T
	lab *labs.Lab
}

func newLearner(t *testing.T) learner {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()

	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	return learner{t, lab}
}

func (l learner) question(id string) format.Exercise {
	all := l.lab.Format.Exercises
	return all[slices.IndexFunc(all, func(ex format.Exercise) bool { return ex.ID == id })]
}

func (l learner) answer(id string, evidence exercise.Evidence) {
	sheet, ex := score.For(l.lab.Slug, ""), l.question(id)
	_, err := sheet.Record(ex, evidence, sheet.Grade(ex, evidence))
	require.NoError(l.t, err)
}

// predict answers the question about failing requests, which the recorded measurement grades.
func (l learner) predict(number string) {
	recorded, err := builtin.Load(l.lab.Slug)
	require.NoError(l.t, err)
	at := slices.IndexFunc(recorded.Notes, func(n recording.Note) bool {
		return n.Step == "failing-requests" && n.Attempt != nil && n.Attempt.Evidence.Seed == ""
	})

	evidence := recorded.Notes[at].Attempt.Evidence
	evidence.Answer = number
	l.answer("failing-requests", evidence)
}

func (l learner) review() string {
	text, err := Surprises([]*labs.Lab{l.lab})
	require.NoError(l.t, err)
	return text
}

func TestAWrongFirstPredictionIsASurpriseWithItsLesson(t *testing.T) {
	l := newLearner(t)
	l.predict("33.33333")
	l.predict("44")
	l.answer("when-it-dies", exercise.Evidence{Answer: "a"})
	l.answer("when-it-dies", exercise.Evidence{Answer: "b"})
	l.answer("keys-that-move", exercise.Evidence{Answer: "a"})

	text := l.review()
	assert.Contains(t, text, "You made 3 predictions, and missed 2.")
	assert.Regexp(t, `requests fail.* Your prediction: \*33 %\*\. The result: \*4\d %\*\. .*hot keys`, text)
	assert.Regexp(t, `prediction: \*no response.*The result: \*an error.*ring does not`, text)
	assert.NotContains(t, text, "How many keys move")
}

func TestTheAnswerToAnOpenQuestionStaysSecret(t *testing.T) {
	l := newLearner(t)
	l.answer("when-it-dies", exercise.Evidence{Answer: "a"})

	assert.Contains(t, l.review(), "still open: `ddsctl learn sharded-redis` returns to it")
	assert.NotRegexp(t, "the result|ring does not", l.review())
}

func TestAPersonalQuestionKeepsItsOwnOrderOfChoices(t *testing.T) {
	l := newLearner(t)
	const seed = "ada"
	personal, err := l.question("when-it-dies").For(seed)
	require.NoError(t, err)
	at := slices.IndexFunc(personal.Predict.Choices, func(c format.Choice) bool {
		return !personal.Predict.Answer.Is(personal.ID, c.Key) &&
			!slices.Contains(l.question(personal.ID).Predict.Choices, c)
	})

	moved := personal.Predict.Choices[at]
	l.answer(personal.ID, exercise.Evidence{Answer: moved.Key, Seed: seed})
	assert.Contains(t, l.review(), "Your prediction: *"+moved.Text)
}

func TestOnlyTheFirstViewingOfARecordingCounts(t *testing.T) {
	l := newLearner(t)
	KeepWatched(l.lab.Slug, []Prediction{{Exercise: "failing-requests", Predicted: "10 %", Actual: "44 %"}})
	KeepWatched(l.lab.Slug, []Prediction{{Exercise: "failing-requests", Predicted: "44 %", Right: true}})
	l.predict("44")

	assert.Contains(t, l.review(), "You made 1 prediction, and missed 1.")
	assert.Contains(t, l.review(), "Your prediction: *10 %")
}

func TestTheLearnersOwnTableReplacesTheRecordedOne(t *testing.T) {
	l := newLearner(t)
	tables := func() string { return Tables(t.Context(), []*labs.Lab{l.lab}) }
	assert.Regexp(t, `kill redis-2 \(recorded\)\s+\S+\s+failed requests.*empty reads\na fixed ring +▇+ \d+`,
		tables())

	price := &card.Price{Gain: "failed requests", Name: "empty reads", Text: "21 %"}
	KeepTable(l.lab.Slug, "lose-redis-2", card.Table{{Label: "your solution", Text: "3", Price: price,
		Remark: "better"}})
	assert.Regexp(t, `(?s)kill redis-2 \(your trials\).*your solution +3 +21 % +better`, tables())
	assert.NotContains(t, tables(), "kill redis-2 (recorded)")
}
