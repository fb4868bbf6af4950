package implement

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/sequence"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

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
func (r *rig) run(ctx context.Context, stage format.Exercise, doing func(string)) (outcome, error) {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	doing(map[bool]string{true: "restarting", false: "building"}[r.loaded])
	err := r.restart(running, func() {
		r.output.restart(func() { stop(errFlood) })
		r.witness.forget()
		doing("starting")
	})
	result := outcome{verdict: expect.Holds}
	var evidence exercise.Evidence
	if err == nil {
		doing("checking")
		evidence, result, err = r.check(running, stage)
	}
	if err == nil {
		err = r.crash(running)
	}
	if errors.Is(context.Cause(running), errFlood) {
		if err := r.kill(ctx); err != nil {
			return result, err
		}
		err = errFlood
	}
	if own, ok := errors.AsType[failure](err); ok && ctx.Err() == nil {
		result.verdict, result.why = expect.Fails, string(own)
		return result, nil
	}
	if err == nil && result.verdict == expect.Holds && !r.trial {
		err = r.record(stage, evidence)
	}
	return result, errors.Join(err, ctx.Err())
}

// check runs the checks of a stage until one does not hold.
func (r *rig) check(ctx context.Context, stage format.Exercise) (evidence exercise.Evidence, result outcome, err error) {
	var samples []exercise.Sample
	for _, check := range stage.Checks() {
		single := format.Exercise{ID: stage.ID, Do: &format.Do{Checks: []format.Check{check}}}
		if evidence, err = exercise.Collect(ctx, r.witness, single, "", exercise.Options{Slug: r.pattern.Slug}); err != nil {
			return evidence, result, err
		}
		if grade := exercise.Grade(single, evidence); !grade.Passed() {
			broken := &failed{check: check, sample: evidence.Checks[0], grade: grade.Checks[0], program: r.pattern.Format.Implement.Services}
			why, culprits := broken.explain(r.witness.testify())
			result = outcome{verdict: grade.Verdict, why: why, broken: broken, ended: time.Now()}
			if slices.ContainsFunc(culprits, func(c sequence.Call) bool { return c.Unanswered }) {
				err = r.awaitExit(ctx)
			}
			return evidence, result, err
		}
		samples = append(samples, evidence.Checks...)
	}
	evidence.Checks, evidence.Criteria = samples, ""
	return evidence, outcome{verdict: expect.Holds}, nil
}

// counterexample returns the diagram for a stage that failed. It waits for the wire's last report.
func (r *rig) counterexample(ctx context.Context, o outcome) sequence.Diagram {
	if o.broken == nil {
		return sequence.Diagram{}
	}
	r.witness.catchUp(ctx, o.ended)
	seen := r.witness.testify()
	_, culprits := o.broken.explain(seen)
	return diagram(culprits, o.broken.program, seen)
}

// record stores the first pass of a stage. A save that fails is no attempt: it costs nothing, and no class sees it.
func (r *rig) record(stage format.Exercise, evidence exercise.Evidence) error {
	sheet := r.pattern.sheet
	if passed, err := sheet.Passed(stage); passed || err != nil {
		return err
	}
	evidence.Source = r.source
	_, err := sheet.Record(stage, evidence, exercise.Result{Verdict: expect.Holds, Points: float64(stage.Worth())})
	r.unsubmitted = true
	return err
}

// submit hands in the stages that were passed for the first time, if the learner has joined a class.
func (r *rig) submit(ctx context.Context) {
	if r.unsubmitted && ctx.Err() == nil {
		r.unsubmitted = false
		r.pattern.sheet.Submit(ctx, r.ws.Console, true)
	}
}
