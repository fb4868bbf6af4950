package simulate

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// Lab is a simulated lab without a scenario. Its time only passes while Snapshots are read. It is not safe for
// concurrent use.
type Lab struct {
	player *player
	read   int // number of Snapshots that were read
}

// Open starts the simulation of a lab with its own traffic.
func Open(lab *labs.Lab, m *model.Model, seed uint64, start time.Time) (*Lab, error) {
	p, err := newPlayer(lab, m, &script.Scenario{}, seed, start)
	if err != nil {
		return nil, err
	}
	return &Lab{player: p}, nil
}

// Now returns the simulated time.
func (l *Lab) Now() time.Time { return l.player.Now() }

// Snapshots returns the lab's Snapshots from now on. Each one takes the time that has passed until then.
func (l *Lab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	p := l.player
	return func(yield func(telemetry.Snapshot, error) bool) {
		for ctx.Err() == nil {
			for all := p.seen.Since(p.origin); l.read < len(all); l.read++ {
				s := all[l.read]
				s.Project = p.lab.Slug
				s.Links = slices.Clone(p.links[l.read])
				for i := range s.Links {
					s.Links[i].Observed = true // requests use all of them
				}
				if !yield(s, nil) {
					l.read++
					return
				}
			}
			p.advance(ctx, p.next)
		}
	}
}

// Inject injects a fault and returns its records.
func (l *Lab) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	faults, err := l.player.Inject(ctx, spec)
	if err != nil {
		return nil, fmt.Errorf("simulate %s: %w", spec.Kind, err)
	}
	return slices.DeleteFunc(faults, func(f telemetry.Fault) bool { return f.ID == "" }), nil
}

// Faults returns the active faults.
func (l *Lab) Faults(context.Context) ([]telemetry.Fault, error) {
	var all []telemetry.Fault
	for _, f := range l.player.standing {
		all = append(all, f.Fault)
	}
	return all, nil
}

// Heal ends faults. Those that have ended already are ignored.
func (l *Lab) Heal(ctx context.Context, ids ...string) error { return l.player.Heal(ctx, ids...) }
