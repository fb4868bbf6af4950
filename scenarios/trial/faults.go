package trial

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const (
	// Lease is how long the faults of a trial last after its process was killed or suspended. An overloaded machine can
	// miss many renewals within that time.
	Lease      = 2 * time.Minute
	renewEvery = 10 * time.Second
)

// ownFault is a fault that the trial has injected.
type ownFault struct {
	telemetry.Fault

	injected time.Time
	expires  time.Time // the earliest end of a fault with its own duration, or zero
	leased   bool
	healed   bool
	// mayEnd is true if the fault is over at once, if a later step has restarted or removed its node, or if its end
	// has spoilt a window already.
	mayEnd bool
}

func (f *ownFault) String() string { return f.Kind + " " + f.Target }

// mustLast reports whether the fault has to be active at a time.
func (f *ownFault) mustLast(at time.Time) bool {
	return !f.healed && !f.mayEnd && (f.expires.IsZero() || at.Before(f.expires))
}

// noteEffect adds a reading of the fault's effect. One verified effect is enough.
func (f *ownFault) noteEffect(verified string) {
	isVerdict := verified == string(wire.Yes) || verified == string(wire.No)
	if isVerdict && f.Verified != string(wire.Yes) {
		f.Verified = verified
	}
}

func (f *ownFault) in(faults []telemetry.Fault) (telemetry.Fault, bool) {
	at := slices.IndexFunc(faults, func(other telemetry.Fault) bool { return other.ID == f.ID })
	if at < 0 {
		return telemetry.Fault{}, false
	}
	return faults[at], true
}

// Inject injects a fault that belongs to the trial. Unless the fault has its own duration, it gets a lease.
func (t *Trial) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	traits := fault.TraitsOf(spec.Kind)
	own := ownFault{injected: t.seen.Now(), mayEnd: traits.Instant}
	switch {
	case spec.For > 0 && !spec.Backstop:
		own.expires = own.injected.Add(spec.For)
	case spec.For == 0 && !traits.Instant && !t.options.Lasting && !t.seen.Simulated():
		spec.For, spec.Backstop, own.leased = Lease, true, true
	}
	if traits.EndsProcess {
		t.confirm(ctx, isOnNodes)
	}

	faults, err := t.Lab.Inject(ctx, spec)

	t.mu.Lock()
	defer t.mu.Unlock()
	t.window.hasFailedInjection = t.window.hasFailedInjection || err != nil
	for _, f := range faults {
		if traits.EndsProcess {
			t.excuse(func(node string) bool { return slices.Contains(f.Nodes, node) })
		}
		own.Fault = f
		t.faults = append(t.faults, new(own))
	}
	return faults, err
}

func isOnNodes(f *ownFault) bool { return fault.TraitsOf(f.Kind).Scope == fault.ScopeNodes }

// excuse lets the faults on some nodes end. The caller holds the lock.
func (t *Trial) excuse(isMeant func(node string) bool) {
	for _, f := range t.faults {
		f.mayEnd = f.mayEnd || (isOnNodes(f) && slices.ContainsFunc(f.Nodes, isMeant))
	}
}

// Adopt makes active faults the trial's own. An earlier trial with Options.Lasting has left them.
func (t *Trial) Adopt(faults []telemetry.Fault) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, f := range faults {
		mayEnd := fault.TraitsOf(f.Kind).Instant || f.Expires != nil
		t.faults = append(t.faults, &ownFault{Fault: f, injected: t.seen.Now(), mayEnd: mayEnd})
	}
}

// Heal heals faults, after checking that they have lasted until now.
func (t *Trial) Heal(ctx context.Context, ids ...string) error {
	t.letGo(ctx, func(f *ownFault) bool { return slices.Contains(ids, f.ID) })
	return t.Lab.Heal(ctx, ids...)
}

// HealAll is like Heal for every fault of the lab.
func (t *Trial) HealAll(ctx context.Context) error {
	t.letGo(ctx, func(*ownFault) bool { return true })
	return t.Lab.HealAll(ctx)
}

// letGo takes a last reading of faults that are about to be healed, and ends their lease.
func (t *Trial) letGo(ctx context.Context, isMeant func(*ownFault) bool) {
	if deadline, ok := ctx.Deadline(); ok { // a slow reading must leave time for the healing
		var cancel func()
		ctx, cancel = context.WithTimeout(ctx, time.Until(deadline)/2)
		defer cancel()
	}
	t.confirm(ctx, isMeant)

	t.mu.Lock()
	defer t.mu.Unlock()
	for _, f := range t.faults {
		f.healed = f.healed || isMeant(f)
	}
}

// active returns some of the faults that the trial has not healed.
func (t *Trial) active(isMeant func(*ownFault) bool) []*ownFault {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.faults), func(f *ownFault) bool { return f.healed || !isMeant(f) })
}

// confirm checks the trial's faults, unless none of those that are meant is active.
func (t *Trial) confirm(ctx context.Context, isMeant func(*ownFault) bool) {
	if len(t.active(isMeant)) > 0 {
		t.readFaults(ctx)
	}
}

// readFaults returns the lab's faults, and spoils the window if one of the trial's own has ended. It asks the lab
// itself, because Snapshots can be seconds late.
func (t *Trial) readFaults(ctx context.Context) []telemetry.Fault {
	own := t.active(func(*ownFault) bool { return true })
	faults, err := t.Faults(ctx)
	now := t.seen.Now()

	t.mu.Lock()
	defer t.mu.Unlock()
	for _, f := range own {
		found, isActive := f.in(faults)
		hadHalted := fault.TraitsOf(f.Kind).Halts() && f.Verified == string(wire.Yes)
		isRevived := hadHalted && found.Verified == string(wire.No)
		f.noteEffect(found.Verified)

		switch {
		case f.healed || f.mayEnd:
		case err != nil:
			t.window.spoil(Unseen, f.injected, "the lab's faults could not be read: %v", err)
		case f.mustLast(now) && (!isActive || isRevived), t.endedBeforeExpiry(f):
			f.mayEnd = true
			t.window.spoil(Ended, f.injected, "the fault %s ended before the measurement did", f)
		}
	}
	return faults
}

// endedBeforeExpiry reports whether the Snapshots show that a fault with its own duration has not lasted that long.
func (t *Trial) endedBeforeExpiry(f *ownFault) bool {
	shows := func(s telemetry.Snapshot) bool {
		_, isActive := f.in(s.Faults)
		return isActive
	}
	during := t.seen.Between(f.injected, f.expires.Add(-1))
	return slices.ContainsFunc(during, shows) && !shows(during[len(during)-1])
}

// Effect returns what has been measured of the effect of some of the trial's faults: no if one has had none, yes if
// one has had an effect, and otherwise unknown.
func (t *Trial) Effect(ctx context.Context, faults []telemetry.Fault) wire.Verdict {
	isMeant := func(f *ownFault) bool {
		_, found := f.in(faults)
		return found
	}
	t.confirm(ctx, isMeant)

	t.mu.Lock()
	defer t.mu.Unlock()
	effect := wire.Unknown
	for _, f := range t.faults {
		if isMeant(f) && effect != wire.No {
			if verdict := t.effectOf(f); verdict == wire.Yes || verdict == wire.No {
				effect = verdict
			}
		}
	}
	return effect
}

// effectOf adds the readings in the Snapshots to those of a fault. The caller holds the lock.
func (t *Trial) effectOf(f *ownFault) wire.Verdict {
	for _, s := range t.seen.Since(f.injected) {
		shown, _ := f.in(s.Faults)
		f.noteEffect(shown.Verified)
	}
	return wire.Verdict(f.Verified)
}

// holdLease renews the leases of the trial's faults until end is called, even if ctx has ended.
func (t *Trial) holdLease(ctx context.Context) (end func()) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	var holding sync.WaitGroup
	holding.Go(func() {
		for stoppable.Sleep(ctx, renewEvery) == nil {
			t.renew(ctx)
		}
	})

	return func() {
		cancel()
		holding.Wait()
	}
}

func (t *Trial) renew(ctx context.Context) {
	var ids []string
	for _, f := range t.active(func(f *ownFault) bool { return f.leased }) {
		ids = append(ids, f.ID)
	}
	if len(ids) == 0 {
		return
	}

	ctx, cancel := context.WithTimeout(ctx, Lease/3)
	defer cancel()
	_ = t.RenewFaults(ctx, Lease, ids...) // the next renewal tries again, and Check reports a fault that has expired
}
