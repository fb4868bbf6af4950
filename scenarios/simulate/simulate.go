// Package simulate plays a scenario in virtual time, as a discrete-event simulation of its lab. It returns the same
// kind of record as a run on the lab:
//
//	m := model.Of(lab)
//	run, err := simulate.Run(ctx, lab, m, scenario, simulate.Options{Scenario: "shard-loss", Start: time.Now()})
//	run.Verdict // holds, fails or unknown
//
// Traffic uses the schedules, keys and counts of the traffic client. Services are queues (package queueing) that the
// model describes. Results that the simulation does not cover are unknown in the record and never guessed:
// docs/simulation.md lists them.
package simulate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// Options configure a run.
type Options struct {
	// Scenario is the scenario's name for the record.
	Scenario string
	// Seed replaces the scenario's seed if it is not 0.
	Seed uint64
	// Entry selects one of the scenario's runs.
	Entry script.Compare
	// Start is the start time in the record. The simulation itself uses no clock.
	Start       time.Time
	Environment record.Environment
}

// Project is the project name in records of simulations.
const Project = "simulated"

// interval is the time between Snapshots, as on a running lab.
const interval = 500 * time.Millisecond

// Run plays the scenario on a model of its lab. If ctx ends early, the record contains the results up to that time.
func Run(ctx context.Context, lab *labs.Lab, m *model.Model, s *script.Scenario, options Options) (record.Record, error) {
	expectations, err := s.Expectations(options.Entry)
	if err != nil {
		return record.Record{}, err
	}
	p, err := newPlayer(lab, m, s, cmp.Or(options.Seed, s.Seed), options.Start)
	if err != nil {
		return record.Record{}, err
	}
	p.record = record.Record{Scenario: options.Scenario, Title: s.Title, Summary: s.Summary, Lab: lab.Slug, Project: Project, Variant: lab.Variant, Seed: p.seed,
		Start: options.Start, Environment: options.Environment}
	if options.Entry.Name != "" {
		p.record.Title += ": " + options.Entry.Name
	}
	p.advance(ctx, p.begin) // let the traffic reach a steady state, like on a running lab
	steps := &step.Runner{Lab: p, Seen: p.seen, Seed: p.seed}
	steps.Play(ctx, s.Phases, expectations, &p.record, func(step.Event) {})
	p.finish(expectations)
	return p.record, nil
}

// newPlayer creates the simulated lab with the traffic of a scenario.
func newPlayer(lab *labs.Lab, m *model.Model, s *script.Scenario, seed uint64, start time.Time) (*player, error) {
	p := &player{lab: lab, script: s, seed: seed, begin: s.Settle.Std(), next: interval}
	p.seen = observe.New(p)
	p.origin = start.Add(-p.begin)
	workloads := Workloads(lab, s)
	if len(workloads) == 0 {
		return nil, errors.New("simulate: neither the scenario nor the lab has traffic")
	}
	var err error
	if p.world, err = newWorld(lab, m, workloads, p.seed); err != nil {
		return nil, fmt.Errorf("simulate %s: %w", lab.Slug, err)
	}
	return p, nil
}

// player is a run in progress. All its times are since the start of the simulation.
type player struct {
	step.NoSender

	lab    *labs.Lab
	script *script.Scenario
	seed   uint64
	world  *world
	origin time.Time     // start of the simulation
	begin  time.Duration // start of the record
	next   time.Duration // time of the next Snapshot

	standing []*standing
	faults   int               // number of faults so far, for their IDs
	events   []telemetry.Event // events since the last Snapshot
	seen     *observe.Buffer
	nodes    []telemetry.Node   // nodes of the last Snapshot
	links    [][]telemetry.Link // links of each Snapshot
	record   record.Record
	gaps     []gap // of the steps that were played, but not as the lab plays them
}

// advance moves the time forward: requests arrive, faults end, and Snapshots are taken. It stops early if ctx ends.
func (p *player) advance(ctx context.Context, until time.Duration) {
	for ctx.Err() == nil {
		at := min(until, p.next)
		var ending *standing
		for _, f := range p.standing {
			if f.until <= at {
				at, ending = f.until, f
			}
		}
		var due *source
		for _, s := range p.world.sources {
			if !s.paused && s.due <= at {
				at, due = s.due, s
			}
		}
		p.world.Run(at)
		switch {
		case due != nil:
			p.world.arrive(due)
		case ending != nil:
			p.heal(ending.ID)
		case at == p.next:
			p.snapshot()
			p.next += interval
		default:
			return
		}
	}
}

// finish judges the expectations.
func (p *player) finish(expectations []expect.Expectation) {
	for _, h := range p.script.Histories {
		p.record.Histories = append(p.record.Histories, record.History{Name: string(h.Model),
			Result: history.Result{Model: h.Model, Verdict: expect.Unknown, Why: []string{"a simulation cannot record a history of its clients"}}})
	}
	if err := p.record.Draw(p.script.Figures); err != nil {
		p.record.Error = err.Error()
	}
	p.record.Judge(expectations)
	withholdLeaders(&p.record)
	if gap, found := p.firstGap(); found {
		gap.withhold(&p.record)
	}
	p.illustrate(p.links[len(p.links)-len(p.record.Snapshots):])
}

// Workloads returns the traffic of a scenario: its own workloads, or those that start with the lab.
func Workloads(lab *labs.Lab, s *script.Scenario) []workload.Spec {
	if s.Workloads != nil {
		return s.Workloads
	}
	var own []workload.Spec
	for _, w := range lab.Workloads() {
		if !w.Manual {
			own = append(own, w)
		}
	}
	return own
}
