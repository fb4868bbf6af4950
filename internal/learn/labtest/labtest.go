// Package labtest plays a lab with its author's solutions, and without a learner: as the test of `ddsctl lab test`, or
// step by step for a lecture.
package labtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/saboteur"
	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Report is the JSON output of `ddsctl lab test`. It must stay compatible.
type Report struct {
	Lab      string    `json:"lab"`
	Passed   bool      `json:"passed"`
	Findings []Finding `json:"findings"`
}

// Finding is the result of one part of the test.
type Finding = trials.Finding

// NotStarted reports whether a finding is about a saboteur that has only kept the lab from starting.
func NotStarted(f Finding) bool {
	return f.Kind == kindSaboteur && f.Detail == saboteur.DoesNotStart
}

// The kinds of findings.
const (
	kindCommands  = "commands"
	kindClaim     = "claim"
	kindMoment    = "moment"
	kindUntouched = "untouched"
	kindWrong     = "wrong"
	kindSolution  = "solution"
	kindIncident  = "incident"
	kindSaboteur  = "saboteur"
)

const (
	// commandTimeout ends a command that never finishes.
	commandTimeout = 10 * time.Minute
	needsTrust     = "the commands would run on this machine: add --trust if you trust the lab's author"
)

// tester tests a lab. It runs private copies of the lab, and never opens a learner's progress.
type tester struct {
	ws      *workspace.Workspace
	quiet   *workspace.Workspace // prints to output
	output  labenv.TailBuffer
	sandbox sandbox.Sandbox // "" for a Demonstrator
	lab     *labs.Lab
	trusted bool
	only    chosenParts
	shell   *shell.Shell
	stage   perform.Stage
	checked perform.Claims // of the last step

	evidence exercise.Evidence // of the last attempt at an exercise
	waited   time.Duration     // for that attempt
	recorder *recording.Recorder
	viewsOf  atomic.Value // the name of the running variant if it has its own views, or ""
	paced    bool         // the lesson is being recorded for a replay, so it pauses as a learner does

	original, edited string               // the copies: as the author wrote it, and with the solutions so far
	current          string               // the copy that a command line starts if it names the lab
	started          []*workspace.Ensured // to remove at the end
	solutions        map[string]labs.ModelSolution
	wrong            map[string][]labs.WrongSolution
	cases            []cases.Case
	sabotaged        []format.Exercise // the tasks whose saboteurs are tried
	unsolved         map[string]bool   // the tasks whose solution is missing or has failed

	report Report
	found  func(Finding)
}

// Options configure Run.
type Options struct {
	Trusted bool     // the lab's commands may run on this machine
	Only    []string // the parts to test; by default all
	// Recorder gets what is observed in the lesson and the incidents. It may be nil.
	Recorder *recording.Recorder
}

// Run plays the lesson of the lab in a folder, tries each exercise untouched and with its wrong and right
// solutions, poses its incidents, and tries saboteurs on both. It calls found with each result as soon as it is known.
func Run(
	ctx context.Context, ws *workspace.Workspace, dir string, options Options, found func(Finding),
) (_ Report, err error) {
	t := &tester{ws: ws, trusted: options.Trusted, only: options.Only, found: found, unsolved: map[string]bool{}}
	t.recorder = options.Recorder
	steps, err := t.open(ctx, dir)
	if err != nil {
		return Report{}, err
	}
	if err := t.only.check(steps, t.cases, t.declaredExperiments(), t.hasProgram()); err != nil {
		return Report{}, err
	}
	t.wrong = t.only.wrongSolutions(t.wrong)
	t.sabotaged = t.only.sabotaged(steps)
	steps, t.cases = t.only.steps(steps), t.only.cases(t.cases)

	err = ws.InSandbox(ctx, func(ws *workspace.Workspace) error {
		if err := t.enter(ctx, ws); err != nil {
			return err
		}
		return t.testParts(ctx, steps)
	})

	t.report.Lab = t.lab.Slug
	t.report.Passed = !slices.ContainsFunc(t.report.Findings, func(f Finding) bool { return f.Verdict != expect.Holds })
	return t.report, err
}

// testParts tests each chosen part of the lab.
func (t *tester) testParts(ctx context.Context, steps []lesson.Step) error {
	release, err := t.keepNamedPorts(ctx, steps)
	defer release()
	if err != nil {
		return err
	}

	program, err := t.program(ctx)
	if err == nil && len(steps)+len(t.cases)+len(t.sabotaged) > 0 {
		err = t.play(ctx, steps, t.sandbox.Path("home"))
	}
	if chosen := t.only.experiments(t.declaredExperiments()); err == nil && len(chosen) > 0 {
		err = t.experiments(ctx, chosen)
	}
	if err == nil && program != nil {
		err = t.stages(ctx, program)
	}
	if err == nil && t.lab.IsBrief() {
		err = t.designs(ctx)
	}
	if err == nil && len(t.report.Findings) == 0 { // a test of nothing must not pass
		t.add(Finding{Step: t.lab.Slug, Kind: kindSaboteur, Text: "it has saboteurs", Verdict: expect.Unknown,
			Detail: "none can be derived from the files of its tasks"})
	}
	return err
}

// open reads the author's folder, and returns the steps of its lesson in which there is something to test.
func (t *tester) open(ctx context.Context, dir string) (steps []lesson.Step, err error) {
	var source workspace.Source
	source.Trust = t.trusted
	if t.lab, err = source.Open(ctx, dir); err != nil {
		return nil, err
	}
	if t.lab.IsOriginal() {
		return nil, hint.Wrap(exit.Usagef("%s is a lab of the catalogue or of your class, not a folder", dir),
			"write ./%s for a folder; `ddsctl lab init --all %[1]s DIR` makes one", dir)
	}
	if t.lab.IsBrief() || t.lab.Format != nil && t.lab.Format.Implement != nil {
		return nil, nil
	}
	if t.solutions, err = t.lab.ModelSolutions(); err != nil {
		return nil, err
	}
	if t.wrong, err = t.lab.WrongSolutions(); err != nil {
		return nil, err
	}
	if t.cases, err = cases.Of(t.lab); err != nil {
		return nil, err
	}
	if _, steps, err = lessonrun.Open(ctx, t.lab.Source, t.trusted); err != nil {
		return nil, err
	}
	steps = slices.DeleteFunc(steps, func(s lesson.Step) bool {
		return s.Exercise == nil && s.Declared == nil && len(s.Commands) == 0
	})
	if len(steps)+len(t.cases)+len(t.declaredExperiments()) == 0 && !t.hasProgram() {
		return nil, hint.Wrap(
			fmt.Errorf("%s has nothing to test: no commands in its guide, no claims and no exercises", dir),
			"docs/authors/write-a-lab.md explains how to add them")
	}
	return steps, nil
}

// play tests the steps and the incidents. Commands run in the folder home.
func (t *tester) play(ctx context.Context, steps []lesson.Step, home string) (err error) {
	if t.shell, err = shell.New(t.quiet, t.stage.Project); err != nil {
		return err
	}
	t.shell.LabTools = shell.ToolsOf(t.lab, t.trusted)
	defer func() { err = errors.Join(err, t.shell.Close(), t.removeLabs(ctx)) }()
	if err := t.shell.Isolate(home); err != nil {
		return err
	}
	if len(steps) > 0 {
		if err := errors.Join(t.lesson(ctx, steps), t.removeLabs(ctx)); err != nil {
			return err
		}
	}
	if err := t.saboteurs(ctx); err != nil {
		return err
	}
	return t.incidents(ctx)
}

func (t *tester) removeLabs(ctx context.Context) (err error) {
	for _, up := range t.started {
		err = errors.Join(err, up.Cleanup(ctx))
	}
	t.started = nil
	return err
}

// lesson starts the lab, and tests the steps.
func (t *tester) lesson(ctx context.Context, steps []lesson.Step) error {
	up, err := t.ws.Ensure(ctx, t.request(t.original, ""))
	t.started = append(t.started, up)
	if err != nil {
		return err
	}
	// The first line that needs it tries again, and reports the error.
	_ = t.shell.Prepare(ctx, lessonrun.CommandsOf(steps)...)
	defer t.recordSnapshots(ctx, steps)()
	for _, s := range steps {
		var found []Finding
		if s.Exercise != nil {
			t.recorder.Begin(s.Exercise.ID)
			found, err = t.exercise(ctx, *s.Exercise)
		} else {
			t.recorder.Begin(s.Title)
			found, err = t.step(ctx, s)
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
		t.add(found...)
		if exit.Code(err) == exit.Unreachable {
			return err
		}
	}
	return nil
}

func (t *tester) add(found ...Finding) {
	for _, f := range found {
		t.report.Findings = append(t.report.Findings, f)
		t.found(f)
	}
}

func (t *tester) request(dir, variant string) workspace.Request {
	r := workspace.Request{Ref: dir}
	r.Source.Name, r.Source.Variant, r.Source.Trust = t.stage.Project, variant, t.trusted
	return r
}

// restore heals the lab, and starts one of the copies. Unlike a lesson, it never starts the catalogue's lab of the
// same name.
func (t *tester) restore(ctx context.Context, dir, variant string) error {
	t.current = dir
	l, err := t.stage.Env.Find(ctx, t.stage.Project)
	if err == nil && l.Name == t.stage.Project { // a command may have removed it
		if err := t.stage.Env.HealLab(ctx, l); err != nil {
			return err
		}
	}
	defer t.beginTry(ctx)
	return unlessLate(t.apply(ctx, variant))
}

func (t *tester) RestoreFiles(ctx context.Context, variant string) error {
	return t.restore(ctx, t.original, variant)
}

// apply starts the current copy.
func (t *tester) apply(ctx context.Context, variant string) error {
	defer t.followVariant(variant)
	return t.stage.Env.Update(ctx, t.stage.Env.Console, t.request(t.current, variant))
}

// unlessLate returns nil if a node is only not ready. As in a lesson, the lab is then measured as it is.
func unlessLate(err error) error {
	if _, late := errors.AsType[*ready.TimeoutError](err); late {
		return nil
	}
	return err
}

// RunLine runs a command line, unless it needs a terminal. Callers report such lines with notRun.
func (t *tester) RunLine(ctx context.Context, line string, printed io.Writer) (err error) {
	tooLong := fmt.Errorf("it did not end within %.0f minutes", commandTimeout.Minutes())
	ctx, cancel := context.WithTimeoutCause(ctx, commandTimeout, tooLong)
	context.AfterFunc(ctx, cancel) // not earlier: a line may leave a job in the background
	t.output.Take()
	switch ref, variant, starts := perform.StartOf(line); {
	case starts && (ref == t.lab.Slug || workspace.LooksLikePath(ref)):
		err = t.apply(ctx, variant)
	case starts:
		other := workspace.Request{Ref: ref, IfRunning: workspace.Reuse}
		other.Source.Variant = variant
		var up *workspace.Ensured
		up, err = t.quiet.Ensure(ctx, other)
		t.started = append(t.started, up)
	case !shell.NeedsTerminal(line):
		err = t.shell.Run(ctx, line, t.sandbox.AsOriginal(printed))
	}
	ended := recording.Command{Line: line, Output: t.sandbox.Original(t.output.String()), Failed: err != nil}
	t.recorder.Note(recording.Note{Command: &ended})
	if err != nil {
		return fmt.Errorf("%w%s", err, lastLines(t.output.String()))
	}
	return nil
}

// notRun returns why one of the lines cannot be tested, or "" if all can.
func notRun(lines []string) string {
	if i := slices.IndexFunc(lines, shell.NeedsTerminal); i >= 0 {
		return fmt.Sprintf("not tested: `%s` needs a terminal; write it without one, or only name it in the text",
			lines[i])
	}
	return ""
}

func (*tester) Abbreviated(line string) string { return line }

func (*tester) Echo(string) {}

func (t *tester) ShowClaims(checked perform.Claims) { t.checked = checked }

// step tests a step without an exercise. The error is in the findings, too.
func (t *tester) step(ctx context.Context, s lesson.Step) (found []Finding, err error) {
	t.current = t.original
	commands := Finding{Step: s.Title, Kind: kindCommands, Text: "the step runs", Verdict: expect.Holds}
	heldBefore := t.holdsBeforeFault(ctx, s)
	for try := 0; s.Withheld == "" && try < hostload.Tries; try++ {
		t.checked = perform.Claims{}
		began := time.Now()
		err = lesson.Perform(ctx, t.stage, s)
		commands.Seconds = time.Since(began).Round(time.Second).Seconds()
		if err != nil || !t.checked.Disturbed() {
			break
		}
	}
	t.recordClaims()
	switch skipped := notRun(s.Commands); {
	case s.Withheld != "":
		commands.Verdict, commands.Detail = expect.Unknown, needsTrust
	case err != nil:
		commands.Verdict, commands.Detail = expect.Fails, describe(err)
	case skipped != "":
		commands.Verdict, commands.Detail = expect.Unknown, skipped
	}
	if len(s.Commands) > 0 || commands.Verdict != expect.Holds {
		found = append(found, commands)
	}
	if s.Declared == nil {
		return found, err
	}
	for i, claim := range s.Declared.Claims {
		f := Finding{Step: s.Title, Kind: kindClaim, Text: claim.Text}
		f.Verdict, f.Detail = expect.Unknown, "not tested, because the step did not run"
		if commands.Verdict == expect.Holds {
			f.Verdict, f.Detail = t.checked.Results[i].Verdict, t.claimDetail(claim, t.checked.Results[i])
		}
		if heldBefore && f.Verdict == expect.Holds {
			f.Warning = heldBeforeFault
		}
		found = append(found, f)
	}
	if commands.Verdict == expect.Holds {
		found = append(found, missingReadings(*s.Declared, t.checked.Printed)...)
	}
	return append(found, t.concludeStep(ctx, s, commands.Verdict == expect.Holds)...), err
}

func (t *tester) claimDetail(claim format.Claim, r expect.Result) string {
	switch {
	case r.Verdict == expect.Holds:
		return r.Measured
	case claim.Prints != "":
		return "the output does not match " + claim.Prints + lastLines(t.checked.Printed)
	}
	return sentence(comparison(r.Expected, r.Measured), r.Why)
}
