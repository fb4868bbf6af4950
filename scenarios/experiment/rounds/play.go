package rounds

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

const (
	// slowestQuantile is the percentile that stands for the slowest responses.
	slowestQuantile = 0.9
	// maxIdleFailures is the share of requests that may fail on both sides without the fault, if the machine is busy.
	maxIdleFailures = 0.02
)

// serving is the step that waits until a project has started, even if it has no healthchecks.
var serving = format.Step{Until: "errors < 50% for 2s", Within: workload.Duration(time.Minute)}

// Player plays one round of a side that has just started: Serve, Healthy, and then Play. The caller lets both sides
// finish each part before the next one begins, so that no start falls into a measurement. FollowCalls ends the round.
type Player struct {
	Plan

	Label string
	Lab   experiment.Lab  // the running copy of the side
	Seen  *observe.Buffer // from Watch
	// Tell gets a few words on what is going on. It is called from several goroutines.
	Tell func(string)
}

// Serve waits until the side serves requests. If it does not, the round has a Problem. The error is that of ctx.
func (p Player) Serve(ctx context.Context) (r Round, err error) {
	p.Tell("waiting until it serves requests")
	runner := step.Runner{Lab: p.Lab, Seen: p.Seen}
	if err := runner.Do(ctx, step.Of(serving)).Err; err != nil {
		r.Trial = experiment.Trial{Design: p.Label, Spared: true, Seen: p.Seen.Since(time.Time{})}
		r.Trial.Problem = err.Error()
		if hostload.ExcusesLateness(hostload.Of(r.Trial.Seen)) {
			r.Trial.Problem = hostload.Mark
		}
	}
	return r, context.Cause(ctx)
}

// Healthy measures the side without the fault. The error is that of ctx.
func (p Player) Healthy(ctx context.Context) (Round, error) {
	e := p.Experiment
	e.Settle, e.Price = 0, nil

	order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: p.Label, Spared: true}, IsUntouched: true}
	r, err := p.try(ctx, order)
	if err == nil && r.Problem() == "" {
		p.completeSamples(ctx, r.during)
	}
	return r, err
}

// RequireInvariants returns an error if an invariant cannot be measured in the healthy side.
func (p Player) RequireInvariants(ctx context.Context) error {
	p.Tell("checking the invariants")
	_, err := p.invariants().Require(ctx, p.Invariants)
	return err
}

// Play injects the fault, heals it, waits until the side works as in its healthy measurement, and checks the
// invariants. The error is that of ctx.
func (p Player) Play(ctx context.Context, healthy Round) (Round, error) {
	order := experiment.Order{Experiment: p.Experiment, Trial: experiment.Trial{Design: p.Label}, AtRest: true}
	r, err := p.try(ctx, order)
	r.Healthy = &healthy
	if err != nil || r.Trial.Began.IsZero() {
		return r, err
	}

	aftermath, err := trial.Begin(ctx, p.Lab, p.Seen, trial.Options{})
	if err != nil {
		return r, err
	}
	defer aftermath.End()

	p.Tell("healed, waiting for the recovery")
	healed := p.Seen.Now()
	if r.Recovery, err = p.awaitRecovery(ctx, aftermath, healthy.Trial); err != nil {
		r.Trial.Problem, r.Trial.Service = err.Error(), nil
		return r, context.Cause(ctx)
	}
	if r.Recovery.Seconds > 0 && hostload.ExcusesLateness(hostload.Of(p.Seen.Since(healed))) {
		r.Trial.Problem = hostload.Mark // the time may be the machine's
	}

	r.Invariants = p.checkInvariants(ctx)
	if !r.isBroken() {
		r.afterwards = p.sampleOnce(ctx)
	}
	if spoilt := aftermath.Check(ctx); spoilt.Cause != "" {
		r.Trial.Problem, r.Trial.Service = spoilt.Why, nil
	}
	r.running = running{seen: p.Seen, healed: healed, played: p.Seen.Now()}
	return r, context.Cause(ctx)
}

func (p Player) invariants() invariant.Lab {
	return invariant.Lab{Seen: p.Seen, Nodes: p.Lab, DefaultWithin: p.patience()}
}

// checkInvariants gives each invariant its time to come true. A side inherits no violation from its data.
func (p Player) checkInvariants(ctx context.Context) (readings []invariant.Reading) {
	from := p.Seen.Now()
	for _, i := range p.Invariants {
		p.Tell("checking that " + i.Name)
		readings = append(readings, p.invariants().Await(ctx, i, invariant.Reading{}, from))
	}
	return readings
}

// try runs a trial, which heals its own faults in the end, and reads responses during its window.
func (p Player) try(ctx context.Context, o experiment.Order) (r Round, err error) {
	o.Experiment.Lasts, o.Trial.Paired = false, true
	reader := p.readInBackground(ctx)
	r.Trial, err = experiment.Run(ctx, p.Lab, p.Seen, o, func(t experiment.Trial) {
		reader.follow(t)
		p.Tell(t.Progress(p.Seen.Now()))
	})
	r.during = reader.stop()

	window := period.Span{From: r.Trial.From, To: r.Trial.To, Loose: true}
	if requests, known := period.Of(r.Trial.Seen, period.Workloads(""), window); known {
		r.Slowest, _ = period.Percentile(requests.Waits(), slowestQuantile)
	}
	r.calls = callsIn(r.Trial)
	return r, err
}

// window returns the measured period of a trial.
func window(t experiment.Trial) expect.Run {
	return observe.Recorded(t.Seen).Period(t.From, t.To)
}

func (r Round) waits() hostload.Disturbance {
	return hostload.Of(period.Until(window(r.Trial).Snapshots, r.Trial.To))
}

// Problem returns why a round proves nothing, or "". A round without the experiment's own figure still shows harms.
func (r Round) Problem() string {
	due, _ := r.requests()
	switch {
	case r.Trial.Service == nil:
		return r.Trial.Problem
	case r.Trial.WasBusy(), hostload.ExcusesLateness(r.waits()):
		return hostload.Mark
	case due == 0:
		return "no requests were sent"
	}
	return ""
}

// Overloaded reports whether both sides fail requests without the fault, while their programs wait for a processor.
func Overloaded(control, own Round) bool {
	suffers := func(r Round) bool { return r.failedShare() > maxIdleFailures && r.waits().Warning() != "" }
	return suffers(control) && suffers(own)
}
