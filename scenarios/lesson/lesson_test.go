package lesson

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

const text = `# A shop

A shop has a cache.

## Predict

1. What happens without it?

## Do

Start it and look:

` + "```sh" + `
$ ddsctl lab up shop
$ curl http://127.0.0.1/
` + "```" + `

Break it:

` + "```sh" + `
$ ddsctl fault inject kill cache
` + "```" + `

That was all.

## Watch

- **Errors**

## Why

**A cache** answers.

- it is fast

**A store** does not.
`

func exercises() []format.Exercise {
	question := func(id string, needs ...string) format.Exercise {
		return format.Exercise{ID: id, Title: id, Text: id + "?", Needs: needs, Predict: &format.Predict{
			Choices: []format.Choice{{Key: "a", Text: "one"}, {Key: "b", Text: "two"}}, Answer: format.ClearAnswer("b")}}
	}
	task := format.Exercise{ID: "task", Title: "task", Text: "Do it.", Do: &format.Do{Checks: []format.Check{{Text: "done"}}}}
	extra := format.Exercise{ID: "extra", Title: "extra", Text: "More.", Do: &format.Do{Checks: []format.Check{{Text: "done"}}}}
	edit := format.Exercise{ID: "edit", Title: "edit", Text: "Change it.", Edit: &format.Edit{Files: []string{"a"}, Checks: []format.Check{{Text: "done"}}}}
	return []format.Exercise{extra, task, question("which", "task"), edit, question("solved", "edit")}
}

func titles(steps []Step) []string {
	var all []string
	for _, s := range steps {
		all = append(all, s.Title)
	}
	return all
}

func TestQuestionsComeBeforeTheirAnswers(t *testing.T) {
	steps := Steps(text, exercises())
	require.Equal(t, []string{"A shop", "Try it", "task", "which", "What to look at in the next steps", "Try it", "Try it", "Why", "Why", "extra", "edit", "solved"}, titles(steps))
	require.Equal(t, []string{"ddsctl lab up shop", "curl http://127.0.0.1/"}, steps[1].Commands)
	require.Equal(t, "That was all.", steps[6].Text)
	require.Equal(t, "**A cache** answers.\n\n- it is fast", steps[7].Text)
}

func TestALabWithoutQuestionsAsksThoseOfItsGuide(t *testing.T) {
	steps := Steps(text, nil)
	require.Equal(t, "What do you expect?", steps[1].Title)
	require.Contains(t, steps[1].Text, "What happens without it?")
}

// classroom is everything that a lesson talks to. It enters the given lines.
type classroom struct {
	input    []string
	shown    strings.Builder
	did      []string
	finished map[string]bool
	fails    map[string]bool // commands that fail once
	solved   bool            // tasks are solved
}

func (c *classroom) Show(markdown string) error {
	c.shown.WriteString(markdown)
	return nil
}

func (c *classroom) Ask(context.Context, string) (string, error) {
	if len(c.input) == 0 {
		return "", io.EOF
	}
	line := c.input[0]
	c.input = c.input[1:]
	return line + "\n", nil
}

func (c *classroom) do(what string) error {
	c.did = append(c.did, what)
	return nil
}

func (c *classroom) Start(context.Context) error { return nil }
func (c *classroom) Look(context.Context) error  { return c.do("look") }
func (c *classroom) Run(_ context.Context, command string) error {
	_ = c.do("run " + command)
	if c.fails[command] {
		delete(c.fails, command)
		return errors.New("exit status 1")
	}
	return nil
}
func (c *classroom) Prepare(_ context.Context, ex format.Exercise) error {
	return c.do("prepare " + ex.ID)
}
func (c *classroom) Attempt(_ context.Context, ex format.Exercise, answer string) (bool, error) {
	_ = c.do(strings.TrimSpace("attempt " + ex.ID + " " + answer))
	if ex.Predict != nil {
		return ex.Predict.Answer.Is(ex.ID, answer), nil
	}
	return c.solved, nil
}
func (c *classroom) Hint(_ context.Context, ex format.Exercise) error { return c.do("hint " + ex.ID) }
func (c *classroom) Reveal(_ context.Context, ex format.Exercise) error {
	return c.do("reveal " + ex.ID)
}

// A plain classroom has no tools, keeps no copy, does nothing in advance, and always reaches a verdict.
func (*classroom) HasTool(string) bool                                    { return false }
func (*classroom) Copy(context.Context, format.Exercise) *Copy            { return nil }
func (*classroom) RestoreFile(context.Context, format.Exercise, string)   {}
func (*classroom) Solution(context.Context, format.Exercise) string       { return "" }
func (*classroom) WaitsFor(context.Context, format.Exercise) string       { return "" }
func (*classroom) Anticipate(context.Context, format.Exercise) func()     { return func() {} }
func (*classroom) Settled(context.Context, format.Exercise) bool          { return false }
func (*classroom) PassOver(Step) error                                    { return nil }
func (*classroom) Undecided(format.Exercise) bool                         { return false }
func (*classroom) Recall(context.Context, format.Exercise) (string, bool) { return "", false }

func (c *classroom) Apply(context.Context, format.Exercise) error { return c.do("apply") }

func (c *classroom) Choose(_ context.Context, _ format.Exercise, answer string) (bool, error) {
	return true, c.do("choose " + answer)
}

func (c *classroom) Explain(_ context.Context, ex format.Exercise) error {
	return c.do("explain " + ex.ID)
}

func (c *classroom) Finished(step Step) bool { return c.finished[step.ID] }
func (c *classroom) Finish(step Step) error {
	c.finished[step.ID] = true
	return nil
}

func play(c *classroom) error {
	if c.finished == nil {
		c.finished = map[string]bool{}
	}
	return Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(context.Background(), Steps(text, exercises()))
}

func TestAnsweringAndPressingEnterIsEnough(t *testing.T) {
	c := &classroom{solved: true, input: []string{
		"", "", "", "", // the situation, two commands, continue
		"", "", // the task is checked
		"one", "two", "", // a wrong answer and the right one
		"", "", "", "", "", "", // what to look at, a command, two texts, two paragraphs
		"", "", "", "", "two", "", // the other exercises
	}}
	require.NoError(t, play(c))
	require.Empty(t, c.input)
	require.Equal(t, []string{"run ddsctl lab up shop", "run curl http://127.0.0.1/", "look", "prepare task", "attempt task", "attempt which a", "attempt which b",
		"run ddsctl fault inject kill cache", "look", "prepare extra", "attempt extra", "prepare edit", "attempt edit", "attempt solved b"}, c.did)
	require.NoError(t, play(c), "a finished lesson ends at once")
}

func TestALessonContinuesWhereItStopped(t *testing.T) {
	c := &classroom{input: []string{"", "", "q"}}
	require.ErrorIs(t, play(c), ErrStopped)
	require.Equal(t, []string{"run ddsctl lab up shop"}, c.did)
	c.input = []string{"back", "", "q"}
	require.ErrorIs(t, play(c), ErrStopped)
	require.Contains(t, c.shown.String(), "You continue with step 2 of 12")
	require.Equal(t, 2, strings.Count(c.shown.String(), "A shop has a cache."), "going back shows the step again")
	require.ErrorIs(t, play(c), io.EOF)
}

func TestStoppingOnTheLastPageOfTextFinishesALesson(t *testing.T) {
	situation, why := Step{ID: "situation"}, Step{ID: "why"}
	for name, story := range map[string]struct {
		last     Step
		input    []string
		finished bool
	}{
		"q on the last page":         {why, []string{"", "q"}, true},
		"the input ends there":       {why, []string{""}, true},
		"q on the page before it":    {why, []string{"q"}, false},
		"the last page has a task":   {asking(exercises()[0]), []string{"", "q"}, false},
		"the last page has commands": {Step{ID: "do", Commands: []string{"date"}}, []string{"", "q"}, false},
	} {
		c := &classroom{finished: map[string]bool{}, input: story.input}
		player := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}
		require.Error(t, player.Play(t.Context(), []Step{situation, story.last}), name)
		require.Equal(t, story.finished, c.Finished(situation) && c.Finished(story.last), name)
	}
}

func TestStoppingAtAnExplanationDoesNotRepeatItsQuestion(t *testing.T) {
	question := asking(exercises()[2])
	for answer, finished := range map[string]bool{"two": true, "skip": true, "one": false} {
		c := &classroom{finished: map[string]bool{}, input: []string{answer, "q"}}
		player := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}
		require.ErrorIs(t, player.Play(t.Context(), []Step{question, {ID: "why"}}), ErrStopped)
		require.Equal(t, finished, c.Finished(question), answer)
	}
}

func TestCommandsCanBeTypedEverywhere(t *testing.T) {
	c := &classroom{solved: true, fails: map[string]bool{"ddsctl lab up shop": true}, input: []string{
		"", "", "", "$ curl http://127.0.0.1/", "date", "", // the first command fails once; the second one is typed
		"redis-cli ping", "h", "", "", // at the task
		"ddsctl fault list", "$ls", "c", "l", "?", "s", "", "q", // at the question
	}}
	require.ErrorIs(t, play(c), ErrStopped)
	require.Equal(t, []string{"run ddsctl lab up shop", "run ddsctl lab up shop", "run curl http://127.0.0.1/", "look", "run date",
		"prepare task", "run redis-cli ping", "hint task", "attempt task", "run ddsctl fault list", "run ls", "look", "reveal which"}, c.did)
	require.Contains(t, c.shown.String(), "The command failed: exit status 1")
	require.Contains(t, c.shown.String(), "Answer with y or z.", "c is neither an answer nor a command")
}

func TestAnAmbiguousAnswerIsNoAttempt(t *testing.T) {
	ex := format.Exercise{ID: "median", Predict: &format.Predict{Number: &format.Number{Unit: "ms"}}}
	c := &classroom{finished: map[string]bool{}, input: []string{"2,000", "q"}}
	err := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), []Step{{ID: "median", Exercise: &ex}})
	require.ErrorIs(t, err, ErrStopped)
	require.Regexp(t, "Do you mean `2[^`]*` or `2[^`]*`", c.shown.String())
	require.Empty(t, c.did)
}

func TestOnlyTheQuestionsOfAGuideAreShownDuringABuild(t *testing.T) {
	guide := strings.Replace(text, "1. What happens without it?", "Write them down.\n\n1. What\n   happens?\n2. Why?",
		1)
	require.Equal(t, "1. What\n   happens?\n2. Why?", Predictions(guide))
}

func TestAKeyShowsTheBookAndFurtherReading(t *testing.T) {
	const more = "\n## In the book\n\nkind: Service\n\n## Further reading\n\nA paper.\n"
	steps := Of(text+more, &format.Lab{Lesson: []format.LessonStep{{Show: "Nothing"}}})
	shown := func(input ...string) string {
		c := &classroom{input: input, finished: map[string]bool{}}
		require.NoError(t, Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), steps[len(steps)-1:]))
		return c.shown.String()
	}
	require.NotRegexp(t, `Service|paper`, shown(""))
	require.Regexp(t, `(?s)A store.*Service.*paper`, shown("m", ""))
	require.Contains(t, Outline(steps), "A paper.")
}

func TestTheCodeFollowsTheRightAnswer(t *testing.T) {
	lab := &format.Lab{Exercises: exercises(), Lesson: []format.LessonStep{{Exercise: "which", Code: "A lookup"}}}
	steps := Of(text+"\n## The code\n\n### A lookup\n\ncache.Get(key)\n", lab)
	for answer, times := range map[string]int{"one": 0, "two": 1} {
		c := &classroom{input: []string{"", answer, "", "q"}, finished: map[string]bool{}}
		require.ErrorIs(t, Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), steps), ErrStopped)
		require.Equal(t, times, strings.Count(c.shown.String(), "cache.Get(key)"), answer)
	}
}
