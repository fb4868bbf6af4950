package lessonrun

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// sitting plays the real lesson of a lab with the real rules. Its lab only notes what runs.
type sitting struct {
	*fakelab.Lab
	lesson.SharedStage // nil: no step is typed

	t       *testing.T
	session *Session
	page    *chartPage
	input   []string
	fails   error // the result of each run
}

// turningPage is a heldPage that a whole lesson can use.
type turningPage struct{ heldPage }

func (*turningPage) Turn(int, int)              {}
func (*turningPage) Present(lessonport.Subject) {}

// sitAt returns a lesson in which all steps before a question are finished.
func sitAt(t *testing.T, slug, id string) (*sitting, format.Exercise) {
	s := &sitting{Lab: fakelab.New(t), t: t}
	var err error
	s.Files, err = labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)

	for _, step := range StepsOf(s.Files) {
		if step.Exercise != nil && step.Exercise.ID == id {
			return s, *step.Exercise
		}
		if step.Exercise != nil {
			_, err := progress.New("", nil).Reveal(slug, step.Exercise.ID)
			require.NoError(t, err)
		}
		require.NoError(t, bookmark{store: progress.New("", nil), slug: slug}.Finish(step))
	}
	require.FailNow(t, "no such question")
	return nil, format.Exercise{}
}

// enter starts the lesson, enters some lines, and stops. It returns all that the learner has seen.
func (s *sitting) enter(lines ...string) string {
	s.Shown.Reset()
	s.input, s.page = lines, &chartPage{}

	steps, ws := StepsOf(s.Files), workspace.New(workspace.Config{}, s.Env().Console)
	ws.Page = s.page
	s.session = &Session{labDriver: &labDriver{ws: ws}, Grader: grader.NewGrader(s.Env(), s.Files.Slug), steps: steps}
	s.session.cards = resultCards{ws: ws, lab: &grader.Lab{Lab: s.Files}}

	player := lesson.Player{Screen: s, Lab: idleLab{}, Tasks: s.session, Stage: s, Turn: s.session.turn}
	player.Bookmark = bookmark{progress.New("", nil), s.Files.Slug, steps}
	require.ErrorIs(s.t, player.Play(s.t.Context(), steps), io.EOF)
	return strings.Join(strings.Fields(s.Shown.String()), " ")
}

func (*sitting) store() progress.Store { return progress.New("", nil) }

func (s *sitting) Show(markdown string) error {
	s.Shown.WriteString(markdown)
	return nil
}

func (s *sitting) Ask(_ context.Context, prompt string) (string, error) {
	s.Shown.WriteString(prompt)
	if len(s.input) == 0 {
		return "", io.EOF
	}
	line := s.input[0]
	s.input = s.input[1:]
	return line, nil
}

func (*sitting) Establish(context.Context, format.LessonStep) error { return nil }
func (*sitting) Restore(context.Context, format.LessonStep) func()  { return func() {} }
func (*sitting) Introduction() string                               { return "" }
func (*sitting) Takes(lesson.Step) time.Duration                    { return 0 }

func (s *sitting) Perform(_ context.Context, step lesson.Step) error { return s.ran(step.Title) }

func (s *sitting) Experiment(_ context.Context, e format.Experiment) error { return s.ran(e.Name) }

func (s *sitting) ran(name string) error {
	s.Shown.WriteString("<ran " + name + ">")
	if s.fails == nil {
		s.session.cards.ended = true
		s.session.cards.hold(&card.Card{Title: name, Bars: []card.Bar{card.Number(card.Claimed, "failed", 1, "%")}})
	}
	return s.fails
}

type idleLab struct{}

func (idleLab) Start(context.Context) error       { return nil }
func (idleLab) Run(context.Context, string) error { return nil }
func (idleLab) HasTool(string) bool               { return false }
func (idleLab) Look(context.Context) error        { return nil }

// choices returns the texts of the right choice and of a wrong one, which a learner can enter.
func choices(ex format.Exercise) (right, wrong string) {
	for _, c := range ex.Predict.Choices {
		if ex.Predict.Answer.Is(ex.ID, c.Key) {
			right = c.Text
		} else {
			wrong = c.Text
		}
	}
	return right, wrong
}

func TestTheVerdictOnAChoiceFollowsTheStepThatAnswersIt(t *testing.T) {
	s, ex := sitAt(t, "sharded-redis", "when-it-dies")
	right, _ := choices(ex)

	seen := s.enter(right)
	assert.Contains(t, seen, "**Your prediction:** "+right)
	assert.NotRegexp(t, `✓|✗|of 1 points`, seen)

	seen = s.enter("", "r")
	assert.Regexp(t, `<ran A shard dies>✓ What a client sees.* 1 of 1 points.*the ring does not change`, seen)
	assert.Equal(t, 1, strings.Count(seen, "1 of 1 points"), "another run has no verdict")
	assert.Contains(t, s.page.text(), "Answer: "+right)
	assert.Len(t, s.ProgressIn(t, ex).Attempts, 1)
}

func TestAWrongPredictionCostsAsMuchAsAnyWrongAnswer(t *testing.T) {
	for _, givesUp := range []bool{false, true} {
		s, ex := sitAt(t, "sharded-redis", "when-it-dies")
		right, wrong := choices(ex)

		seen := s.enter(wrong, "")
		assert.Regexp(t, `<ran A shard dies>✗ .*connected to the proxy.*can earn 0.5 of 1 points.*your answer`, seen)
		assert.NotContains(t, seen+s.page.text(), "the ring does not change")
		assert.NotContains(t, s.page.text(), "Answer:")

		second, points := right, 0.5
		if givesUp {
			second, points = "s", 0
		}
		seen = s.enter("", second)
		assert.Regexp(t, `the ring does not change.*Enter: continue`, seen, "the next sitting asks again")
		assert.Contains(t, s.page.text(), "Answer: "+right)
		assert.InDelta(t, points, s.ProgressIn(t, ex).Best, 0)

		assert.Contains(t, s.enter("s", "", "about a third"), "✓ How many keys move", "it needs the question")
	}
}

func TestAPredictionCannotBeChangedBeforeItsVerdict(t *testing.T) {
	s, ex := sitAt(t, "sharded-redis", "when-it-dies")
	_, wrong := choices(ex)
	s.enter(wrong)

	seen := s.enter("back")
	assert.Regexp(t, `What does it get\? \*\*Your prediction:\*\* `+wrong+` \[Enter: continue`, seen)

	result, err := grader.NewGrader(s.Env(), s.Files.Slug).Grade(t.Context(), ex, "b")
	require.NoError(t, err)
	assert.False(t, result.Passed(), "another attempt grades the prediction")
	assert.Contains(t, s.Shown.String(), "your prediction d has no verdict yet, so it counts instead of b")
}

func TestWithoutARunTheVerdictStillComesAndTheCardSaysUnknown(t *testing.T) {
	for _, lines := range [][]string{{"s"}, {"", "s"}} {
		s, ex := sitAt(t, "sharded-redis", "when-it-dies")
		right, _ := choices(ex)
		s.fails = errors.New("the engine is gone")

		seen := s.enter(slices.Concat([]string{right}, lines)...)
		assert.Regexp(t, `the author's answer decides. ✓ .* 1 of 1 points.*\[Enter: continue, \?: help\]$`, seen)
		assert.Regexp(t, `(?s)measured: unknown.*Answer: `+right, s.page.text())
	}
}

func TestAQuestionThatNothingAnswersIsExplainedAtOnce(t *testing.T) {
	s, ex := sitAt(t, "reduce-histogram", "quantiles-of-parts")
	right, _ := choices(ex)
	explanation, err := ex.Explanation.Open(ex.ID)
	require.NoError(t, err)

	seen := s.enter(right, "", "")
	assert.Regexp(t, `✓ .*`+strings.Fields(explanation)[0]+`.*\[Enter: continue.*<ran The coordinator dies>`, seen)
	assert.NotContains(t, seen, "Your prediction")
	assert.NotContains(t, s.page.text(), "Answer:")
}

func TestStepsBeforeTheAnsweringOneRevealNothing(t *testing.T) {
	s, ex := sitAt(t, "caching-layer", "emptied")
	at := slices.IndexFunc(s.Files.Format.Lesson, func(l format.LessonStep) bool { return l.Exercise == ex.ID })
	s.Files.Format.Lesson[at].AnsweredBy = "The cache fills again"
	right, _ := choices(ex)

	assert.NotContains(t, s.enter(right, ""), "✓")
	assert.NotContains(t, s.page.text(), "Answer:")
	assert.Contains(t, s.enter("s", ""), "<ran The cache fills again>✓")
}

func TestATaskThatIsLeftForLaterStillGivesItsVerdict(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, ex := sitAt(t, "etcd-locks", "ever-two")
		right, _ := choices(ex)
		assert.Regexp(t, `Make the vault accept.*Your prediction.*n: later.* ✓ `, s.enter(right, "n"))
		assert.NotNil(t, s.ProgressIn(t, ex).Passed)
	})
}

func TestAnExperimentRunsBetweenThePredictionAndItsVerdict(t *testing.T) {
	s, ex := sitAt(t, "hot-shard", "split-or-replicate")
	right, _ := choices(ex)
	assert.NotContains(t, s.enter(right), "✓")

	seen := s.enter("", "")
	assert.Regexp(t, `Your prediction.*Enter: run it \(about 45 s\).*<ran hot-key>✓ .*Split the hot shard`, seen)
	assert.NotNil(t, s.ProgressIn(t, ex).Passed)
}
