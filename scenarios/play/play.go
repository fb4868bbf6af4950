// Package play plays a scenario on a running lab and returns its record.
//
//	run, err := play.Run(ctx, lab, scenario, play.Options{Progress: show})
//	run.Verdict // holds, fails or unknown
//
// The run always heals its faults at the end, even if it is interrupted. It is one window of a trial: if something
// disturbs the run, the results after that moment are unknown.
package play

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Lab is the part of a running lab that a scenario uses.
type Lab interface {
	trial.Lab
	// Snapshots yields Snapshots until ctx ends or the lab is permanently lost.
	Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]
	StartTraffic(ctx context.Context, specs ...workload.Spec) error
	StopTraffic(ctx context.Context) error
	// RecordHistory lets clients in the lab use it, and writes their history to w. It returns after the history's
	// duration.
	RecordHistory(ctx context.Context, spec drive.Spec, w io.Writer) error
}

// Options configure a run.
type Options struct {
	// Scenario and Project are the names of the scenario and the project in the record.
	Scenario, Lab, Project string
	// Seed replaces the scenario's seed if it is not 0.
	Seed uint64
	// Entry selects one of the scenario's runs.
	Entry       script.Compare
	Environment record.Environment
	// HistoryFile creates a file for a history next to the record. If it is nil, histories are kept only in memory.
	HistoryFile func(name string) (io.WriteCloser, error)
	// Check can refuse the run once its traffic has started. It may be nil.
	Check func(context.Context) error
	// Progress is called with each event, by one goroutine at a time. It may be nil.
	Progress func(Event)
}

// The kinds of events.
const (
	EventSettle = "settle"
	EventPhase  = step.EventPhase
	EventStep   = step.EventStep
	EventWait   = step.EventWait // a step waits for its condition
	EventSample = "sample"
	EventEnd    = "end"
)

// Event is an event during a run.
type Event struct {
	Kind  string
	At    time.Duration // since the start of the run
	Total time.Duration // planned length of the run
	Phase string
	Text  string
	Step  *record.Step        // EventStep
	Now   *telemetry.Snapshot // EventSample
}

// settleTimeout is how long the lab may take to become steady.
const settleTimeout = time.Minute

// ErrUnsettled means that the lab did not become steady before the first phase.
var ErrUnsettled = errors.New("the lab did not become steady")

// Run plays the scenario. The record contains the results even if the run was interrupted or a part of it failed. Run
// returns an error only if the run did not start.
func Run(ctx context.Context, lab Lab, s *script.Scenario, options Options) (record.Record, error) {
	expectations, err := s.Expectations(options.Entry)
	if err != nil {
		return record.Record{}, err
	}
	seed := s.Seed
	if options.Seed != 0 {
		seed = options.Seed
	}
	p := &player{lab: lab, script: s, options: options, seed: seed}
	if p.options.Progress == nil {
		p.options.Progress = func(Event) {}
	}
	seen := observe.Watch(context.WithoutCancel(ctx), lab, observe.Options{Receive: p.receive})
	defer seen.Close()
	guard, err := trial.Begin(ctx, lab, seen, trial.Options{})
	if err != nil {
		return record.Record{}, err
	}
	defer guard.End()

	steps := guard.Steps()
	steps.Seed, steps.TrafficChanged = seed, s.Workloads != nil
	if err = p.prepare(ctx); err == nil && options.Check != nil {
		err = options.Check(ctx)
	}
	if err == nil {
		guard.Open(ctx)
		err = p.settle(ctx, seen)
	}
	if err != nil {
		_ = steps.Undo(ctx) // err is the cause
		return record.Record{}, err
	}
	start := seen.Last()
	p.begin()
	histories := p.startHistories(ctx)
	steps.Play(ctx, s.Phases, expectations, &p.record, func(e step.Event) {
		p.tell(Event{Kind: e.Kind, Phase: e.Phase, Text: e.Text, Step: e.Step})
	})
	var spoilt trial.Spoilt
	if ctx.Err() == nil {
		spoilt = guard.Check(ctx)
	}
	if p.record.Error == "" { // before Undo, which ends the scenario's traffic
		p.note(steps.HealOwn(ctx))
		p.record.Unrecovered = unrecovered(ctx, seen, start.Time)
	}
	p.note(steps.Undo(ctx))
	p.record.Histories = histories.wait(ctx, p.record.Faults)
	p.note(p.record.Draw(s.Figures))
	p.record.Judge(expectations)
	if spoilt.Cause != "" {
		p.record.Spoil(spoilt.Since, spoilt.Why)
	}
	p.tell(Event{Kind: EventEnd, Text: string(p.record.Verdict)})
	return p.record, nil
}

// player is a run in progress.
type player struct {
	lab     Lab
	script  *script.Scenario
	options Options
	seed    uint64

	telling sync.Mutex
	record  record.Record
}

func (p *player) tell(e Event) {
	p.telling.Lock()
	defer p.telling.Unlock()
	e.Total = p.script.Length()
	if !p.record.Start.IsZero() {
		e.At = time.Since(p.record.Start)
	}
	p.options.Progress(e)
}

// receive reports a Snapshot, and returns what the record keeps of it.
func (p *player) receive(s telemetry.Snapshot) telemetry.Snapshot {
	p.tell(Event{Kind: EventSample, Now: &s})
	return telemetry.ForGrading(s)
}

// note keeps the first error of the run.
func (p *player) note(err error) {
	if err != nil && p.record.Error == "" {
		p.record.Error = err.Error()
	}
}

// prepare heals all faults, and starts the scenario's own traffic or restores the lab's.
func (p *player) prepare(ctx context.Context) error {
	if err := p.lab.HealAll(ctx); err != nil {
		return fmt.Errorf("heal the lab before the run: %w", err)
	}
	if p.script.Workloads != nil {
		if err := p.lab.StopTraffic(ctx); err != nil {
			return fmt.Errorf("stop the lab's own traffic: %w", err)
		}
		specs := make([]workload.Spec, len(p.script.Workloads))
		for i, w := range p.script.Workloads {
			if w.Seed == 0 {
				w.Seed = p.seed
			}
			specs[i] = w
		}
		if err := p.lab.StartTraffic(ctx, specs...); err != nil {
			return fmt.Errorf("start the scenario's traffic: %w", err)
		}
	} else if err := p.lab.RestoreTraffic(ctx); err != nil {
		return fmt.Errorf("restore the lab's own traffic: %w", err)
	}
	return nil
}

// settle waits until the lab has been steady for the scenario's time.
func (p *player) settle(ctx context.Context, seen *observe.Buffer) error {
	calm := observe.Steady(p.script.Settle.Std(), unrest)
	err := seen.Await(ctx, seen.Last().Time.Add(-1), seen.Now().Add(settleTimeout), func(s telemetry.Snapshot) bool {
		told := calm.Why()
		reached := calm.Reached(s)
		if calm.Why() != told {
			p.tell(Event{Kind: EventSettle, Text: calm.Why()})
		}
		return reached
	})
	if err == nil {
		return nil
	}

	why := cmp.Or(calm.Why(), "too few Snapshots arrived")
	if hostload.ExcusesLateness(hostload.Of(seen.Since(time.Time{}))) {
		why += ", and " + hostload.Mark
	}
	return fmt.Errorf("%w: %s: %w", ErrUnsettled, why, err)
}

// unrest returns why a lab is not steady, or "" if it is.
func unrest(s telemetry.Snapshot) string {
	if why := observe.Unready(s); why != "" {
		return why
	}
	if len(s.Faults) > 0 {
		return fmt.Sprintf("the fault %s %s is active", s.Faults[0].Kind, s.Faults[0].Target)
	}
	if s.Concealed {
		return "an incident is under way"
	}
	if connecting(s.Sources) {
		return "the measurements have not started"
	}
	return ""
}

// connecting reports whether a source of requests has neither sent a report nor failed yet. On a busy machine that
// takes seconds, which the first phase would lack. Only labs on an engine have these sources.
func connecting(sources []telemetry.Source) bool {
	heard := map[string]bool{}
	for _, s := range sources {
		if s.Node == "" {
			heard[s.Name] = s.State != telemetry.SourceAbsent || s.Text != ""
		}
	}
	return heard[telemetry.SourceEngine] && (!heard["traffic"] || !heard[telemetry.SourceRequests])
}

func (p *player) begin() {
	r := &p.record
	r.Scenario, r.Title, r.Summary = p.options.Scenario, p.script.Title, p.script.Summary
	r.Lab, r.Project, r.Seed, r.Environment = p.options.Lab, p.options.Project, p.seed, p.options.Environment
	r.Variant = p.script.Variant
	if p.options.Entry.Variant != "" {
		r.Variant = p.options.Entry.Variant
	}
	if name := p.options.Entry.Name; name != "" {
		r.Title += ": " + name
	}
	p.telling.Lock()
	r.Start = time.Now()
	p.telling.Unlock()
}
