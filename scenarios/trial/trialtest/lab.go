package trialtest

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// injectionTakes is the time before and after an injection, so that even a quick runner gets Snapshots of both.
const injectionTakes = 1100 * time.Millisecond

// disturbance is what happens to a lab with each fault that a runner injects.
type disturbance struct {
	heals, blunts, addsFault, changesTraffic, replacesNodes bool

	unseenFor time.Duration // no Snapshot arrives
	waited    float64       // in each Snapshot, from the start
	refusal   error         // of Reserve
}

// Inner is the part of a runner's own fake lab that a Lab disturbs.
type Inner interface {
	step.Injector
	Faults(ctx context.Context) ([]telemetry.Fault, error)
}

// Lab disturbs a runner's fake lab. A test embeds it in a struct, and the fake one level deeper, so that the methods of
// the Lab take precedence.
type Lab struct {
	disturbance

	inner  Inner
	source observe.SourceFunc

	mu            sync.Mutex
	injected      []fault.Spec // except those that are over at once
	changes       int          // calls that inject or heal
	reservations  int
	wasUnreserved bool
	unseenUntil   time.Time
}

// Around sets the fake lab and its stream of Snapshots, and returns the Lab.
func (l *Lab) Around(inner Inner, source observe.SourceFunc) *Lab {
	l.inner, l.source = inner, source
	return l
}

// Reserve implements trial.Guard.
func (l *Lab) Reserve(context.Context) (func(), error) {
	if l.refusal != nil {
		return nil, l.refusal
	}

	l.locked(func() { l.reservations++ })
	return sync.OnceFunc(func() { l.locked(func() { l.reservations-- }) }), nil
}

// RenewFaults implements trial.Guard.
func (*Lab) RenewFaults(context.Context, time.Duration, ...string) error { return nil }

// TrafficRevision implements trial.Guard.
func (l *Lab) TrafficRevision(context.Context) (int64, error) {
	if !l.changesTraffic {
		return 0, nil
	}
	return int64(l.disturbances()), nil
}

// Inject injects a fault, and then disturbs the lab.
func (l *Lab) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	l.locked(func() { l.changes++ })
	if fault.TraitsOf(spec.Kind).Instant {
		return l.inner.Inject(ctx, spec)
	}

	time.Sleep(injectionTakes)
	faults, err := l.inner.Inject(ctx, spec)
	l.locked(func() {
		l.injected, l.unseenUntil = append(l.injected, spec), time.Now().Add(l.unseenFor)
		l.wasUnreserved = l.wasUnreserved || l.reservations == 0
	})
	for _, f := range faults {
		if l.heals {
			err = errors.Join(err, l.inner.Heal(ctx, f.ID))
		}
	}

	time.Sleep(l.unseenFor + injectionTakes)
	return l.withEffect(faults), err
}

// Heal heals faults of the fake lab.
func (l *Lab) Heal(ctx context.Context, ids ...string) error {
	l.locked(func() { l.changes++ })
	return l.inner.Heal(ctx, ids...)
}

// HealAll heals all faults of the fake lab.
func (l *Lab) HealAll(ctx context.Context) error {
	faults, err := l.inner.Faults(ctx)
	var ids []string
	for _, f := range faults {
		ids = append(ids, f.ID)
	}
	return errors.Join(err, l.Heal(ctx, ids...))
}

// Faults returns the disturbed faults of the fake lab.
func (l *Lab) Faults(ctx context.Context) ([]telemetry.Fault, error) {
	faults, err := l.inner.Faults(ctx)
	return l.withStranger(l.withEffect(faults)), err
}

// Snapshots yields the disturbed Snapshots of the fake lab.
func (l *Lab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range l.source(ctx) {
			var isUnseen bool
			l.locked(func() { isUnseen = time.Now().Before(l.unseenUntil) })
			if !isUnseen && !yield(l.disturbed(s), err) {
				return
			}
		}
	}
}

func (l *Lab) disturbed(s telemetry.Snapshot) telemetry.Snapshot {
	s.Waited, s.Faults = l.waited, l.withStranger(l.withEffect(s.Faults))
	if l.replacesNodes {
		s.Nodes = slices.Clone(s.Nodes)
		s.Nodes[0].ID += fmt.Sprint("-", l.disturbances())
	}
	return s
}

func (l *Lab) withEffect(faults []telemetry.Fault) []telemetry.Fault {
	faults = slices.Clone(faults)
	for i, f := range faults {
		if l.blunts && !fault.TraitsOf(f.Kind).Instant {
			faults[i].Verified = string(wire.No)
		}
	}
	return faults
}

func (l *Lab) withStranger(faults []telemetry.Fault) []telemetry.Fault {
	if n := l.disturbances(); l.addsFault && n > 0 {
		return append(faults, telemetry.Fault{ID: fmt.Sprint("stranger-", n), Kind: "pause", Target: "stranger"})
	}
	return faults
}

// disturbances returns how often the lab has been disturbed.
func (l *Lab) disturbances() (n int) {
	l.locked(func() { n = len(l.injected) })
	return n
}

func (l *Lab) locked(do func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	do()
}
