package lesson

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// workshop is a classroom with a copy of the lab. The line SAVE simulates a save in another window.
type workshop struct {
	classroom
	bareStage
	saved chan struct{}
}

func (w *workshop) Copy(context.Context, format.Exercise) *Copy {
	return &Copy{Dir: "./mine", Saved: w.saved}
}

func (w *workshop) Establish(context.Context, format.LessonStep) error { return w.do("establish") }

func (w *workshop) Restore(context.Context, format.LessonStep) func() {
	_ = w.do("restore")
	return func() {}
}

func (w *workshop) Perform(context.Context, Step) error { return w.do("perform") }

func (w *workshop) Takes(Step) time.Duration { return 0 }

func (w *workshop) Ask(ctx context.Context, prompt string) (string, error) {
	line, err := w.classroom.Ask(ctx, prompt)
	if line != "SAVE\n" {
		return line, err
	}
	w.saved <- struct{}{}
	<-ctx.Done()
	return "", ctx.Err()
}

func inWorkshop(t *testing.T, input string, steps ...Step) (did, shown string) {
	w := &workshop{
		finished: map[string]bool{}, input: strings.Split(input, ","),
		saved: make(chan struct{}, 1),
	}
	err := Player{Screen: w, Lab: w, Tasks: w, Bookmark: w, Stage: w}.Play(t.Context(), append(steps, Step{ID: "end"}))
	require.ErrorIs(t, err, ErrStopped)
	return strings.Join(w.did, ","), w.shown.String()
}

func TestEachSaveIsChecked(t *testing.T) {
	ex := format.Exercise{ID: "t", Edit: &format.Edit{Files: []string{"a.conf"}, Checks: []format.Check{{}}}}
	did, shown := inWorkshop(t, "SAVE,h,SAVE,,ls,q", asking(ex))
	require.Equal(t, "prepare t,attempt t,hint t,attempt t,attempt t,run ls", did)
	require.Regexp(t, "\\A\\s*#.*\\n\\s*\\*\\*Edit\\*\\* `mine.a.conf`.*Each save is applied and checked", shown)

	ex.Edit.Checks[0].Throughout = &format.Throughout{}
	did, _ = inWorkshop(t, "SAVE,SAVE,,q", asking(ex))
	require.Equal(t, "prepare t,apply,apply,attempt t", did, "a check halfway would undo the learner's work")
}

func TestTheLabShowsTheResultOfAChoiceBeforeItsVerdict(t *testing.T) {
	question := asking(exercises()[2])
	show := Step{ID: "show", Commands: []string{"look"}, Declared: &format.LessonStep{Show: "It"}}
	did, _ := inWorkshop(t, "two,q", question, show)
	require.Equal(t, "attempt which b", did, "a question that names no step is graded at once")

	question.answeredBy = show.ID
	for input, want := range map[string]string{
		"one,,r,,q": "choose a,restore,establish,perform,explain which,establish,perform",
		"two,s,q":   "choose b,restore,explain which",
	} {
		did, _ := inWorkshop(t, input, question, show)
		require.Equal(t, want, did, input)
	}
}

func TestATaskInALessonDoesNotAskForWhatTheLessonDoes(t *testing.T) {
	const initLab, apply = "`ddsctl lab init shop ./my-shop`", "`ddsctl lab apply ./my-shop`"
	for text, want := range map[string]string{
		"1. Make a copy of the lab: " + initLab + "\n2. Edit `my-shop/a`.\n3. Apply the change: " + apply: "" +
			"Edit `/work/a`.",
		"Make a copy of the\nlab (" + initLab + "), change `a`, and apply it\n(" + apply + "). Then look.": "" +
			"Open your copy of the lab, change `a`, and save it. Then look.",
		"Make a copy of the lab (" + initLab + ").\nChange `a`. Apply the change (" + apply + "). Look.": "" +
			"Change `a`. Look.",
		"Look. Make a copy of the lab (" + initLab + "), and change `a`. Then apply it (" + apply + ").": "" +
			"Look. Change `a`.",
		"Run `ddsctl lab down`, and start your copy (`ddsctl lab up ./b`).": "" +
			"Run `ddsctl lab down`, and start your copy (`ddsctl lab up ./b`).",
	} {
		require.Equal(t, want, (&Copy{Dir: "/work"}).Adapt(text))
	}
	eachLesson(t, func(t *testing.T, lab *labs.Lab, steps []Step) {
		for _, s := range steps {
			if s.Exercise != nil && s.Exercise.Edit != nil {
				text := (&Copy{Dir: "./my-" + lab.Slug}).Adapt(s.Text)
				t.Log(text)
				require.NotRegexp(t, `ddsctl\s+lab\s+init`, text, "use a wording that makeCopy matches")
			}
		}
	})
}

func TestATaskCanBeImprovedAfterItHasPassed(t *testing.T) {
	ex := format.Exercise{ID: "t", Edit: &format.Edit{Files: []string{"a.conf"}, Checks: []format.Check{{}}}}
	w := &workshop{
		finished: map[string]bool{}, solved: true,
		saved: make(chan struct{}, 1),
	}
	w.input = []string{"SAVE", "SAVE", "r", "h", ""}

	require.NoError(t, Player{Screen: w, Lab: w, Tasks: w, Bookmark: w}.Play(t.Context(), []Step{asking(ex)}))
	require.Equal(t, []string{"prepare t", "attempt t", "attempt t", "attempt t", "hint t"}, w.did)
}

func TestASingleLetterIsNeverRunAsAProgram(t *testing.T) {
	task := asking(format.Exercise{ID: "t", Edit: &format.Edit{Files: []string{"a"}, Checks: []format.Check{{}}}})
	show := Step{ID: "show", Commands: []string{"look"}, Declared: &format.LessonStep{Show: "It"}}
	for name, c := range map[string]struct {
		step   Step
		before string
	}{
		"a text":           {Step{ID: "text"}, ""},
		"a command":        {Step{ID: "command", Commands: []string{"look"}}, ""},
		"before a step":    {show, ""},
		"after a step":     {show, ","},
		"a task":           {task, ""},
		"after a task":     {task, "s,"},
		"after a question": {asking(exercises()[2]), "two,"},
	} {
		for _, letter := range "acdefghijkmnoprtuvwxyzEé" {
			did, _ := inWorkshop(t, c.before+string(letter)+",q", c.step)
			require.NotContains(t, strings.Split(did, ","), "run "+string(letter), name)
		}
	}

	did, shown := inWorkshop(t, "e,x,$ w,q", task)
	require.Regexp(t, "(?s)open its files in any editor.*`x` is not a key here", shown)
	require.Equal(t, "prepare t,run w", did, "$ makes it a command")
}
