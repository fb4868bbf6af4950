// Package hostload decides whether a busy machine excuses a failure.
//
// It does not look at how busy the machine was, but at how long ddsctl's own programs in the lab had to wait for a
// processor. Weigh has the rules, which excuse only lateness. A caller that can measure again does so with Settle.
package hostload

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Mark is the beginning of each warning about a Disturbance.
const Mark = "the machine was busy"

const (
	interval   = 500 * time.Millisecond // between two Snapshots
	noticeable = 0.005                  // seconds; shorter waits also happen on an idle machine
	stall      = 0.25                   // seconds; a wait from which timeouts may expire
	hops       = 3                      // how often a request may have to wait
	minStalled = 0.05                   // the fraction of the time from which stalls explain an error
	skewing    = 0.015                  // seconds; with such waits, a lab is slower than on an idle machine
	starving   = 0.025                  // seconds; with such waits, a lab may get less processor time than it needs
	starved    = 0.04                   // seconds; with such waits, a right solution may miss any time limit
	minPile    = 10                     // open requests; fewer can be there by chance
)

// Disturbance describes how the lab's programs waited for a processor during a measurement. It is the zero value if
// they did not wait noticeably.
type Disturbance struct {
	// Typical is the mean of the longest wait in each Snapshot, and Longest the maximum, both in seconds.
	Typical float64 `json:"typical"`
	Longest float64 `json:"longest"`
	// Stalled is the fraction of the time that was spent in waits that are long enough to make requests fail.
	Stalled float64 `json:"stalled,omitempty"`
	// Backlog is true if the waits were long, and requests piled up without a fault. A lab that lacks processor time
	// has a queue that grows for ever, so the waits no longer limit how much slower it became. On a starved machine,
	// it is also true if most requests have timed out, with or without a fault.
	Backlog bool `json:"backlog,omitempty"`
}

// Of returns the disturbance of the period that the Snapshots cover.
func Of(snapshots []telemetry.Snapshot) Disturbance {
	var d Disturbance
	for _, s := range snapshots {
		waited := s.Waited
		for _, t := range s.Traffic {
			waited = max(waited, t.Late)
		}
		d.Typical += waited / float64(len(snapshots))
		d.Longest = max(d.Longest, waited)
		if waited >= stall {
			d.Stalled += waited / (snapshots[len(snapshots)-1].Time.Sub(snapshots[0].Time) + interval).Seconds()
		}
	}
	if d.Typical < noticeable && d.Stalled == 0 {
		return Disturbance{}
	}
	unexplained := slices.ContainsFunc(snapshots, piledUp) && !slices.ContainsFunc(snapshots, faulty)
	d.Backlog = (d.Typical >= starving && unexplained) || (d.starved() && mostlyTimedOut(snapshots))
	return d
}

// mostlyTimedOut reports whether most requests have failed for lack of time.
func mostlyTimedOut(snapshots []telemetry.Snapshot) bool {
	var late, all float64
	for _, s := range snapshots {
		for _, t := range s.Traffic {
			late += t.Errors["timeout"] + t.Dropped
			all += t.Achieved + t.Dropped
		}
	}
	return late > all/2
}

// piledUp reports whether the requests of more than a second are open in an open loop.
func piledUp(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool {
		return t.Asked > 0 && float64(t.InFlight) > max(t.Asked, minPile)
	})
}

func faulty(s telemetry.Snapshot) bool { return len(s.Faults) > 0 }

// Warning describes the disturbance in a sentence, or returns "" if there was none.
func (d Disturbance) Warning() string {
	if !d.noticed() {
		return ""
	}
	return fmt.Sprintf("%s: the lab's programs waited up to %s for a processor.", Mark, numfmt.Seconds(d.Longest))
}

func (d Disturbance) noticed() bool { return d != Disturbance{} }

// ExplainsFailure reports whether the lab has stalled for so long that timeouts may have expired.
func (d Disturbance) ExplainsFailure() bool { return d.Stalled >= minStalled }

// SkewsComparison reports whether a single measurement cannot be compared with one from another time.
func (d Disturbance) SkewsComparison() bool { return d.Typical >= skewing || d.starved() }

// starved reports whether the lab has waited so much that a missed time limit proves nothing.
func (d Disturbance) starved() bool { return d.Typical >= starved || d.Backlog || d.ExplainsFailure() }

// Delay returns the most seconds that the waits can have added to a Latency or a TailLatency, without a backlog.
func (d Disturbance) Delay(q Quantity) float64 {
	if q == TailLatency {
		return hops * d.Longest
	}
	return hops * d.Typical
}

// lost returns the fraction of its time that the lab can have lost by waiting.
func (d Disturbance) lost() float64 { return d.Delay(Latency) / interval.Seconds() }
