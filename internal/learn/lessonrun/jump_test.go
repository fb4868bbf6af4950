package lessonrun

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// numberOf returns what a learner types for the step with an ID.
func (s *sitting) numberOf(id string) string {
	at := indexOfStep(StepsOf(s.Files), id)
	require.GreaterOrEqual(s.t, at, 0, id)
	return strconv.Itoa(at + 1)
}

func TestAJumpOverAnOpenQuestionNeedsConsent(t *testing.T) {
	s, ex := sitAt(t, "sharded-redis", "when-it-dies")
	question, answering := s.numberOf("exercise "+ex.ID), s.numberOf("show A shard dies")

	seen := s.enter("g", "99", answering)
	assert.Contains(t, seen, question+". "+ex.Title+" *(question, you are here)*")
	assert.Contains(t, seen, "Type the number of a step, from 1 to")
	assert.Contains(t, seen, "You have not answered the question in step "+question+". **Step "+answering+" and")

	declines := [][]string{{"g", ""}, {"g", answering, "n"}, {"g", answering, ""}, {"g", answering, "x", ""}}
	for _, lines := range declines {
		seen = s.enter(lines...)
		assert.Regexp(t, `\[your answer[^\]]*\]$`, seen, lines)
		assert.NotContains(t, seen, "## "+answering+"/", lines)
	}

	seen = s.enter("g", answering, "y", "")
	assert.Contains(t, seen, "<ran A shard dies>")
	assert.NotContains(t, seen+s.page.text(), "the ring does not change", "the explanation waits for the answer")
	assert.Zero(t, s.ProgressIn(t, ex))

	right, _ := choices(ex)
	assert.Contains(t, s.enter(right, ""), "1 of 1 points")
}

func TestAPredictionThatWaitsForItsVerdictNeedsNoWarning(t *testing.T) {
	s, ex := sitAt(t, "sharded-redis", "when-it-dies")
	right, _ := choices(ex)

	seen := s.enter(right, "g", "1", "g", s.numberOf("show A shard dies"), "")
	assert.NotContains(t, seen, "You have not answered")
	assert.Regexp(t, `## 1/.*<ran A shard dies>✓ .*1 of 1 points`, seen)
}

func TestStepsThatWereJumpedOverStayOpen(t *testing.T) {
	s, _ := sitAt(t, "sharded-redis", "when-it-dies")
	steps := StepsOf(s.Files)
	before, err := s.store().Load(s.Files.Slug)
	require.NoError(t, err)

	assert.Regexp(t, `questions in steps [\d, ]+ and \d.*## \d+/\d+ Why`, s.enter("g", s.numberOf("why"), "y"))

	after, err := s.store().Load(s.Files.Slug)
	require.NoError(t, err)
	left := StepsLeft(steps, before)
	assert.Equal(t, left[:len(left)-1], StepsLeft(steps, after))
	assert.Equal(t, before.Exercises, after.Exercises)
}

func TestAPassedQuestionShowsItsExplanationAndKeepsItsPoints(t *testing.T) {
	s, ex := sitAt(t, "sharded-redis", "when-it-dies")
	right, wrong := choices(ex)
	shown := func() string {
		l, err := grader.NewGrader(s.Env(), s.Files.Slug).Exercises(t.Context())
		require.NoError(t, err)
		return strings.Join(strings.Fields(grader.Text(l.Showing(ex))), " ")
	}

	s.enter(right)
	assert.NotContains(t, shown(), "the ring does not change", "the prediction has no verdict yet")
	s.enter("", "")
	assert.Regexp(t, `Explanation.*the ring does not change.*1 of 1 points, passed`, shown())

	question := s.numberOf("exercise " + ex.ID)
	seen := s.enter("g", question)
	assert.Regexp(t, `You have done this exercise.*`+right+`.*the ring does not change.*r: answer it again`, seen)
	assert.Contains(t, s.enter("g", question, "", ""), "<ran A shard dies>", "no finished step is left out")
	assert.Contains(t, s.enter("g", question, "r", wrong), "✗")
	assert.InDelta(t, 1, s.ProgressIn(t, ex).Best, 0)
	assert.Nil(t, s.ProgressIn(t, ex).Revealed)
}

func TestAChosenTaskStartsWithItsOwnLab(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, _ := sitAt(t, "sharded-redis", "when-it-dies")
		s.Variant = "eject"

		s.enter("back", "back")
		assert.Equal(t, "eject", s.Variant, "going back leaves the learner's solution")

		seen := s.enter("g", s.numberOf("exercise which-shard"))
		assert.Regexp(t, `You have done this exercise.*the design "eject" ends now.*Enter: check`, seen)
		assert.Empty(t, s.Variant)
	})
}

func TestTheListOfStepsHasOneRowForEach(t *testing.T) {
	const width, height = 78, 20 // of the text in a terminal of 80 by 24
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		steps, r := StepsOf(lab), &reader{}
		_, _ = lesson.Player{Screen: r, Bookmark: r}.ChooseStep(t.Context(), steps)

		assert.Len(t, markdown.Set(r.read.String(), width), len(steps), entry.Slug)
		assert.LessOrEqual(t, len(steps), height, entry.Slug)

		needsEarlierCommands := func(s lesson.Step) bool { return len(s.Commands) > 0 && s.Declared == nil }
		assert.False(t, slices.ContainsFunc(steps, needsEarlierCommands), entry.Slug)
	}
}
