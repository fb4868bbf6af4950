package implement

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// program is the learner's program in its lab.
type program interface {
	// restart gives a stage its starting point: the lab is restored, and the program is started and warm. With build,
	// that is its latest version. It calls starting when the previous run of the program has ended.
	restart(ctx context.Context, build bool, starting func()) error
	kill(ctx context.Context) error
	awaitExit(ctx context.Context) error
	// crash returns a failure if the program has exited.
	crash(ctx context.Context) error
	apply(ctx context.Context, t *trial.Trial, f search.Fault) error
	compare(ctx context.Context, doing func(string)) (table string, err error)
}

// recordedLab is the lab as the checks of a stage use it.
type recordedLab interface {
	exercise.Lab
	forget()
	setSeed(seed uint64)
	judge() (ruling, error)
	disturbance(until time.Time) hostload.Disturbance
	recorded() recording
	catchUp(ctx context.Context, moment time.Time)
}

// tester runs the stages of a pattern, and keeps their points.
type tester struct {
	Options
	con     *console.Console
	pattern *Pattern
	folder  Folder
	output  *transcript
	program program
	lab     recordedLab
	guard   *guard // nil between two runs
	// disturbed is what has spoilt the last run, or "".
	disturbed string

	forAuthor   bool                  // no learner is at work, so nothing is stored
	built       bool                  // the lab has the current version of the program
	running     bool                  // and that has started, and was not interrupted
	source      []exercise.SourceFile // of that version
	unsubmitted bool                  // a stage was passed since the last submission
	// early is the evidence of stages that this version has passed, while an earlier one is not passed yet. By ID.
	early map[string]exercise.Evidence
}

// outcome is the result of one run of a stage.
type outcome struct {
	verdict expect.Verdict
	why     string // if it holds: what a search has tried, or ""
	rule    int    // the number of the broken rule, or 0
	rows    string // of the contract's table
	// broken is the check that did not hold. It is nil if the program failed in another way.
	broken *failed
	ended  time.Time
	cause  []string // of a failed build or a crash
	advice string

	failure hostload.Failure
	weight  hostload.Outcome // of the failure; Inconclusive if it was not weighed

	// These are set if the program has been run again since.
	seed    uint64
	faults  string
	stale   string // the node that the program has called at an old address
	diagram *sequence.Diagram
	output  []string
}

var errFlood = failure(fmt.Sprintf(
	"your program has printed more than %d lines or %d MB during one stage, and was stopped", floodLines,
	floodLimit>>20))

// run restarts the program and runs a stage. It tells doing what happens. It returns an error if ctx ends, or if the
// lab or the engine fails.
func (t *tester) run(ctx context.Context, stage format.Exercise, doing func(string)) (outcome, error) {
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	play := t.script
	if t.pattern.Searches(stage) {
		play = t.search
	}
	if !t.forAuthor {
		if err := t.pattern.sheet.KeepSource(stage, t.folder.source()); err != nil {
			return outcome{}, err
		}
	}
	evidence, result, err := play(running, stage, doing, func() { stop(errFlood) })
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
		explained, _ := errors.AsType[explainedFailure](err)
		result.verdict, result.why = expect.Fails, string(own)
		result.cause = explained.cause
		result.rule, result.rows = 0, ""
		result.advice = cmp.Or(t.dependencyAdvice(), explained.advice)
		waits := t.lab.disturbance(time.Now())
		if _, late := errors.AsType[lateStart](err); late && hostload.ExcusesLateness(waits) {
			result.verdict = expect.Unknown
			result.advice = "Run the stage again, because " + waits.Warning()
		}
		return result, nil
	}
	t.running = err == nil && ctx.Err() == nil
	if result.verdict == expect.Fails {
		result.advice = cmp.Or(t.dependencyAdvice(), result.advice)
	}
	if err == nil && result.verdict == expect.Holds && !t.forAuthor {
		err = t.record(stage, evidence)
	}
	return result, errors.Join(err, ctx.Err())
}

// script runs a stage whose faults are written in its checks. It repeats a run that a busy machine may have spoilt.
func (t *tester) script(
	ctx context.Context, stage format.Exercise, doing func(string), onFlood func(),
) (exercise.Evidence, outcome, error) {
	var evidence exercise.Evidence
	o, settled, err := hostload.Settle(func(again string) (o outcome, _ hostload.Outcome, err error) {
		t.sayAgain(again)
		if err := t.beginTrial(ctx, doing, onFlood); err != nil {
			return o, hostload.Inconclusive, err
		}
		doing("checking")
		evidence, o, err = t.check(ctx, stage)
		if spoilt, isSpoilt := t.endTrial(ctx); isSpoilt && err == nil {
			return spoilt, hostload.Inconclusive, nil
		}
		if err != nil || o.verdict == expect.Holds {
			return o, hostload.Held, err
		}
		if o.Outcome() == hostload.Missed {
			o = t.preserved(ctx, o)
		}
		return o, o.Outcome(), t.program.crash(ctx) // a restart would hide it
	})
	if settled == hostload.Missed {
		o = o.inDoubt(hostload.NotRepeated)
	}
	return evidence, o, err
}

// start restarts the program, after building it if it has changed. onFlood may be nil.
func (t *tester) start(ctx context.Context, doing func(string), onFlood func()) error {
	t.running = false
	if t.built {
		doing("restarting")
	} else {
		doing("building")
		t.source = t.folder.source()
		t.early = map[string]exercise.Evidence{}
	}
	return t.program.restart(ctx, !t.built, func() {
		t.built = true
		t.output.restart(onFlood)
		t.lab.forget()
		doing("starting")
	})
}

// check runs the checks of a stage until one does not hold, and then checks the rules over the whole stage.
func (t *tester) check(
	ctx context.Context, stage format.Exercise,
) (evidence exercise.Evidence, result outcome, err error) {
	var samples []exercise.Sample
	options := exercise.Options{Slug: t.pattern.Slug, Repeating: t.sayAgain}
	for _, check := range stage.Checks() {
		single := format.Exercise{ID: stage.ID, Do: &format.Do{Checks: []format.Check{check}}}
		evidence, err = exercise.Collect(ctx, exercise.Guarded(t.lab, t.guard.Trial), single, "", options)
		if err != nil {
			return evidence, result, err
		}
		if grade := t.pattern.sheet.Grade(single, evidence); !grade.Passed() {
			broken := &failed{check: check, sample: evidence.Checks[0], grade: grade.Checks[0],
				program: t.pattern.Format.Implement.Services}
			seen := t.lab.recorded()
			why, culprits := broken.explain(seen)
			result = outcome{verdict: grade.Verdict, why: why, broken: broken, ended: time.Now()}
			result.rule = broken.rule(seen)
			result.rows = t.pattern.quoteRows(result.rule, culprits)
			if grade.Verdict == expect.Fails {
				result = result.weighed(broken.failure(seen))
			} else if grade.Strain != "" && broken.wasRejected() {
				result.weight = hostload.Doubtful
			}
			unanswered := slices.ContainsFunc(culprits, func(c culprit) bool { return c.Unanswered })
			if unanswered || grade.Verdict == expect.Unknown { // the program may have crashed
				err = t.program.awaitExit(ctx)
			}
			return evidence, t.unlessRuleIsBroken(ctx, result), err
		}
		samples = append(samples, evidence.Checks...)
	}
	evidence.Checks, evidence.Criteria = samples, ""
	if t.pattern.Format.Implement.Rules == nil {
		return evidence, outcome{verdict: expect.Holds}, nil
	}
	if t.pattern.Searches(stage) { // the other stages are too short to wait for the wire
		t.lab.catchUp(ctx, time.Now())
	}
	return evidence, t.judge(ctx), nil
}

// unlessRuleIsBroken returns the outcome of a check that did not hold. If another run could still pass the stage, it
// asks the rules first, because that run would hide what they have seen.
func (t *tester) unlessRuleIsBroken(ctx context.Context, o outcome) outcome {
	if o.Outcome() == hostload.Failed || t.pattern.Format.Implement.Rules == nil {
		return o
	}
	if ruled := t.judge(ctx); ruled.failure.Kind == hostload.Wrong && ruled.Outcome() == hostload.Failed {
		return ruled
	}
	return o
}

// judge checks the rules over the stage so far.
func (t *tester) judge(ctx context.Context) outcome {
	r, err := t.lab.judge()
	return t.ruled(ctx, r, err)
}

// ruled returns the outcome for the reply of the rules.
func (t *tester) ruled(ctx context.Context, r ruling, err error) outcome {
	if err == nil && r.Exit == 0 {
		return outcome{verdict: expect.Holds}
	}
	broken := &failed{program: t.pattern.Format.Implement.Services}
	o := outcome{verdict: expect.Unknown, broken: broken, ended: time.Now()}
	if err != nil {
		o.why = "the rules could not be checked: " + err.Error()
		return o
	}
	broken.printed = cmp.Or(r.Output, "a rule is broken")
	why, culprits := printedCalls(broken.printed)
	t.lab.catchUp(ctx, o.ended) // a stall that has just ended is not reported yet
	broken.sample.Disturbance = t.waitsFor(culprits)
	o.verdict, o.why = expect.Fails, why
	o.rule = broken.rule(recording{})
	o.rows = t.pattern.quoteRows(o.rule, culprits)
	return o.weighed(broken.failure(recording{}))
}

// preserved returns an outcome with the output and the diagram, which the program's next run would erase.
func (t *tester) preserved(ctx context.Context, o outcome) outcome {
	o.output = t.output.last()
	o.diagram = new(t.counterexample(ctx, o))
	return o
}

// counterexample returns the diagram for a stage that failed. It waits for the wire's last report.
func (t *tester) counterexample(ctx context.Context, o outcome) sequence.Diagram {
	if o.diagram != nil {
		return *o.diagram
	}
	if o.broken == nil {
		return sequence.Diagram{}
	}
	t.lab.catchUp(ctx, o.ended)
	seen := t.lab.recorded()
	_, culprits := o.broken.explain(seen)
	return diagram(culprits, o.broken.program, seen)
}

// record stores the first pass of a stage. A save that fails costs nothing, and does not count as an attempt.
//
// A stage relies on the earlier ones, without which a program could pass it by doing nothing. Its pass is therefore
// kept back until they are passed.
func (t *tester) record(stage format.Exercise, evidence exercise.Evidence) error {
	evidence.Source = t.source
	t.early[stage.ID] = evidence
	done, err := t.pattern.sheet.Load()
	if err != nil {
		return err
	}
	for _, s := range t.pattern.Stages() {
		evidence, passed := t.early[s.ID]
		if !passed && done.Of(s.ID).Passed == nil {
			break
		}
		if passed {
			delete(t.early, s.ID)
			if err := t.store(s, evidence); err != nil {
				return err
			}
		}
	}
	return nil
}

func (t *tester) store(stage format.Exercise, evidence exercise.Evidence) error {
	sheet := t.pattern.sheet
	if passed, err := sheet.PassedWhole(stage); passed || err != nil {
		return err
	}
	_, err := sheet.Record(stage, evidence, exercise.Result{Verdict: expect.Holds, Points: float64(stage.Worth())})
	t.unsubmitted = true
	return err
}

// isEarly reports whether a stage has passed, but does not count yet.
func (t *tester) isEarly(stage format.Exercise) bool {
	_, early := t.early[stage.ID]
	return early
}

// submit hands in the stages that were passed for the first time, if the learner has joined a class.
func (t *tester) submit(ctx context.Context) {
	if t.unsubmitted && ctx.Err() == nil {
		t.unsubmitted = false
		t.pattern.sheet.Submit(ctx, t.con, true)
	}
}
