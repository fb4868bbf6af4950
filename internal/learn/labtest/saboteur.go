package labtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/saboteur"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

const saboteurFails = "a saboteur fails: "

// sabotage is a saboteur of a task, with the state that it starts from.
type sabotage struct {
	saboteur.Saboteur
	solution labs.ModelSolution // is carried out before it; empty if it replaces the solution
}

func editsIn(solution labs.ModelSolution) (all []labs.Replacement) {
	for _, round := range solution.Rounds() {
		all = append(all, round.Edits...)
	}
	return all
}

// textAfter returns a file of the lab after those of the edits that are about it.
func (t *tester) textAfter(file string, edits []labs.Replacement) (string, error) {
	content, err := t.lab.File(file)
	text := string(content)
	for _, e := range edits {
		if e.File == file && err == nil {
			text, err = e.Apply(text)
		}
	}
	return text, err
}

// editsBefore returns those of the solutions that a task builds on.
func (t *tester) editsBefore(ex format.Exercise) (earlier []labs.Replacement) {
	for _, other := range t.lab.Format.Exercises {
		if other.ID == ex.ID || !(&grader.Lab{Lab: t.lab}).AboutCopy(ex) {
			break
		}
		earlier = append(earlier, editsIn(t.solutions[other.ID])...)
	}
	return earlier
}

// sabotages derives the saboteurs of a task. The check of a task with files restores the traffic, so only the others
// are tried without users.
func (t *tester) sabotages(ex format.Exercise) (all []sabotage, err error) {
	earlier := t.editsBefore(ex)
	if ex.Edit == nil {
		if slices.ContainsFunc(t.lab.Workloads(), func(w workload.Spec) bool { return !w.Manual }) {
			all = append(all, sabotage{Saboteur: saboteur.Silence})
		}
		return all, nil
	}
	solution, services := t.solutions[ex.ID], slices.Collect(maps.Keys(t.lab.Project.AllServices()))
	for i, file := range ex.Edit.Files {
		wrong, wrongErr := t.textAfter(file, earlier)
		right, rightErr := t.textAfter(file, slices.Concat(earlier, editsIn(solution)))
		if err := cmp.Or(wrongErr, rightErr); err != nil {
			return nil, err
		}
		if i > 0 && !saboteur.IsProgram(file) { // one configuration stands for all, because each takes a new lab
			continue
		}
		misdirecting := saboteur.Misdirecting(file, wrong, right, services)
		for _, s := range append(saboteur.Breaking(file, right), misdirecting...) {
			all = append(all, sabotage{s, solution})
		}
		for _, s := range saboteur.Swallowing(file, wrong, right) {
			all = append(all, sabotage{Saboteur: s})
		}
	}
	return all, nil
}

// saboteurs tries those of all selected tasks. Each gets a new lab, so that none fails for the damage of another one.
func (t *tester) saboteurs(ctx context.Context) error {
	for _, ex := range t.sabotaged {
		all, err := t.sabotages(ex)
		if err != nil {
			t.add(Finding{Step: ex.ID, Kind: kindSaboteur, Text: "it has saboteurs", Verdict: expect.Unknown,
				Detail: describe(err)})
		}
		control := sync.OnceValues(func() (string, error) { return t.whyUnsolved(ctx, ex) })
		for _, s := range all {
			f := Finding{Step: ex.ID, Kind: kindSaboteur, Text: saboteurFails + s.About, Verdict: expect.Unknown}
			if f.Detail, err = control(); f.Detail == "" && err == nil {
				err = t.inNewLab(ctx, ex, func() (err error) {
					f.Verdict, f.Detail, err = t.trySaboteur(ctx, ex, s)
					return err
				})
			}
			if ctx.Err() != nil || exit.Code(err) == exit.Unreachable {
				return cmp.Or(ctx.Err(), err)
			}
			if err != nil {
				f.Verdict, f.Detail = expect.Unknown, "it cannot be tried: "+describe(err)
			}
			t.add(f)
		}
	}
	return nil
}

// whyUnsolved returns "" if the right solution of a task passes. A check that rejects everything would also reject each
// saboteur. If the lesson has not tried the solution, a new lab does.
func (t *tester) whyUnsolved(ctx context.Context, ex format.Exercise) (why string, err error) {
	const notPassed = "not tested, because the right solution has not passed"
	solution := t.solutions[ex.ID]
	if why := t.whyNot(ctx, ex.ID, solution); why != "" {
		return why, nil
	}
	switch unsolved, tried := t.unsolved[ex.ID]; {
	case unsolved:
		return notPassed, nil
	case tried:
		return "", nil
	}
	err = t.inNewLab(ctx, ex, func() error {
		r, err := t.try(ctx, ex, solution, backup{})
		if !r.Passed() {
			why = notPassed + ":\n" + failures(r)
		}
		return err
	})
	return why, err
}

// inNewLab starts a new copy of the lab with the solutions that a task builds on, calls try, and removes both.
func (t *tester) inNewLab(ctx context.Context, ex format.Exercise, try func() error) (err error) {
	spoilt, err := os.MkdirTemp(t.sandbox.Path(), "spoilt-")
	if err != nil {
		return err
	}
	defer func() {
		err = errors.Join(err, t.removeLabs(ctx))
		_ = os.RemoveAll(spoilt) // the files of other users go with the sandbox
	}()

	t.current = filepath.Join(spoilt, filepath.Base(t.lab.Source))
	if err := sandbox.CopyFolder(ctx, t.lab.Source, t.current); err != nil {
		return err
	}
	for _, edit := range t.editsBefore(ex) {
		if err := (backup{}).replace(t.current, edit); err != nil {
			return err
		}
	}
	up, err := t.quiet.Ensure(ctx, t.request(t.current, ex.Variant))
	t.started = append(t.started, up)
	if err != nil {
		return err
	}
	return try()
}

// trySaboteur lets a saboteur loose on the running copy, and grades the task.
func (t *tester) trySaboteur(ctx context.Context, ex format.Exercise, s sabotage) (expect.Verdict, string, error) {
	var simulation *exercise.Simulation
	if s.File == "" {
		silence := []format.Step{{Traffic: &format.TrafficStep{}}}
		if err := t.stage.Arrange(ctx, silence); err != nil {
			return "", "", err
		}
	} else if unspoilt, err := t.spoil(s); err != nil {
		return "", "", err
	} else if simulation, err = t.simulate(ctx, ex); err != nil {
		return "", "", err
	} else if simulation.Rejects() {
		verdict, detail := judgeSaboteur(simulation.Result)
		return verdict, detail, nil
	} else if err := unlessLate(t.apply(ctx, ex.Variant)); err != nil {
		return rejectedEarly(saboteur.DoesNotStart, err)
	} else if arrived, err := t.arrived(ctx, s, unspoilt); err != nil || !arrived {
		return expect.Unknown, "not tested, because no node has restarted for the change of " + s.File +
			": give the file to its service with `configs`", err
	}
	if err := t.stage.RunAll(ctx, commandLines(s.solution), io.Discard); err != nil {
		return rejectedEarly("a command of the solution fails with it", err)
	}
	l, err := t.running(ctx)
	if err != nil {
		return "", "", err
	}
	l.Simulation = simulation
	evidence, err := t.attempt(ctx, l, ex, "")
	verdict, detail := judgeSaboteur(gradeNow(ex, evidence))
	return verdict, detail, err
}

// spoil writes the solution and the saboteur into the current copy. It returns what the saboteur has replaced.
func (t *tester) spoil(s sabotage) (unspoilt backup, err error) {
	for _, edit := range editsIn(s.solution) {
		if err := (backup{}).replace(t.current, edit); err != nil {
			return nil, err
		}
	}
	unspoilt = backup{}
	if err := unspoilt.replace(t.current, labs.Replacement{File: s.File}); err != nil { // it appends nothing
		return nil, err
	}
	return unspoilt, s.files().restore(t.current)
}

func (s sabotage) files() backup { return backup{s.File: []byte(s.Text)} }

// arrived reports whether the lab runs the file of a saboteur that has been applied: a node would have to be replaced
// to get the unspoilt one back, or a command of the solution reads it.
func (t *tester) arrived(ctx context.Context, s sabotage, unspoilt backup) (bool, error) {
	if strings.Contains(strings.Join(commandLines(s.solution), " "), s.File) {
		return true, nil
	}
	running, err := t.stage.Env.Find(ctx, t.stage.Project)
	if err == nil {
		err = unspoilt.restore(t.current)
	}
	if err != nil {
		return false, err
	}
	services := t.stage.Env.OutdatedServices(ctx, running)
	return len(services) > 0, s.files().restore(t.current)
}

// rejectedEarly returns the verdict on a saboteur that has not got as far as the checks.
func rejectedEarly(why string, err error) (expect.Verdict, string, error) {
	if exit.Code(err) == exit.Unreachable {
		return "", "", err
	}
	return expect.Holds, why, nil
}

// judgeSaboteur requires that a saboteur does not pass, and that it is not only a busy machine that has stopped it.
func judgeSaboteur(r exercise.Result) (verdict expect.Verdict, detail string) {
	if r.Passed() {
		return expect.Fails, "it passes all checks: add one that sees the work happen"
	}
	at := slices.IndexFunc(r.Checks, func(c exercise.Check) bool { return c.Verdict == r.Verdict })
	switch {
	case r.Verdict == expect.Unknown && r.Strain != "":
		return expect.Unknown, failures(r)
	case r.Points > 0:
		return expect.Holds, fmt.Sprintf("%s; it still earns %s of %d points", outcomeOf(r.Checks[at]),
			console.Points(r.Points), r.Worth)
	}
	return expect.Holds, outcomeOf(r.Checks[at])
}
