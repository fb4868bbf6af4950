package simulate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Lab is a simulated lab without a scenario. Its time only passes while Snapshots are read. It is not safe for
// concurrent use.
type Lab struct {
	trial.Alone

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
func (l *Lab) Faults(ctx context.Context) ([]telemetry.Fault, error) { return l.player.Faults(ctx) }

// Heal ends faults. Those that have ended already are ignored.
func (l *Lab) Heal(ctx context.Context, ids ...string) error { return l.player.Heal(ctx, ids...) }

// Run returns an error, because simulated nodes have no programs.
func (*Lab) Run(context.Context, string, []string, string, io.Writer) (int, error) {
	return 0, errors.New("this lab cannot run commands")
}

// PrivateLogs returns an errors.ErrUnsupported.
func (*Lab) PrivateLogs(context.Context, string, engine.LogSpec, io.Writer, io.Writer) error {
	return errNotSimulated
}

// StartNode returns an errors.ErrUnsupported. The fault restart also starts a simulated node.
func (*Lab) StartNode(context.Context, string) error { return errNotSimulated }
