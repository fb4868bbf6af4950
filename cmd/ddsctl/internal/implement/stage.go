package implement

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/sequence"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// program is the learner's program in its lab.
type program interface {
	// restart gives a stage its starting point: the lab is restored, and the program has just started. With build, that
	// is its latest version. It calls starting when the previous run of the program has ended.
	restart(ctx context.Context, build bool, starting func()) error
	kill(ctx context.Context) error
	awaitExit(ctx context.Context) error
	// crash returns a failure if the program has exited.
	crash(ctx context.Context) error
	compare(ctx context.Context, doing func(string)) (table string, err error)
}

// recordedLab is the lab as the checks of a stage use it.
type recordedLab interface {
	exercise.Lab
	forget()
	recorded() recording
	catchUp(ctx context.Context, moment time.Time)
}

// tester runs the stages of a pattern, and keeps their points.
type tester struct {
	con     *console.Console
	pattern *Pattern
	folder  Folder
	seed    uint64
	output  *transcript
	program program
	lab     recordedLab

	trial       bool                  // no learner is at work, so nothing is stored
	built       bool                  // the lab has the current version of the program
	source      []exercise.SourceFile // of that version
	unsubmitted bool                  // a stage was passed since the last submission
}

// outcome is the result of one run of a stage.
type outcome struct {
	verdict expect.Verdict
	why     string // unless it holds
	// broken is the check that did not hold. It is nil if the program failed in another way.
	broken *failed
	ended  time.Time
}

var errFlood = failure(fmt.Sprintf("your program has printed more than %d lines or %d MB during one stage, and was stopped", floodLines, floodLimit>>20))

// run restarts the program and runs a stage. It tells doing what happens. It returns an error if ctx ends, or if the lab
// or the engine fails.
func (t *tester) run(ctx context.Context, stage format.Exercise, doing func(string)) (outcome, error) {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if t.built {
		doing("restarting")
	} else {
		doing("building")
		t.source = t.folder.source()
	}
	err := t.program.restart(running, !t.built, func() {
		t.built = true
		t.output.restart(func() { stop(errFlood) })
		t.lab.forget()
		doing("starting")
	})
	result := outcome{verdict: expect.Holds}
	var evidence exercise.Evidence
	if err == nil {
		doing("checking")
		evidence, result, err = t.check(running, stage)
	}
	if err == nil {
		err = t.program.crash(running)
	}
	if errors.Is(context.Cause(running), errFlood) {
		if err := t.program.kill(ctx); err != nil {
			return result, err
		}
		err = errFlood
	}
	if own, ok := errors.AsType[failure](err); ok && ctx.Err() == nil {
		result.verdict, result.why = expect.Fails, string(own)
		return result, nil
	}
	if err == nil && result.verdict == expect.Holds && !t.trial {
		err = t.record(stage, evidence)
	}
	return result, errors.Join(err, ctx.Err())
}

// check runs the checks of a stage until one does not hold.
func (t *tester) check(
	ctx context.Context, stage format.Exercise,
) (evidence exercise.Evidence, result outcome, err error) {
	var samples []exercise.Sample
	for _, check := range stage.Checks() {
		single := format.Exercise{ID: stage.ID, Do: &format.Do{Checks: []format.Check{check}}}
		evidence, err = exercise.Collect(ctx, t.lab, single, "", exercise.Options{Slug: t.pattern.Slug})
		if err != nil {
			return evidence, result, err
		}
		if grade := t.pattern.sheet.Grade(single, evidence); !grade.Passed() {
			broken := &failed{check: check, sample: evidence.Checks[0], grade: grade.Checks[0],
				program: t.pattern.Format.Implement.Services}
			why, culprits := broken.explain(t.lab.recorded())
			result = outcome{verdict: grade.Verdict, why: why, broken: broken, ended: time.Now()}
			unanswered := slices.ContainsFunc(culprits, func(c sequence.Call) bool { return c.Unanswered })
			if unanswered || grade.Verdict == expect.Unknown { // the program may have crashed
				err = t.program.awaitExit(ctx)
			}
			return evidence, result, err
		}
		samples = append(samples, evidence.Checks...)
	}
	evidence.Checks, evidence.Criteria = samples, ""
	return evidence, outcome{verdict: expect.Holds}, nil
}

// counterexample returns the diagram for a stage that failed. It waits for the wire's last report.
func (t *tester) counterexample(ctx context.Context, o outcome) sequence.Diagram {
	if o.broken == nil {
		return sequence.Diagram{}
	}
	t.lab.catchUp(ctx, o.ended)
	seen := t.lab.recorded()
	_, culprits := o.broken.explain(seen)
	return diagram(culprits, o.broken.program, seen)
}

// record stores the first pass of a stage. A save that fails is no attempt: it costs nothing, and no class sees it.
func (t *tester) record(stage format.Exercise, evidence exercise.Evidence) error {
	sheet := t.pattern.sheet
	if passed, err := sheet.Passed(stage); passed || err != nil {
		return err
	}
	evidence.Source = t.source
	_, err := sheet.Record(stage, evidence, exercise.Result{Verdict: expect.Holds, Points: float64(stage.Worth())})
	t.unsubmitted = true
	return err
}

// submit hands in the stages that were passed for the first time, if the learner has joined a class.
func (t *tester) submit(ctx context.Context) {
	if t.unsubmitted && ctx.Err() == nil {
		t.unsubmitted = false
		t.pattern.sheet.Submit(ctx, t.con, true)
	}
}
