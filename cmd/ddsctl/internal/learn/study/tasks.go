package study

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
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
	graded   recording.Attempt // the latest one; zero if it could not be graded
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

// Attempt implements lesson.Tasks.
func (t *tutor) Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	if b := t.benchOf(ex); b != nil {
		return t.attemptCopy(ctx, b, ex)
	}
	return t.attempt(ctx, ex, answer)
}

// attempt grades an exercise and shows the result. If it has passed, the explanation follows.
func (t *tutor) attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	measured := t.anticipated(ctx, ex, answer)
	l, err := t.exercises(ctx)
	if err != nil {
		return false, err
	}
	if ex.Do == nil && needsLab(ex) && l.isOurs() && l.keepsCopy(ex) {
		err = runCopy(ctx, t.env, l, ex) // `lab apply` ends the variant if it replaces the original lab
	}
	l.applied = t.benchOf(ex) != nil
	var result exercise.Result
	if err == nil {
		result, err = attempt(ctx, t.env, l, ex, answer, measured)
	}
	t.graded = l.graded
	if err != nil {
		if ctx.Err() != nil {
			return false, err
		}
		t.env.Report(ctx, err) // for example, the task needs a copy of the lab
		return false, nil
	}
	if b := t.benchOf(ex); b != nil && !result.Passed() {
		t.tellComplaints(ctx, b, ex)
	}
	state, err := tellResult(t.env.Console, l, ex, result, summarizeChecks)
	if err == nil && result.Passed() {
		err = sayWhy(t.env.Console, ex)
	}
	if err != nil {
		return false, err
	}
	delete(t.open, ex.ID)
	if result.Verdict == expect.Unknown && state.Passed == nil && state.Revealed == nil {
		t.open[ex.ID] = true
	} else if ex.Predict != nil && len(result.Checks) > 0 {
		t.measured[ex.ID] = result.Checks[0].Measured
	}
	if !result.Passed() {
		l.sayWorth(t.env.Console, ex, result, state, "s shows the explanation")
	}
	if t.open[ex.ID] {
		t.env.Say("n goes on, and keeps this open for the next time that you start the lesson")
	}
	l.Sheet().Submit(ctx, t.env.Console, result.Passed())
	return result.Passed(), nil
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
