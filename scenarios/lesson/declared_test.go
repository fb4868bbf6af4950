package lesson

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

var declaredGuide = strings.ReplaceAll(`# A shop

A shop has a cache.

## Do

### Compare

~~~sh
$ ddsctl scenario run shop
~~~

### Without the cache

Watch the store.

~~~sh
$ ddsctl lab up shop --variant small
$ ddsctl fault inject kill cache --for 10s
$ sleep 9
~~~

It does all the work.

## Watch

- **Errors**

## Why

**A cache** answers.

**A store** does not.
`, "~~~", "```")

func declaredSteps() []Step {
	return Of(declaredGuide, &format.Lab{Exercises: exercises(), Lesson: []format.LessonStep{
		{Show: "Without the cache", Variant: "small"}, {Exercise: "extra"},
	}})
}

// theatre is a classroom with a Stage. It also keeps the prompts.
type theatre struct {
	classroom
	bareStage
}

// bareStage is the part of a Stage that adds nothing to its steps.
type bareStage struct {
	SharedStage // nil: no step is typed
}

func (bareStage) Restore(context.Context, format.LessonStep) func()   { return func() {} }
func (bareStage) Introduction() string                                { return "" }
func (bareStage) Experiment(context.Context, format.Experiment) error { return errors.ErrUnsupported }

func (t *theatre) Ask(ctx context.Context, prompt string) (string, error) {
	t.shown.WriteString(prompt)
	return t.classroom.Ask(ctx, prompt)
}

func (t *theatre) Establish(_ context.Context, declared format.LessonStep) error {
	return t.do("establish " + declared.Variant)
}

func (t *theatre) Perform(ctx context.Context, s Step) error {
	return t.Run(ctx, strings.Join(s.Commands, "; "))
}

func (*theatre) Takes(s Step) time.Duration { return s.Pauses() }

func perform(t *testing.T, c *classroom, steps []Step) (*theatre, error) {
	stage := &theatre{input: c.input, fails: c.fails, finished: c.finished}
	return stage, Player{Screen: stage, Lab: stage, Tasks: stage, Bookmark: stage, Stage: stage}.Play(t.Context(), steps)
}

const timed = "ddsctl fault inject kill cache --for 10s; sleep 9"

func TestADeclaredLessonHasOnlyTheListedSections(t *testing.T) {
	steps := declaredSteps()
	require.Equal(t, []string{"A shop", "Without the cache", "extra", "Why"}, titles(steps))
	outline := Outline(steps)
	require.Regexp(t, `(?s)Watch the store.*sleep 9.*It does all the work.*A cache.*A store`, outline)
	require.NotRegexp(t, `scenario run|lab up|Errors`, outline)
}

func TestTimedCommandsRunAsOneInTheDeclaredState(t *testing.T) {
	c, err := perform(t, &classroom{finished: map[string]bool{}, input: []string{"", "ddsctl lab scale store=2", "", "r", "q"}}, declaredSteps())
	require.ErrorIs(t, err, ErrStopped)
	require.Equal(t, []string{"run ddsctl lab scale store=2", "establish small", "run " + timed, "establish small", "run " + timed}, c.did)
	require.Regexp(t, `(?s)Enter: run it \(about 10 s\).*It does all the work.*r: run it again`, c.shown.String())
}

func TestAFailedStepIsOfferedAgainWithoutItsConclusion(t *testing.T) {
	c, err := perform(t, &classroom{finished: map[string]bool{}, fails: map[string]bool{timed: true}, input: []string{"", "", "s", "q"}}, declaredSteps())
	require.ErrorIs(t, err, ErrStopped)
	require.Contains(t, c.shown.String(), "The step failed: exit status 1")
	require.NotContains(t, c.shown.String(), "It does all the work")
	require.Contains(t, c.shown.String(), "3/4  extra")
}

func TestExercisesThatWereFinishedInAnotherOrderAreNotAskedAgain(t *testing.T) {
	c, err := perform(t, &classroom{finished: map[string]bool{"situation": true, "exercise extra": true}, input: []string{"s", ""}}, declaredSteps())
	require.NoError(t, err)
	require.NotContains(t, c.shown.String(), "3/4")
	require.Contains(t, c.shown.String(), "4/4  Why")
}

func TestWithheldCommandsAreShownAndOnlyWhatTheLearnerTypesRuns(t *testing.T) {
	steps := declaredSteps()
	steps[1].Withheld = "Use --trust."
	steps[1].Declared.Claims = []format.Claim{{Text: "errors", Expect: "errors > 0"}}
	c, err := perform(t, &classroom{finished: map[string]bool{}, input: []string{"", "echo mine", "", "", "q"}}, steps)
	require.ErrorIs(t, err, ErrStopped)
	require.Equal(t, []string{"establish small", "run echo mine", "run "}, c.did[:3], "the claims are measured without commands")
	require.NotContains(t, strings.Join(c.did, "\n"), "fault inject")
	require.Regexp(t, `(?s)fault inject kill cache.*Use --trust.*Enter: measure it.*It does all the work.*3/4  extra`, c.shown.String())
}
