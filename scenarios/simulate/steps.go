package simulate

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// errNotSimulated is the reason for skipping a step.
var errNotSimulated error = notSimulated{}

type notSimulated struct{}

func (notSimulated) Error() string { return "the simulation does not support this" }
func (notSimulated) Unwrap() error { return errors.ErrUnsupported }

// Now implements observe.Clock.
func (p *player) Now() time.Time { return p.origin.Add(p.world.Now()) }

// Wait implements observe.Clock. It returns after the next Snapshot at the latest.
func (p *player) Wait(ctx context.Context, deadline time.Time, _ <-chan struct{}) {
	until := p.next
	if !deadline.IsZero() {
		until = min(until, deadline.Sub(p.origin))
	}
	p.advance(ctx, until)
}

// Inject implements step.Lab.
func (p *player) Inject(_ context.Context, spec fault.Spec) (faults []telemetry.Fault, err error) {
	if spec.Random {
		if spec.Targets, err = p.draw(spec); err != nil {
			return nil, err
		}
	}
	ids, err := p.put(spec)
	if fault.TraitsOf(spec.Kind).Instant && err == nil {
		return []telemetry.Fault{{Kind: spec.Kind, Target: strings.Join(spec.Targets, ",")}}, nil
	}
	for _, f := range p.standing {
		if slices.Contains(ids, f.ID) {
			faults = append(faults, f.Fault)
		}
	}
	return faults, err
}

// Faults implements step.Lab.
func (p *player) Faults(context.Context) ([]telemetry.Fault, error) {
	var all []telemetry.Fault
	for _, f := range p.standing {
		all = append(all, f.Fault)
	}
	return all, nil
}

// Heal implements step.Lab.
func (p *player) Heal(_ context.Context, ids ...string) error {
	for _, id := range ids {
		p.heal(id)
	}
	return nil
}

// HealAll implements step.Lab.
func (p *player) HealAll(context.Context) error {
	for len(p.standing) > 0 {
		p.heal(p.standing[0].ID)
	}
	return nil
}

// SetTraffic implements step.Lab.
func (p *player) SetTraffic(_ context.Context, name string, change workload.Change) error {
	found := false
	for _, s := range p.world.sources {
		if name == "" || name == s.spec.Name {
			found = true
			s.change(p.world.Now(), change)
		}
	}
	if !found {
		return fmt.Errorf("there is no workload %q", name)
	}
	return nil
}

// RestoreTraffic implements step.Lab.
func (*player) RestoreTraffic(context.Context) error { return errNotSimulated }

// Scale implements step.Lab.
func (*player) Scale(context.Context, map[string]int) error {
	return fmt.Errorf("scale: %w", errNotSimulated)
}

// Run implements step.Lab.
func (*player) Run(context.Context, string, []string, string, io.Writer) (int, error) {
	return 0, fmt.Errorf("run: %w", errNotSimulated)
}
