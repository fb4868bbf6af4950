package study

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// tutor sets the exercises of a lesson.
type tutor struct {
	env      environment
	project  string
	measured map[string]string // by exercise: what the lab measured after the last answer
	open     map[string]bool   // the exercises whose last attempt has had no verdict
	early    *anticipation     // nil unless a question is shown
	bench    *bench            // of the latest task with files, or nil
	tools    shell.LabTools    // that its prompt runs
}

func newTutor(env environment, project string) *tutor {
	return &tutor{env: env, project: project, measured: map[string]string{}, open: map[string]bool{}}
}

// exercises opens the lab in its current state.
func (t *tutor) exercises(ctx context.Context) (*Lab, error) {
	l, err := openExercises(ctx, t.env, t.project)
	if err == nil {
		l.inLesson = true
	}
	return l, err
}

// WaitsFor returns the title of the task that must be solved before an exercise can be graded, or "".
func (t *tutor) WaitsFor(ctx context.Context, ex format.Exercise) string {
	if len(ex.Needs) == 0 {
		return ""
	}
	l, err := t.exercises(ctx)
	if err != nil {
		return "" // the exercise reports it
	}

	for _, id := range l.missing(l.Done, ex) {
		if task, err := l.Find(id); err == nil {
			return cmp.Or(t.WaitsFor(ctx, task), task.Title) // that task may be waiting, too
		}
	}
	return ""
}

// record opens the lab for its texts and the learner's points, also while the files of a task cannot be read.
func (t *tutor) record(ctx context.Context, ex format.Exercise) (*Lab, error) {
	l, err := t.exercises(ctx)
	if b := t.benchOf(ex); err != nil && b != nil {
		return b.lab, nil
	}
	return l, err
}

var _ lesson.Anticipator = (*tutor)(nil)

// Prepare implements lesson.Tasks. A task with files goes on after an error, which may be in the learner's files.
func (t *tutor) Prepare(ctx context.Context, ex format.Exercise) error {
	member.AnnounceTask(t.env.Console, ex)
	err := t.prepare(ctx, ex)
	if err != nil && ex.Edit != nil && ctx.Err() == nil {
		t.env.Report(ctx, err)
		return nil
	}
	return err
}

func (t *tutor) prepare(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil || !l.isOurs() {
		return err
	}
	if err := establish(ctx, t.env, l, ex); err != nil {
		return err
	}
	if back := l.backToCopy(); ex.Edit != nil && back != "" && t.benchOf(ex) == nil {
		t.env.Say("%s", back)
	}
	opened, err := t.env.connect(ctx, *l.running)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return opened.RestoreTraffic(ctx)
}

// Grade grades an answer or a task, and shows the result. The grade is zero if a mistake, which it has shown, has
// prevented that.
func (t *tutor) Grade(ctx context.Context, ex format.Exercise, answer string) (Grade, error) {
	if b := t.benchOf(ex); b != nil {
		return t.attemptCopy(ctx, b, ex)
	}
	return t.attempt(ctx, ex, answer)
}

// attempt grades an exercise and shows the result. If it has passed, the explanation follows.
func (t *tutor) attempt(ctx context.Context, ex format.Exercise, answer string) (Grade, error) {
	measured := t.anticipated(ctx, ex, answer)
	l, err := t.exercises(ctx)
	if err != nil {
		return Grade{}, err
	}
	if ex.Do == nil && needsLab(ex) && l.isOurs() && l.keepsCopy(ex) {
		err = runCopy(ctx, t.env, l, ex) // `lab apply` ends the variant if it replaces the original lab
	}
	l.applied = t.benchOf(ex) != nil
	var grade Grade
	if err == nil {
		grade, err = attempt(ctx, t.env, l, ex, answer, measured)
	}
	if err != nil {
		if ctx.Err() != nil {
			return Grade{}, err
		}
		t.env.Report(ctx, err) // for example, the task needs a copy of the lab
		return Grade{}, nil
	}
	if b := t.benchOf(ex); b != nil && !grade.Passed() {
		t.tellComplaints(ctx, b, ex, grade.Evidence)
	}
	state, err := tellResult(t.env.Console, l, ex, grade, summarizeChecks)
	if err == nil && grade.Passed() {
		err = sayWhy(t.env.Console, ex)
	}
	if err != nil {
		return Grade{}, err
	}
	delete(t.open, ex.ID)
	if grade.Verdict == expect.Unknown && state.Passed == nil && state.Revealed == nil {
		t.open[ex.ID] = true
	} else if ex.Predict != nil && len(grade.Checks) > 0 {
		t.measured[ex.ID] = grade.Checks[0].Measured
	}
	if !grade.Passed() {
		l.sayWorth(t.env.Console, ex, grade.Result, state, "s shows the explanation")
	}
	if t.open[ex.ID] {
		t.env.Say("n goes on, and keeps this open for the next time that you start the lesson")
	}
	l.Sheet().Submit(ctx, t.env.Console, grade.Passed())
	return grade, nil
}

// Undecided reports whether the last attempt at an exercise has had no verdict, so that a lesson can leave it open.
func (t *tutor) Undecided(ex format.Exercise) bool { return t.open[ex.ID] }

// Hint implements lesson.Tasks.
func (t *tutor) Hint(ctx context.Context, ex format.Exercise) error {
	l, err := t.record(ctx, ex)
	if err != nil {
		return err
	}
	err = Hint(ctx, t.env.Console, l, ex)
	if errors.Is(err, progress.ErrNoHint) {
		t.env.Say("%v; s shows the explanation", progress.ErrNoHint)
		return nil
	}
	return err
}

// Reveal implements lesson.Tasks.
func (t *tutor) Reveal(ctx context.Context, ex format.Exercise) error {
	l, err := t.record(ctx, ex)
	if err != nil {
		return err
	}
	delete(t.open, ex.ID)
	if measured := t.measured[ex.ID]; measured != "" {
		t.env.Tell("the lab measured %s", measured)
	}
	return reveal(ctx, t.env.Console, l, ex, false, func(format.Choice) string { return "the answer" })
}
