package trial

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// Cause is a kind of disturbance. Evidence stores it.
type Cause string

// The causes.
const (
	Foreign  Cause = "foreign-fault" // the lab had a fault that is not the trial's
	Traffic  Cause = "traffic"       // something else has started, stopped or changed a workload
	Nodes    Cause = "nodes"         // something else has added, removed or replaced a node
	Unseen   Cause = "unseen"        // ddsctl was suspended, or could not read the lab
	Ended    Cause = "fault-ended"   // a fault of the trial has ended too early
	NoEffect Cause = "no-effect"     // a fault of the trial was measured to have no effect
)

// causes is the order in which a window names its causes. An earlier one can bring about a later one: a suspended
// process loses its lease, for example.
var causes = []Cause{Foreign, Traffic, Nodes, Unseen, Ended, NoEffect}

// Lasts reports whether the lab may still be changed after the window, so that measuring again is not enough.
func (c Cause) Lasts() bool { return c == Foreign || c == Traffic || c == Nodes }

// Spoilt says why a window proves nothing. It is the zero value if the window counts.
type Spoilt struct {
	Cause Cause
	Why   string
	// Since is the time before which nothing was disturbed.
	Since time.Time
}

// Err returns nil if the window counts, and otherwise an error that is check.Unmeasured.
func (s Spoilt) Err() error {
	if s.Cause == "" {
		return nil
	}
	return check.Unmeasured(errors.New(s.Why))
}

// Advice returns what a learner is told after a disturbed measurement. again is the next step, such as "check again".
func Advice(again string) string {
	const free = "This does not count as an attempt, and costs no points."
	return fmt.Sprintf("%s Leave the lab alone while it is measured, and %s.", free, again)
}

// window is the time since the last call of Open or Check.
type window struct {
	opened time.Time
	found  []Spoilt
	// firstFault is the number of faults that the trial has injected in earlier windows.
	firstFault int
	// hasFailedInjection is true if the Snapshots may show a fault of the trial whose ID it has never learnt.
	hasFailedInjection bool
}

func (w *window) spoil(cause Cause, since time.Time, format string, args ...any) {
	w.found = append(w.found, Spoilt{Cause: cause, Why: fmt.Sprintf(format, args...), Since: since})
}

// verdict returns the first of the window's causes, with the earliest time of all.
func (w *window) verdict(allowed []Cause) Spoilt {
	w.found = slices.DeleteFunc(w.found, func(s Spoilt) bool { return slices.Contains(allowed, s.Cause) })
	if len(w.found) == 0 {
		return Spoilt{}
	}

	first := slices.MinFunc(w.found, func(a, b Spoilt) int {
		return slices.Index(causes, a.Cause) - slices.Index(causes, b.Cause)
	})
	first.Since = slices.MinFunc(w.found, func(a, b Spoilt) int { return a.Since.Compare(b.Since) }).Since
	return first
}

// Open starts a new window, whatever has happened in the current one. Call it once the lab has been prepared.
func (t *Trial) Open(ctx context.Context) { t.Check(ctx) }

// Check ends the current window, and returns why it is spoilt. The next window opens at once. A runner can allow
// a cause that its task asks for, or that it judges for each fault by Effect.
func (t *Trial) Check(ctx context.Context, allowed ...Cause) Spoilt {
	t.compareTraffic(ctx)
	active := t.readFaults(ctx)

	t.mu.Lock()
	during := t.seen.Since(t.window.opened)
	t.findForeignFaults(during, active)
	t.findChangedNodes(during)
	t.findBluntFaults(during)
	if gap := hostload.GapIn(during, t.window.opened, t.seen.Now()); gap.Why != "" {
		t.window.spoil(Unseen, gap.From, "%s", gap.Why)
	}
	verdict := t.window.verdict(allowed)
	t.mu.Unlock()

	t.open(active)
	return verdict
}

// open starts a window in a lab that has these faults.
func (t *Trial) open(active []telemetry.Fault) {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.window = window{opened: t.seen.Now(), firstFault: len(t.faults)}
	for _, f := range slices.Concat(active, t.seen.Last().Faults) {
		t.earlier[f.ID] = true
	}
}

// findForeignFaults looks for faults that have appeared during the window, or are active at its end.
func (t *Trial) findForeignFaults(during []telemetry.Snapshot, active []telemetry.Fault) {
	note := func(f telemetry.Fault) {
		if !t.owns(f) {
			t.window.spoil(Foreign, t.window.opened, "there was another fault: %s %s", f.Kind, f.Target)
		}
	}

	for _, f := range active {
		if !t.options.AsFound || !t.earlier[f.ID] {
			note(f)
		}
	}
	for i := 1; i < len(during) && !t.window.hasFailedInjection; i++ {
		for _, f := range during[i].Faults {
			isSame := func(other telemetry.Fault) bool { return other.ID == f.ID }
			if !t.earlier[f.ID] && !slices.ContainsFunc(during[i-1].Faults, isSame) {
				note(f)
			}
		}
		if during[i].Concealed && !during[i-1].Concealed && !t.options.AsFound {
			t.window.spoil(Foreign, t.window.opened, "an incident began during the measurement")
		}
	}
}

// Scale changes the number of nodes of services as a part of the trial.
func (t *Trial) Scale(ctx context.Context, counts map[string]int) error {
	t.confirm(ctx, isOnNodes)

	t.mu.Lock()
	for service := range counts {
		t.scaled[service] = true
	}
	nodes := t.seen.Last().Nodes
	t.excuse(func(name string) bool {
		return slices.ContainsFunc(nodes, func(n telemetry.Node) bool { return n.Name == name && t.scaled[n.Service] })
	})
	t.mu.Unlock()

	return t.Lab.Scale(ctx, counts)
}

// findChangedNodes looks for a container that was added, removed or replaced. A fault does none of that.
func (t *Trial) findChangedNodes(during []telemetry.Snapshot) {
	containers := func(s telemetry.Snapshot) map[string]bool {
		ids := map[string]bool{}
		for _, n := range s.Nodes {
			if !t.scaled[n.Service] {
				ids[n.ID] = true
			}
		}
		return ids
	}

	if before := t.seen.Between(t.began, t.window.opened); len(before) > 0 {
		during = slices.Concat(before[len(before)-1:], during)
	}
	for i := 1; i < len(during); i++ {
		if !maps.Equal(containers(during[i-1]), containers(during[i])) {
			t.window.spoil(Nodes, t.window.opened, "the lab's nodes were changed during the measurement")
			return
		}
	}
}

// findBluntFaults looks for a fault without effect among those that were injected in the window, or found in the lab.
func (t *Trial) findBluntFaults(during []telemetry.Snapshot) {
	for _, f := range t.faults[t.window.firstFault:] {
		if t.effectOf(f) == wire.No {
			t.window.spoil(NoEffect, f.injected, "the fault %s had no effect", f)
		}
	}

	if !t.options.AsFound || len(during) == 0 {
		return
	}
	for _, f := range during[len(during)-1].Faults {
		if f.Verified == string(wire.No) && !t.owns(f) {
			t.window.spoil(NoEffect, t.window.opened, "the fault %s %s had no effect", f.Kind, f.Target)
		}
	}
}

func (t *Trial) owns(f telemetry.Fault) bool {
	return slices.ContainsFunc(t.faults, func(own *ownFault) bool { return own.ID == f.ID })
}
