// Package step changes a lab: it injects and heals faults, changes traffic, runs commands, waits, and stops at calls.
// Scenarios, their simulations, exercises, lessons, incidents, explorations and sweeps all use its Runner.
// docs/checks.md describes the keys.
package step

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

const (
	// UntilTimeout is the default for a step with until or await.
	UntilTimeout = time.Minute
	undoTimeout  = 30 * time.Second
	commandPause = time.Second
)

// Step is an action. The step of a scenario has all keys.
type Step = script.Step

// Of returns the Step for a step in lab.yaml or incidents.yaml.
func Of(s format.Step) Step {
	step := Step{
		Inject: s.Inject, Run: (*script.Command)(s.Run), Wait: s.Wait, Until: s.Until, Within: s.Within,
		Send: s.Send, Await: s.Await, Release: s.Release,
	}
	if s.Heal {
		step.Heal = "all"
	}
	if t := s.Traffic; t != nil {
		step.Traffic = &script.Traffic{Workload: t.Workload, Rate: &t.Rate}
	}
	return step
}

// Lab is what steps change. A method returns an errors.ErrUnsupported if the lab cannot do it.
type Lab interface {
	check.Nodes
	Injector
	Sender
	// Faults returns the active faults, with the number of requests that they have hit.
	Faults(ctx context.Context) ([]telemetry.Fault, error)
	HealAll(ctx context.Context) error
	// SetTraffic changes a workload, or all of them if the name is empty.
	SetTraffic(ctx context.Context, name string, change workload.Change) error
	// RestoreTraffic restores the lab's own traffic to what it was when the lab started.
	RestoreTraffic(ctx context.Context) error
	// Scale changes the number of nodes of services, and waits until they are ready.
	Scale(ctx context.Context, counts map[string]int) error
}

// Runner carries out steps one after another, and remembers what it has to undo.
type Runner struct {
	Lab  Lab
	Seen *observe.Buffer
	// Seed determines the targets of random faults. If it is 0, the lab chooses them.
	Seed uint64
	// Expiry is how long a fault lasts unless it is healed, for steps outside a trial. 0 leaves that to the Lab.
	Expiry time.Duration
	// TrafficChanged makes Undo restore the lab's own traffic.
	TrafficChanged bool
	// Latest is what the last user has got for whom a step has waited. A step with again repeats their request.
	Latest *response.Reply
	// RepeatsSuccess lets a step with again also repeat a request that has succeeded.
	RepeatsSuccess bool

	number   int                 // of the current step in a scenario
	injected []string            // IDs of all faults
	named    map[string][]string // IDs of faults by step
	calls    calls
	control  control

	baselines map[string]invariant.Reading // by the text of the invariant
}

// Outcome is what a step has done.
type Outcome struct {
	Faults []telemetry.Fault
	Drawn  bool   // the targets of the faults were chosen at random
	Output string // of a command, or why a request that await has waited for has failed
	// Ended is the result of a command that has run to its end, or nil.
	Ended *check.Output
	// Replies are what the users have got that await has waited for.
	Replies []response.Reply
	// Err is why the step did not succeed. check.VerdictOf tells whether that is a failure of the lab.
	Err error
}

// Do carries out a step now. Its keys at and when are for Play.
func (r *Runner) Do(ctx context.Context, s Step) Outcome {
	var err error
	switch {
	case s.Inject != nil:
		return r.inject(ctx, s)
	case s.Run != nil && s.Invariant != "":
		return r.checkInvariant(ctx, s)
	case s.Run != nil:
		return r.run(ctx, s)
	case s.Send != nil:
		err = r.send(ctx, *s.Send)
	case s.Await != "":
		return r.await(ctx, s)
	case s.Release:
		err = r.release(ctx)
	case s.Heal == "all":
		err = r.Lab.HealAll(ctx)
	case s.Heal != "" && len(r.named[s.Heal]) == 0:
		err = check.Unmeasured(fmt.Errorf("step %s did not inject a fault", s.Heal))
	case s.Heal != "":
		err = r.Lab.Heal(ctx, r.named[s.Heal]...)
	case s.Traffic != nil:
		r.TrafficChanged = true
		err = r.Lab.SetTraffic(ctx, s.Traffic.Workload, s.Traffic.Change())
	case s.Scale != nil:
		err = r.Lab.Scale(ctx, s.Scale)
	case s.Until != "":
		err = check.Until(ctx, r.Seen, s.Until, r.Seen.Now().Add(cmp.Or(s.Within.Std(), UntilTimeout)), nil)
	default:
		err = r.Seen.SleepUntil(ctx, r.Seen.Now().Add(s.Wait.Std()))
	}
	return Outcome{Err: err}
}

func (r *Runner) inject(ctx context.Context, s Step) Outcome {
	words, err := r.calls.withCaller(s.Inject)
	if err != nil {
		return Outcome{Err: err}
	}
	spec, err := fault.Parse(words)
	if err != nil {
		return Outcome{Err: err}
	}
	if spec.For == 0 && !fault.TraitsOf(spec.Kind).Instant && r.Expiry > 0 {
		spec.For, spec.Backstop = r.Expiry, true
	}
	if spec.Random && spec.Seed == 0 && r.Seed != 0 {
		spec.Seed = rand.New(rand.NewPCG(r.Seed, uint64(r.number))).Uint64()
	}
	faults, err := r.Lab.Inject(ctx, spec)
	if r.named == nil {
		r.named = map[string][]string{}
	}
	for _, f := range faults {
		r.injected = append(r.injected, f.ID)
		r.named[s.Name] = append(r.named[s.Name], f.ID)
		if fault.TraitsOf(f.Kind).EndsProcess {
			r.control.downed = append(r.control.downed, f.Nodes...)
		}
	}
	r.calls.note(faults)
	return Outcome{Faults: faults, Drawn: spec.Random, Err: err}
}

// run repeats a command until it has the expected result, or the step's time is over.
func (r *Runner) run(ctx context.Context, s Step) (o Outcome) {
	command := format.Command(*s.Run)
	deadline := r.Seen.Now()
	if s.When == "" { // otherwise, within is the timeout of the condition
		deadline = deadline.Add(s.Within.Std())
	}
	// The outcome is that of the last try, whatever has ended them.
	_ = r.Seen.Repeat(ctx, deadline, commandPause, func() bool {
		out := check.Run(ctx, r.Lab, command)
		o = Outcome{Output: out.Text, Err: check.Err(check.Judge(command, out))}
		if out.Err == nil {
			o.Ended = &out
		}
		return o.Err == nil || errors.Is(out.Err, errors.ErrUnsupported)
	})
	return o
}

// Changed reports whether there is anything to undo.
func (r *Runner) Changed() bool {
	return len(r.injected) > 0 || len(r.calls.users) > 0 || r.TrafficChanged
}

// Undo ends the requests of the steps, heals their faults and restores the lab's own traffic, even if ctx has ended.
// Its error is check.Unmeasured.
func (r *Runner) Undo(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), undoTimeout)
	defer cancel()
	r.calls.cancel()
	first := r.HealOwn(ctx)
	first = cmp.Or(first, r.calls.finish())
	if r.TrafficChanged {
		if err := r.Lab.RestoreTraffic(ctx); err != nil && first == nil {
			first = check.Unmeasured(fmt.Errorf("restore the lab's own traffic: %w", err))
		}
	}
	return first
}

// HealOwn heals the faults that the steps have injected. Undo does that too.
func (r *Runner) HealOwn(ctx context.Context) error {
	if len(r.injected) == 0 {
		return nil
	}

	if err := r.Lab.Heal(ctx, r.injected...); err != nil {
		return check.Unmeasured(fmt.Errorf("heal at the end: %w", err))
	}
	return nil
}
