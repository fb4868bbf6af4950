package outcome

import (
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Change is something that was done to the lab, other than an active fault.
type Change struct {
	Kind ChangeKind
	At   time.Time
	// Fault is the one that has ended.
	Fault telemetry.Fault
	// Subject is the workload, the service or the node.
	Subject string
	// From and To are rates per second, or numbers of nodes.
	From, To float64
}

// ChangeKind is the kind of a Change.
type ChangeKind int

// The kinds. One change often brings others of a lower kind with it, as when the end of a fault starts a node.
const (
	NoChange ChangeKind = iota
	Started             // a node runs again, or has been replaced
	Scaled
	RateSet
	FaultEnded
)

const (
	// Recent is how long a change is news, unless trouble has begun in that time and still lasts.
	Recent = 30 * time.Second
	// sideEffects is how long after a change those of a lower kind count as a part of it.
	sideEffects = 5 * time.Second
)

// changes compares each Snapshot with the previous one.
type changes struct {
	latest  Change
	past    []Change  // the new rates and sizes, oldest first
	trouble time.Time // when the current trouble began, or zero
	faults  []telemetry.Fault
	rates   map[string]float64
	// sizes has the number of nodes of each service, and running the ID of each running node, or "" for any other.
	sizes   map[string]int
	running map[string]string
}

func (c *changes) add(s telemetry.Snapshot, troubled bool) {
	if !troubled {
		c.trouble = time.Time{}
	} else if c.trouble.IsZero() {
		c.trouble = s.Time
	}
	if s.Time.Sub(c.latest.At) > Recent && !c.troubleBeganWith(c.latest) {
		c.latest = Change{}
	}

	c.compareNodes(s)
	c.compareRates(s)
	if s.Concealed { // a change may be the incident's cause
		c.past = nil
	}
	if series.WireLost(s) || series.Pending(s, "wire") { // its journal has the faults
		return
	}
	for _, old := range c.faults {
		if !slices.ContainsFunc(s.Faults, func(f telemetry.Fault) bool { return f.ID == old.ID }) {
			c.note(Change{Kind: FaultEnded, At: s.Time, Fault: old})
		}
	}
	c.faults = s.Faults
}

func (c *changes) troubleBeganWith(change Change) bool {
	began := change.At
	if change.Kind == FaultEnded {
		began = change.Fault.Start
	}
	return !c.trouble.Before(began.Add(-sideEffects)) && !c.trouble.After(change.At.Add(Recent))
}

func (c *changes) note(next Change) {
	if next.Kind == Scaled || next.Kind == RateSet {
		c.past = push(c.past, next)
	}
	if next.Kind >= c.latest.Kind || next.At.Sub(c.latest.At) > sideEffects {
		c.latest = next
	}
}

func (c *changes) compareNodes(s telemetry.Snapshot) {
	sizes, running := map[string]int{}, map[string]string{}
	for _, n := range s.Nodes {
		if n.Kind == engine.HelperClient {
			continue
		}

		sizes[n.Service]++
		running[n.Name] = ""
		if n.Phase == engine.PhaseRunning || n.Phase == engine.PhasePaused {
			running[n.Name] = n.Name + n.ID
			if len(c.running) > 0 && c.running[n.Name] != running[n.Name] {
				c.note(Change{Kind: Started, At: s.Time, Subject: n.Name})
			}
		}
	}

	if !maps.Equal(sizes, c.sizes) {
		for _, service := range slices.Sorted(maps.Keys(sizes)) {
			if from, to := c.sizes[service], sizes[service]; from > 0 && from != to {
				c.note(Change{Kind: Scaled, At: s.Time, Subject: service, From: float64(from), To: float64(to)})
			}
		}
	}
	c.sizes, c.running = sizes, running
}

func (c *changes) compareRates(s telemetry.Snapshot) {
	rates := map[string]float64{}
	for _, t := range s.Traffic {
		switch set := t.Setting; {
		case set == nil || set.Rate == nil:
			continue
		case set.Paused:
			rates[t.Workload] = 0
		default:
			rates[t.Workload] = *set.Rate
		}

		if from, known := c.rates[t.Workload]; known && from != rates[t.Workload] {
			c.note(Change{Kind: RateSet, At: s.Time, Subject: t.Workload, From: from, To: rates[t.Workload]})
		}
	}
	c.rates = rates
}
