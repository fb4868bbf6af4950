package rounds

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// slowestQuantile is the percentile that stands for the slowest responses.
	slowestQuantile = 0.9
	// maxIdleFailures is the share of requests that may fail on both sides without the fault, if the machine is busy.
	maxIdleFailures = 0.02
)

// serving is the step that waits until a project has started, even if it has no healthchecks.
var serving = format.Step{Until: "errors < 50% for 2s", Within: workload.Duration(time.Minute)}

// Player plays the rounds of one side.
type Player struct {
	Plan

	Lab  experiment.Lab // the running copy of the side
	Seen *observe.Buffer
	// Tell gets a few words on what is going on. It is called from several goroutines.
	Tell func(string)
}

// Healthy waits until a side that has just started serves requests, and measures it without the fault. The error is
// that of ctx.
func (p Player) Healthy(ctx context.Context, label string) (Round, error) {
	e := p.Experiment
	e.Needs, e.Settle, e.Price = slices.Concat([]format.Step{serving}, e.Needs), 0, nil

	r, err := p.try(ctx, e, experiment.Trial{Design: label, Spared: true})
	if err == nil && r.Problem() == "" {
		p.completeSamples(ctx, r.during)
	}
	return r, err
}

// Play injects the fault, heals it, and waits for the side to recover. isNew says that the side has just been started
// again. The error is that of ctx.
func (p Player) Play(ctx context.Context, s Side, isNew bool) (Round, error) {
	e := p.Experiment
	if isNew {
		e.Needs = slices.Concat([]format.Step{serving}, e.Needs)
	}

	r, err := p.try(ctx, e, experiment.Trial{Design: s.Label})
	if err != nil || r.Trial.Began.IsZero() {
		return r, err
	}

	p.Tell("healed, waiting for the recovery")
	if r.Recovery, err = p.awaitRecovery(ctx, s.Healthy.Trial); err != nil {
		r.Trial.Problem, r.Trial.Service = err.Error(), nil
		return r, context.Cause(ctx)
	}
	if !r.isBroken() {
		r.afterwards = p.sampleOnce(ctx)
	}
	return r, context.Cause(ctx)
}

// try runs a trial, which heals its own faults in the end, and reads responses during its window.
func (p Player) try(ctx context.Context, e format.Experiment, named experiment.Trial) (r Round, err error) {
	e.Lasts, named.Paired = false, true
	reader := p.readInBackground(ctx)
	r.Trial, err = experiment.Run(ctx, p.Lab, p.Seen, experiment.Order{Experiment: e, Trial: named},
		func(t experiment.Trial) {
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

// HarmsHealthy reports whether the change seems to do harm without the fault. One measurement cannot prove that.
func (p Plan) HarmsHealthy(control, own Round) bool {
	usual, changed := experiment.Trial{Healthy: &control.Trial}, experiment.Trial{Healthy: &own.Trial}
	return len(experiment.HarmsOf(p.Experiment, usual, changed)) > 0
}
