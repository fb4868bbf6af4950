package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/judge/sample"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

const (
	// restLength is how long all nodes must work before a trial begins, and restTimeout how long it waits for that.
	restLength  = 2 * time.Second
	restTimeout = time.Minute
	// stateTimeout is how long a new stream of Snapshots may take to show the faults and the rates.
	stateTimeout = 4 * time.Second
)

// sampling reads responses between the measurements of a trial. It is brief, because the user waits for it.
var sampling = sample.Plan{Size: 10, Time: time.Second, Timeout: 2 * time.Second, Pause: 30 * time.Millisecond}

// Order describes the trial to run.
type Order struct {
	Experiment format.Experiment
	// Trial has the keys that name it: Design, Scaled, Spared and Base.
	Trial Trial
	// Left is that of the previous trial. If the lab still has that failure, it goes on without a break.
	Left string
	// AtRest is true if the lab has just been measured without a failure, so that the trial need not wait for it.
	AtRest bool
	// IsUntouched is true if nothing has been done to the lab yet, so that its rest may have begun before the trial.
	IsUntouched bool
	// Commands replaces the trial's context for the commands among the steps. It can be nil. An interrupted command may
	// go on in its node, so a trial that is skipped has to wait for it.
	Commands context.Context
}

// Lab is the running lab in which trials take place.
type Lab interface {
	trial.Lab
	sample.Lab
}

// Run runs a trial, and calls report whenever it has made progress. If it cannot measure, the trial's Problem says why.
// The error is that of ctx, or the reason why the lab cannot be reserved.
func Run(ctx context.Context, lab Lab, seen *observe.Buffer, o Order, report func(Trial)) (Trial, error) {
	report(o.Trial)
	guard, err := trial.Begin(ctx, lab, seen, trial.Options{Lasting: o.Experiment.Lasts})
	if err != nil {
		o.Trial.Ended, o.Trial.Problem = seen.Now(), err.Error()
		return o.Trial, err
	}
	defer guard.End()

	r := &run{Experiment: o.Experiment, trial: o.Trial, report: report, lab: lab, commands: o.Commands}
	r.guard, r.steps = guard, guard.Steps()
	err = r.measure(ctx, o)
	r.trial.Ended, r.trial.Seen = seen.Last().Time, seen.Since(time.Time{})
	if err == nil {
		r.trial.Result = Judge(r.Experiment, r.trial)
		err = r.resume(ctx)
	}
	if err == nil {
		r.trial.Left = stateOf(seen.Last())
	} else {
		r.trial.Ended, r.trial.Problem = seen.Now(), err.Error()
	}

	if failed := err != nil && ctx.Err() == nil; failed || !r.Lasts {
		if err := r.steps.Undo(ctx); err != nil && r.trial.Problem == "" {
			r.trial.Problem = err.Error()
		}
	}
	return r.trial, context.Cause(ctx)
}

// Reset ends the failure of an experiment, and brings the lab into the state in which its trials begin.
func Reset(ctx context.Context, lab step.Lab, seen *observe.Buffer, e format.Experiment) error {
	r := &run{Experiment: e, steps: &step.Runner{Lab: lab, Seen: seen}}
	return r.reset(ctx)
}

// run is a trial in progress.
type run struct {
	format.Experiment

	lab      Lab
	guard    *trial.Trial
	steps    *step.Runner
	report   func(Trial)
	commands context.Context // it can be nil

	mu    sync.Mutex // guards trial while it is counted
	trial Trial
}

func (r *run) update(change func(*Trial)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	change(&r.trial)
	r.report(r.trial)
}

func (r *run) measure(ctx context.Context, o Order) error {
	failure, err := r.prepare(ctx, o)
	if err != nil {
		return err
	}

	r.update(func(t *Trial) { t.Began = r.steps.Seen.Now() })
	printed, err := r.playPhase(ctx, r.Experiment, failure, func(from, to time.Time) (stop func()) {
		r.update(func(t *Trial) { t.From, t.To = from, to })
		return r.countInBackground(ctx, from, to)
	})
	spoilt := r.guard.Check(ctx)
	if err != nil {
		return cmp.Or(context.Cause(ctx), spoilt.Err(), err)
	}
	r.update(func(t *Trial) { t.Printed, t.Growing = printed.number, printed.isGrowing })
	if spoilt.Cause != "" {
		r.update(func(t *Trial) { t.Spoilt = spoilt.Why })
		return context.Cause(ctx)
	}

	if hasSecondPhase(r.Experiment) {
		r.readResponses(ctx)
		r.measurePrice(ctx)
	} else {
		r.measurePrice(ctx) // first, because its command could count the responses that are read
		r.readResponses(ctx)
	}
	return context.Cause(ctx)
}

// playPhase carries out some steps, waits until the window of e and its requests have ended, and returns what its
// command prints. It calls watch once the window is known, and the result of that at the end.
func (r *run) playPhase(ctx context.Context, e format.Experiment, steps []format.Step,
	watch func(from, to time.Time) (stop func()),
) (printout, error) {
	seen := r.steps.Seen
	if e.Settle > 0 {
		if err := r.carryOut(ctx, steps); err != nil {
			return printout{}, err
		}
		steps = nil
	}

	from := seen.Now().Add(e.Settle.Std())
	to := from.Add(Window(e))
	defer watch(from, to)()
	if err := r.carryOut(ctx, steps); err != nil {
		return printout{}, err
	}
	if seen.Now().After(to) {
		return printout{}, errors.New("the failure's steps took longer than the measurement")
	}

	if _, err := seen.Settled(ctx, from, to); err != nil {
		return printout{}, err
	}
	return r.runCommand(ctx, e.Command)
}

// measurePrice measures the experiment's price, if it has one. The gain stands even if that fails.
func (r *run) measurePrice(ctx context.Context) {
	if r.Price == nil {
		return
	}

	var printed printout
	var err error
	p := Pricing{Began: r.trial.Began, From: r.trial.From, To: r.trial.To}
	report := func() { r.update(func(t *Trial) { t.Pricing = new(p) }) }
	if price := PriceOf(r.Experiment); hasSecondPhase(r.Experiment) {
		p = Pricing{Began: r.steps.Seen.Now()}
		report()
		printed, err = r.playPhase(ctx, price, price.Steps, func(from, to time.Time) func() {
			p.From, p.To = from, to
			report()
			return func() {}
		})
	} else {
		printed, err = r.runCommand(ctx, price.Command)
	}

	p.Faults, p.Printed, p.Growing = r.trial.Faults, printed.number, printed.isGrowing
	if err := cmp.Or(r.guard.Check(ctx).Err(), err); err != nil {
		p.Problem = err.Error()
	}
	report()
}

// resume brings back a lasting failure, which the second phase has replaced.
func (r *run) resume(ctx context.Context) error {
	if !r.Lasts || r.trial.Pricing == nil || !hasSecondPhase(r.Experiment) || r.trial.Spared {
		return nil
	}

	if err := r.reset(ctx); err != nil {
		return err
	}
	faults := r.trial.Faults
	defer func() { r.trial.Faults = faults }()
	return r.carryOut(ctx, r.Steps)
}

// readResponses adds a sample of responses to the trial.
func (r *run) readResponses(ctx context.Context) {
	read := sampling.Take(ctx, r.lab)
	r.update(func(t *Trial) {
		replies := map[string][]response.Reply{}
		maps.Copy(replies, t.Replies)
		for workload, more := range read {
			replies[workload] = slices.Concat(replies[workload], more)
		}
		t.Replies = replies
	})
}

// prepare brings the lab into the state in which trials begin, and returns the steps that are still to do.
func (r *run) prepare(ctx context.Context, o Order) ([]format.Step, error) {
	if r.goesOn(ctx, o.Left) {
		left := r.steps.Seen.Last().Faults
		r.guard.Open(ctx)
		r.guard.Adopt(left)
		r.update(func(t *Trial) { t.Faults = idsOf(left) })
		return nil, nil
	}

	if err := r.heal(ctx); err != nil {
		return nil, err
	}
	r.guard.Open(ctx)
	if err := r.meetNeeds(ctx); err != nil {
		return nil, err
	}
	if o.AtRest && r.Needs == nil && !r.trial.Spared {
		return r.Steps, nil
	}

	seen, calm := r.steps.Seen, observe.Steady(restLength, unrest)
	defer r.announce(ctx, "", restTimeout)()
	from := seen.Now()
	if o.IsUntouched && r.Needs == nil {
		from = from.Add(-restLength)
	}
	switch err := seen.Await(ctx, from, seen.Now().Add(restTimeout), calm.Reached); {
	case errors.Is(err, observe.ErrTimeout):
		return nil, fmt.Errorf("the lab did not come to rest: %s", calm.Why())
	case err != nil, r.trial.Spared:
		return nil, err
	}
	return r.Steps, nil
}

// meetNeeds carries out the experiment's needs. Under its failure, the control may not respond at all, so its healthy
// responses are read here: after the first steps that only wait for the lab, and before those that arrange something.
func (r *run) meetNeeds(ctx context.Context) error {
	waits := 0
	for waits < len(r.Needs) && r.Needs[waits].Until != "" {
		waits++
	}
	if err := r.carryOut(ctx, r.Needs[:waits]); err != nil {
		return err
	}

	if r.trial.Design == Designs(r.Experiment)[0].Label {
		r.readResponses(ctx)
	}
	return r.carryOut(ctx, r.Needs[waits:])
}

// goesOn reports whether the failure of the previous trial is still in place, and nothing else.
func (r *run) goesOn(ctx context.Context, left string) bool {
	if left == "" || !r.canContinue() {
		return false
	}

	seen := r.steps.Seen
	isLeft := func(s telemetry.Snapshot) bool { return stateOf(s) == left }
	return seen.Await(ctx, seen.Now(), seen.Now().Add(stateTimeout), isLeft) == nil
}

// canContinue reports whether a failure that is in place is as good as a new one: it is only faults and rates, and is
// measured once it has settled.
func (r *run) canContinue() bool {
	isSteady := r.Lasts && r.Settle > 0 && !slices.ContainsFunc(r.Steps, isEvent)
	needsHealthyLab := r.Needs != nil || r.trial.Spared || len(r.Designs) == 0
	return isSteady && !needsHealthyLab && !hasSecondPhase(r.Experiment)
}

// isEvent reports whether a step does more than change the faults or the rates.
func isEvent(s format.Step) bool { return s.Inject == nil && s.Traffic == nil }

func (r *run) reset(ctx context.Context) error {
	if err := r.heal(ctx); err != nil {
		return err
	}
	return r.carryOut(ctx, r.Needs)
}

func (r *run) heal(ctx context.Context) error {
	if err := r.steps.Lab.HealAll(ctx); err != nil {
		return fmt.Errorf("heal the lab: %w", err)
	}
	if err := r.steps.Lab.RestoreTraffic(ctx); err != nil {
		return fmt.Errorf("restore the lab's own traffic: %w", err)
	}
	return nil
}

func unrest(s telemetry.Snapshot) string {
	if len(s.Nodes) == 0 {
		return "it has no nodes"
	}
	return observe.Unready(s)
}

func (r *run) carryOut(ctx context.Context, steps []format.Step) error {
	for _, s := range steps {
		outcome := r.do(ctx, s)
		if outcome.Err != nil {
			return explained(outcome)
		}

		r.mu.Lock()
		r.trial.Faults = slices.Concat(r.trial.Faults, idsOf(outcome.Faults))
		r.mu.Unlock()
	}
	return nil
}

// explained returns the error of a step, after the last line that it has printed. A command says there what is wrong.
func explained(o step.Outcome) error {
	lines := strings.Split(strings.TrimSpace(o.Output), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return fmt.Errorf("%s (%w)", last, o.Err)
	}
	return o.Err
}

func (r *run) do(ctx context.Context, s format.Step) step.Outcome {
	switch {
	case ctx.Err() != nil:
		return step.Outcome{Err: context.Cause(ctx)}
	case s.Run != nil && r.commands != nil:
		return r.steps.Do(r.commands, step.Of(s))
	case s.Until != "":
		defer r.announce(ctx, "until "+s.Until, cmp.Or(s.Within.Std(), step.UntilTimeout))()
	}
	return r.steps.Do(ctx, step.Of(s))
}

func idsOf(faults []telemetry.Fault) (ids []string) {
	for _, f := range faults {
		ids = append(ids, f.ID)
	}
	return ids
}

// countInBackground reports the figure so far with each Snapshot of the window, until stop is called.
func (r *run) countInBackground(ctx context.Context, from, to time.Time) (stop func()) {
	value, err := expect.CompileValue(r.Value)
	if err != nil { // a command has no figure before the end
		return func() {}
	}

	seen := r.steps.Seen
	count := func(s telemetry.Snapshot) bool {
		if now, ok := value.Measure(seen.Period(from, s.Time)); ok {
			r.update(func(t *Trial) { t.Counts = append(slices.Clip(t.Counts), Count{s.Time, now}) })
		}
		return false
	}

	ctx, cancel := context.WithCancel(ctx)
	var counting sync.WaitGroup
	counting.Go(func() { _ = seen.Await(ctx, from, to, count) })
	return func() {
		cancel()
		counting.Wait()
	}
}

// printout is the figure that a command has printed.
type printout struct {
	number    *float64 // nil if there is no command
	isGrowing bool
}

// runCommand returns the figure that a command prints. c can be nil.
func (r *run) runCommand(ctx context.Context, c *format.Command) (p printout, err error) {
	if c == nil {
		return p, nil
	}

	command := *c
	command.Number = &format.Range{}
	output := check.Run(ctx, r.steps.Lab, command)
	if c.Match == "" {
		output.Raw, p.isGrowing = strings.CutPrefix(check.Trimmed(output.Raw), atLeast)
		output.Text = strings.TrimPrefix(output.Text, atLeast)
	}

	result := check.Judge(command, output)
	if result.Value == nil {
		return printout{}, fmt.Errorf("the command in %s gave no figure: %s", command.Node, result.Why)
	}
	p.number = result.Value
	return p, nil
}
