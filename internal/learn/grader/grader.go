package grader

import (
	"cmp"
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Grader sets the exercises of a lesson.
type Grader struct {
	env          labenv.Env
	project      string
	measured     map[string]string // by exercise: what the lab measured after the last answer
	open         map[string]bool   // the exercises whose last attempt has had no verdict
	anticipation *anticipation     // nil unless a question is shown
	copy         *taskCopy         // of the latest task with files, or nil
	warnedOf     string            // the exercise whose next hint is known to cost points, if it does
}

// NewGrader returns a Grader for the running lab with the given name.
func NewGrader(env labenv.Env, project string) *Grader {
	return &Grader{env: env, project: project, measured: map[string]string{}, open: map[string]bool{}}
}

// Exercises opens the lab in its current state.
func (g *Grader) Exercises(ctx context.Context) (*Lab, error) {
	l, err := openExercises(ctx, g.env, g.project)
	if err == nil {
		l.inLesson = true
	}
	return l, err
}

// WaitsFor returns the title of the task that must be solved before an exercise can be graded, or "".
func (g *Grader) WaitsFor(ctx context.Context, ex format.Exercise) string {
	if len(ex.Needs) == 0 {
		return ""
	}
	l, err := g.Exercises(ctx)
	if err != nil {
		return "" // the exercise reports it
	}

	for _, id := range l.missing(l.Done, ex) {
		if task, err := l.Find(id); err == nil {
			return cmp.Or(g.WaitsFor(ctx, task), task.Title) // that task may be waiting, too
		}
	}
	return ""
}

// record opens the lab for its texts and the learner's points, also while the files of a task cannot be read.
func (g *Grader) record(ctx context.Context, ex format.Exercise) (*Lab, error) {
	l, err := g.Exercises(ctx)
	if b := g.copyOf(ex); err != nil && b != nil {
		return b.lab, nil
	}
	return l, err
}

// Prepare implements lesson.Tasks. A task with files goes on after an error, which may be in the learner's files.
func (g *Grader) Prepare(ctx context.Context, ex format.Exercise) error {
	member.AnnounceTask(g.env.Console, ex)
	err := g.Establish(ctx, ex)
	if err != nil && ex.Edit != nil && ctx.Err() == nil {
		g.env.Report(ctx, err)
		return nil
	}
	return err
}

// Establish brings the lab into the state that a task starts with, and restores its traffic.
func (g *Grader) Establish(ctx context.Context, ex format.Exercise) error {
	l, err := g.Exercises(ctx)
	if err != nil || !l.IsOurs() {
		return err
	}
	if err := establish(ctx, g.env, l, ex); err != nil {
		return err
	}
	if back := l.backToCopy(); ex.Edit != nil && back != "" && g.copyOf(ex) == nil {
		g.env.Say("%s", back)
	}
	opened, err := g.env.Connect(ctx, *l.Running)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return opened.RestoreTraffic(ctx)
}

// Grade grades an answer or a task, and shows the result. The grade is zero if a mistake, which it has shown, has
// prevented that. On a screen, Ctrl-C stops only the attempt.
func (g *Grader) Grade(ctx context.Context, ex format.Exercise, answer string) (Grade, error) {
	return g.GradeAfter(ctx, ex, answer, func() {})
}

// GradeAfter is like Grade, and calls release before it uses the lab. The simulated checks of a task come before that.
func (g *Grader) GradeAfter(ctx context.Context, ex format.Exercise, answer string, release func()) (Grade, error) {
	running, stop := context.WithCancel(ctx)
	defer stop()
	if page := g.env.Page; page != nil && NeedsLab(ex) {
		defer page.Interruptible(stop)()
	}

	var grade Grade
	var err error
	if b := g.copyOf(ex); b != nil {
		grade, err = g.attemptCopy(ctx, running, b, ex, release)
	} else {
		release()
		grade, err = g.attempt(running, ex, answer)
	}
	if err == nil || ctx.Err() != nil || running.Err() == nil {
		return grade, err
	}

	if len(grade.Checks) > 0 { // the verdict came first
		return grade, nil
	}
	g.env.Say("stopped, which costs no points: %s", howToResume(ex))
	return Grade{Ending: Stopped}, nil
}

func howToResume(ex format.Exercise) string {
	if ex.Predict != nil {
		return "enter your answer again to measure"
	}
	return "Enter checks again"
}

// attempt grades an exercise and shows the result. If it has passed, the explanation follows.
func (g *Grader) attempt(ctx context.Context, ex format.Exercise, answer string) (Grade, error) {
	measured := g.awaitAnticipation(ctx, ex, answer)
	l, err := g.Exercises(ctx)
	if err != nil {
		return Grade{}, err
	}
	if ex.Do == nil && NeedsLab(ex) && l.IsOurs() && l.keepsCopy(ex) {
		err = runCopy(ctx, g.env, l, ex) // `lab apply` ends the variant if it replaces the original lab
	}
	if b := g.copyOf(ex); b != nil {
		l.applied, l.Simulation = true, b.simulation
	}
	var grade Grade
	if err == nil {
		grade, err = attempt(ctx, g.env, l, ex, answer, measured)
	}
	if err != nil {
		if ctx.Err() != nil {
			return Grade{}, err
		}
		g.env.Report(ctx, err) // for example, the task needs a copy of the lab
		return Grade{}, nil
	}
	if b := g.copyOf(ex); b != nil && !grade.Passed() {
		g.tellComplaints(ctx, b, ex, grade.Evidence)
	}
	state, err := tellResult(g.env.Console, l, ex, grade, summarizeChecks)
	if err == nil && grade.Passed() {
		err = sayWhy(g.env.Console, ex)
	}
	if err != nil {
		return Grade{}, err
	}
	delete(g.open, ex.ID)
	if grade.Verdict == expect.Unknown && state.Passed == nil && state.Revealed == nil {
		g.open[ex.ID] = true
	} else if ex.Predict != nil && len(grade.Checks) > 0 {
		g.measured[ex.ID] = grade.Checks[0].Measured
	}
	if !grade.Passed() {
		l.sayWorth(g.env.Console, ex, grade.Result, state, "s shows the explanation")
	}
	if g.open[ex.ID] {
		g.env.Say("n goes on, and keeps this open for the next time that you start the lesson")
	}
	l.Sheet().Submit(ctx, g.env.Console, grade.Passed())
	return grade, nil
}

// Undecided reports whether the last attempt at an exercise has had no verdict, so that a lesson can leave it open.
func (g *Grader) Undecided(ex format.Exercise) bool { return g.open[ex.ID] }

// Settled implements lesson.Tasks.
func (g *Grader) Settled(ctx context.Context, ex format.Exercise) bool {
	l, err := g.record(ctx, ex)
	return err == nil && l.IsSettled(ex) // the exercise reports the error
}

// Hint implements lesson.Tasks.
func (g *Grader) Hint(ctx context.Context, ex format.Exercise) error {
	l, err := g.record(ctx, ex)
	if err != nil {
		return err
	}

	if cost := nextHintCost(ex, l.Done.Of(ex.ID)); cost > 0 && g.warnedOf != ex.ID {
		g.warnedOf = ex.ID
		g.env.Say("the next hint costs %s: enter h again to take it", plural.Count(cost, "point"))
		return nil
	}
	g.warnedOf = ex.ID // each hint ends with the cost of the next one

	err = Hint(ctx, g.env.Console, l, ex)
	if errors.Is(err, progress.ErrNoHint) {
		g.env.Say("%v; s shows the explanation", progress.ErrNoHint)
		return nil
	}
	return err
}

// Reveal implements lesson.Tasks.
func (g *Grader) Reveal(ctx context.Context, ex format.Exercise) error {
	l, err := g.record(ctx, ex)
	if err != nil {
		return err
	}
	delete(g.open, ex.ID)
	if measured := g.measured[ex.ID]; measured != "" {
		g.env.Tell("the lab measured %s", measured)
	}
	return reveal(ctx, g.env.Console, l, ex, false, func(format.Choice) string { return "the answer" })
}
