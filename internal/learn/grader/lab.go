// Package grader applies the rules of exercises to a lab: preparation, attempts, grades and hints. A Grader does so
// within a lesson, where it also applies the learner's saved files.
package grader

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Lab is a lab with its exercises and the learner's progress.
type Lab struct {
	*labs.Lab
	Running *workspace.Lab // nil if it is not running
	Done    progress.Lab
	unseen  []string // questions that the learner's class has just changed
	applied bool     // the lesson has just run the simulated checks, and has applied the copy if they allow it

	// Simulation is what the simulated checks of the next attempt have found, or nil if they are to run in the nodes.
	Simulation *exercise.Simulation

	// IsUnchanged is set if a task is checked again by itself, with the same files. A failure is then no new attempt.
	IsUnchanged bool

	inLesson bool // the lesson decides the order of the exercises

	notRunning error // why not, if the engine knows the lab
}

// Sheet returns the learner's record in the lab.
func (l *Lab) Sheet() score.Sheet { return score.For(l.Slug, l.ClassVersion()) }

// IsOurs reports whether the lab is running, and ddsctl may change its containers.
func (l *Lab) IsOurs() bool { return l.Running != nil && !l.Running.Attached() }

// Open opens the named lab or, without a name, the running one. The lab must have exercises.
func Open(ctx context.Context, ws *workspace.Workspace, name string) (*Lab, error) {
	return openExercises(ctx, labenv.Of(ws), name)
}

func openExercises(ctx context.Context, env labenv.Env, name string) (*Lab, error) {
	l, err := OpenLab(ctx, env, name)
	if err == nil && (l.Format == nil || len(l.Format.Exercises) == 0) {
		return nil, fmt.Errorf("%s has no exercises", l.Slug)
	}
	return l, err
}

// OpenLab returns the lab with that name, which need not be running.
func OpenLab(ctx context.Context, env labenv.Env, name string) (*Lab, error) {
	found := &Lab{}
	all, runErr := env.Labs(ctx)
	l, pickErr := workspace.Pick(all, name)
	found.notRunning = l.RequireRunning()
	pickErr = cmp.Or(pickErr, l.RequireExisting())
	switch {
	case runErr == nil && pickErr == nil:
		definition, ok := env.Definition(ctx, l)
		if !ok {
			return nil, fmt.Errorf("cannot read the files of %s any more: they were moved or changed since it started",
				l.Name)
		}
		found.Lab = definition
		if l.Condition == workspace.Running {
			found.Running = &l
		}
		sayIfOutdated(env, l, definition)
	case name == "" && runErr != nil:
		return nil, runErr
	case name == "":
		return nil, hint.Wrap(pickErr, "choose the lab with --lab, for example --lab sharded-redis")
	default:
		definition, err := workspace.Read(ctx, name)
		if err != nil {
			return nil, cmp.Or(found.notRunning, err)
		}
		found.Lab = definition
	}
	var err error
	if found.Lab, err = Personal(ctx, found.Lab); err != nil {
		return nil, err
	}
	found.Done, err = found.Sheet().Load()
	return found, err
}

// sayIfOutdated tells a student whose running lab is not the version that the class offers now.
func sayIfOutdated(env labenv.Env, running workspace.Lab, lab *labs.Lab) {
	current := handout.Resolve(lab.Slug)
	counts := "This one still earns points."
	if lab.ClassVersion() == "" {
		counts = "This one earns no points."
	}
	switch {
	case current == lab.Slug || current == running.Source || current == lab.Original() || running.Attached():
	case lab.IsOriginal():
		env.Say("%s was started before your class changed it: `ddsctl lab up %s` starts the current version. %s",
			running.Name, lab.Slug, counts)
	default:
		env.Say("%s is not a copy of the current version of your class's lab: `ddsctl lab init %s DIR` makes one. %s",
			lab.Source, lab.Slug, counts)
	}
}

// Find returns the exercise with the given ID.
func (l *Lab) Find(id string) (format.Exercise, error) {
	var ids []string
	for _, e := range l.Format.Exercises {
		if e.ID == id {
			return e, nil
		}
		ids = append(ids, e.ID)
	}
	err := fmt.Errorf("%s has no exercise %q", l.Slug, id)
	if near := spelling.Nearest(id, ids); near != "" {
		return format.Exercise{}, hint.Wrap(err, "did you mean %s? Available: %s", near, strings.Join(ids, ", "))
	}
	return format.Exercise{}, hint.Wrap(err, "available: %s", strings.Join(ids, ", "))
}

// OpenExercise opens a lab as Open does, and returns one of its exercises.
func OpenExercise(ctx context.Context, ws *workspace.Workspace, name, id string) (*Lab, format.Exercise, error) {
	l, err := Open(ctx, ws, name)
	if err != nil {
		return nil, format.Exercise{}, err
	}
	ex, err := l.Find(id)
	if err != nil {
		return l, ex, err
	}
	changed, err := FetchSeeds(ctx, ws.Console, l.Lab)
	if err != nil || len(changed) == 0 {
		return l, ex, err
	}
	if l, err = Open(ctx, ws, name); err != nil {
		return nil, ex, err
	}
	l.unseen = changed
	ex, err = l.Find(id)
	return l, ex, err
}

// Folder returns the learner's copy of the lab, which edit tasks are about, or nil for an original.
func (l *Lab) Folder() fs.FS {
	if !labcopy.Is(l.Lab) {
		return nil
	}
	return os.DirFS(l.Source)
}

// missing returns the prerequisites of an exercise that are not passed yet. A corrected answer key can unlock an
// exercise, but never locks it again. A prediction that waits for its verdict locks nothing. A lesson lets the learner
// leave exercises for later, so there, only an exercise that runs on the files of an unsolved task is locked. That also
// applies to an exercise that the learner has tried in a lesson, and one that they have passed is never locked.
func (l *Lab) missing(done progress.Lab, ex format.Exercise) []string {
	state := done.Of(ex.ID)
	if len(done.Missing(ex)) == 0 || state.Passed != nil {
		return nil
	}

	isReached := l.inLesson || len(state.Attempts) > 0
	return slices.DeleteFunc(l.Sheet().Corrected(done).Missing(ex), func(id string) bool {
		needed, err := l.Find(id)
		runsOnSolution := needed.Edit != nil && NeedsLab(ex)
		return err == nil && (l.openPrediction(needed) != "" || (isReached && !runsOnSolution))
	})
}

// requireUnlocked returns an error if the exercise has prerequisites that are not passed yet.
func (l *Lab) requireUnlocked(ex format.Exercise) error {
	if missing := l.missing(l.Done, ex); len(missing) > 0 {
		return hint.Wrap(fmt.Errorf("%s is locked until you pass %s", ex.ID, strings.Join(missing, ", ")),
			"start with `ddsctl exercise show %s`", missing[0])
	}
	return nil
}

// Next returns the first exercise that is open and not passed yet.
func (l *Lab) Next(done progress.Lab) (format.Exercise, bool) {
	corrected := l.Sheet().Corrected(done)
	for _, ex := range l.Format.Exercises {
		if state := corrected.Of(ex.ID); state.Passed == nil && state.Revealed == nil && len(l.missing(done, ex)) == 0 {
			return ex, true
		}
	}
	return format.Exercise{}, false
}

// Tasks returns the exercises to check.
func (l *Lab) Tasks(args []string) ([]format.Exercise, error) {
	if len(args) == 1 {
		ex, err := l.Find(args[0])
		if err != nil {
			return nil, err
		}
		if ex.Predict != nil {
			return nil, exit.Usagef("%s is a question, not a task: answer it with `ddsctl exercise answer %s ANSWER`",
				ex.ID, ex.ID)
		}
		return []format.Exercise{ex}, nil
	}
	tasks := slices.DeleteFunc(slices.Clone(l.Format.Exercises), func(e format.Exercise) bool {
		return e.Predict != nil || len(l.missing(l.Done, e)) > 0 || (e.Edit != nil && l.Folder() == nil)
	})
	if len(tasks) == 0 {
		return nil, fmt.Errorf("%s has no task to check now: `ddsctl exercise list` shows the state of each exercise",
			l.Slug)
	}
	return tasks, nil
}
