package labtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/offtask"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// untriedMistakes returns a finding for each wrong solution of a task.
func (t *tester) untriedMistakes(ex format.Exercise) (found []Finding) {
	for _, w := range t.wrong[ex.ID] {
		found = append(found, Finding{Step: ex.ID, Kind: kindWrong, Text: "a wrong solution fails: " + w.About,
			Verdict: expect.Unknown, Detail: "not tested, because the lab could not be prepared for it"})
	}
	return found
}

// task tries a task untouched, with each wrong solution, and with the right one. Data in running nodes stays between
// them, as it does for a learner who tries one thing after another.
func (t *tester) task(
	ctx context.Context, ex format.Exercise, untouched *Finding, mistakes []Finding, right *Finding,
) error {
	r, err := t.try(ctx, ex, labs.ModelSolution{}, backup{})
	if err != nil {
		return err
	}
	t.recordAttempt(recording.Untouched, 0, r)
	untouched.Verdict, untouched.Detail = judgeUntouched(r)
	t.beginTry(ctx)
	for i := range t.wrong[ex.ID] {
		if err := t.mistake(ctx, ex, i, &mistakes[i]); err != nil {
			return err
		}
	}
	if right.Detail = t.whyNot(ctx, ex.ID, t.solutions[ex.ID]); right.Detail != "" {
		return nil
	}
	if r, err = t.try(ctx, ex, t.solutions[ex.ID], backup{}); err != nil {
		return err
	}
	t.recordAttempt(recording.Solution, 0, r)
	right.Verdict, right.Detail = r.Verdict, failures(r)+commonestError(r, t.evidence)
	return nil
}

// mistake tries the nth wrong solution, and undoes it. It returns an error only if the test of the task cannot go on.
func (t *tester) mistake(ctx context.Context, ex format.Exercise, nth int, f *Finding) error {
	wrong := t.wrong[ex.ID][nth]
	intended, err := wrong.Check(ex)
	if err != nil {
		f.Verdict, f.Detail = expect.Fails, describe(err)
		return nil
	}
	if f.Detail = t.whyNot(ctx, ex.ID, withUndo(wrong)); f.Detail != "" {
		return nil
	}
	try := t.try
	if !ex.Checks()[intended].Simulated { // the lab has to run it, even if a later check that is simulated fails too
		try = t.tryInLab
	}
	before := backup{}
	switch r, err := try(ctx, ex, wrong.Solution(), before); {
	case ctx.Err() != nil || exit.Code(err) == exit.Unreachable:
		return cmp.Or(ctx.Err(), err)
	case err != nil:
		f.Verdict, f.Detail = expect.Fails, "it cannot be tried: "+describe(err)
	default:
		t.recordAttempt(recording.Wrong, nth, r)
		f.Verdict, f.Detail = judgeMistake(r, r.Checks[intended])
	}
	if err := before.restore(t.current); err != nil {
		return err
	}
	if err := t.restore(ctx, t.current, ex.Variant); err != nil {
		return err
	}
	return t.stage.RunAll(ctx, wrong.Undo, io.Discard)
}

// withUndo returns everything that is carried out for a wrong solution.
func withUndo(wrong labs.WrongSolution) labs.ModelSolution {
	all := wrong.Solution()
	all.Then = append(slices.Clone(all.Then), labs.Round{Commands: wrong.Undo})
	return all
}

// try is like tryInLab, but runs the simulated checks first, and does not apply files that fail them. A solution in
// several rounds, or with commands, is checked when it is complete.
func (t *tester) try(
	ctx context.Context, ex format.Exercise, solution labs.ModelSolution, before backup,
) (exercise.Result, error) {
	if len(exercise.SimulatedNodes(ex)) == 0 || len(solution.Then) > 0 || len(commandLines(solution)) > 0 {
		return t.tryInLab(ctx, ex, solution, before)
	}

	for _, edit := range editsIn(solution) {
		if err := before.replace(t.current, edit); err != nil {
			return exercise.Result{}, err
		}
	}
	simulation, err := t.simulate(ctx, ex)
	if err != nil {
		return exercise.Result{}, err
	}
	if simulation.Rejects() {
		return simulation.Result, nil
	}

	if err := t.stage.Arrange(ctx, nil); err != nil {
		return exercise.Result{}, err
	}
	if err := unlessLate(t.apply(ctx, ex.Variant)); err != nil {
		return exercise.Result{}, err
	}
	return t.grade(ctx, ex, simulation)
}

// simulate runs the simulated checks of a task on the current copy. It returns nil if they have to run in the nodes.
func (t *tester) simulate(ctx context.Context, ex format.Exercise) (*exercise.Simulation, error) {
	simulation, err := grader.Simulate(ctx, t.stage.Env, t.request(t.current, ex.Variant), t.lab.Slug, ex)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil && !errors.Is(err, errors.ErrUnsupported) {
		t.ws.Warn(ex.ID + ": " + grader.WhyNotSimulated(err))
	}

	if simulation.Rejects() {
		t.evidence = simulation.Evidence
	}
	return simulation, nil
}

// tryInLab heals the lab, restores its traffic, carries out a solution, and runs all checks in the lab.
func (t *tester) tryInLab(
	ctx context.Context, ex format.Exercise, solution labs.ModelSolution, before backup,
) (exercise.Result, error) {
	if err := t.stage.Arrange(ctx, nil); err != nil {
		return exercise.Result{}, err
	}
	for _, round := range solution.Rounds() {
		if err := t.carryOut(ctx, round, ex.Variant, before); err != nil {
			return exercise.Result{}, err
		}
	}
	return t.grade(ctx, ex, nil)
}

// grade checks a task under the same conditions as for a learner. A solution that does not meet them is an error.
// simulation may be nil.
func (t *tester) grade(
	ctx context.Context, ex format.Exercise, simulation *exercise.Simulation,
) (exercise.Result, error) {
	l, err := t.running(ctx)
	if err != nil {
		return exercise.Result{}, err
	}
	l.Simulation = simulation
	if failure := l.Unapplied(ctx, t.stage.Env, ex); failure != nil {
		return exercise.Result{}, errors.New(failures(*failure))
	}
	evidence, err := t.attempt(ctx, l, ex, "")
	result := gradeNow(ex, evidence)
	if err == nil && result.Passed() && ex.Edit != nil && len(ex.Edit.Settings) > 0 {
		if failure := l.OutOfScope(ex, result, offtask.Beyond(t.lab, l.Lab, ex.Edit.Files, ex)); failure != nil {
			err = errors.New(failures(*failure))
		}
	}
	return result, err
}

func (t *tester) carryOut(ctx context.Context, round labs.Round, variant string, before backup) error {
	for _, edit := range round.Edits {
		if err := before.replace(t.current, edit); err != nil {
			return err
		}
	}
	if len(round.Edits) > 0 {
		if err := unlessLate(t.apply(ctx, variant)); err != nil {
			return err
		}
	}
	return t.stage.RunAll(ctx, round.Commands, io.Discard)
}

func judgeUntouched(r exercise.Result) (verdict expect.Verdict, detail string) {
	switch {
	case r.Passed():
		return expect.Fails, "it passes all checks"
	case r.Points > 0:
		return expect.Fails, fmt.Sprintf("it earns %s of %d points: set `all: true`", console.Points(r.Points), r.Worth)
	case r.Verdict == expect.Unknown:
		return expect.Unknown, failures(r)
	}
	return expect.Holds, ""
}

// judgeMistake requires that the intended check rejects a wrong solution. Another one would mislead the learner.
func judgeMistake(r exercise.Result, intended exercise.Check) (verdict expect.Verdict, detail string) {
	switch {
	case intended.Verdict == expect.Fails:
		return expect.Holds, outcomeOf(intended)
	case r.Passed():
		return expect.Fails, "it passes all checks"
	case r.Verdict == expect.Unknown, intended.Verdict == expect.Unknown && intended.Why != check.Skipped:
		return expect.Unknown, failures(r)
	}
	return expect.Fails, fmt.Sprintf("it fails, but not at the check %q:\n%s", intended.Text, failures(r))
}

// whyNot returns why a solution cannot be tried, or "" if it can. Its commands are treated like those of the guide.
func (t *tester) whyNot(ctx context.Context, id string, solution labs.ModelSolution) string {
	if !solution.Acts() {
		return "not tested: add a `solution` to " + cmp.Or(t.lab.Format.Answers, "an answers file")
	}
	lines := commandLines(solution)
	if skipped := notRun(lines); skipped != "" || t.trusted || len(lines) == 0 || t.inOriginal(ctx, id, lines) {
		return skipped
	}
	return needsTrust
}

// inOriginal reports whether the original of the lab has a solution of a task with exactly these command lines.
func (t *tester) inOriginal(ctx context.Context, id string, lines []string) bool {
	original, ok := grader.OriginalOf(ctx, t.lab)
	if !ok {
		return false
	}
	right, rightErr := original.ModelSolutions()
	wrong, wrongErr := original.WrongSolutions()
	if rightErr != nil || wrongErr != nil {
		return false
	}
	same := func(w labs.WrongSolution) bool { return slices.Equal(commandLines(withUndo(w)), lines) }
	return slices.Equal(commandLines(right[id]), lines) || slices.ContainsFunc(wrong[id], same)
}

func commandLines(solution labs.ModelSolution) (lines []string) {
	for _, round := range solution.Rounds() {
		lines = append(lines, round.Commands...)
	}
	return lines
}

// backup has the contents of files before their first edit, by name.
type backup map[string][]byte

// replace changes a file in a copy of the lab.
func (b backup) replace(dir string, edit labs.Replacement) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer func() { _ = root.Close() }()
	text, err := userfile.ReadIn(root.FS(), edit.File, userfile.Compose)
	if err != nil {
		return err
	}
	changed, err := edit.Apply(string(text))
	if err != nil {
		return err
	}
	if _, saved := b[edit.File]; !saved {
		b[edit.File] = text
	}
	return root.WriteFile(edit.File, []byte(changed), 0o644)
}

// restore undoes all edits.
func (b backup) restore(dir string) error {
	if len(b) == 0 {
		return nil
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	for name, text := range b {
		err = errors.Join(err, root.WriteFile(name, text, 0o644))
	}
	return errors.Join(err, root.Close())
}
