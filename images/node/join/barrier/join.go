package barrier

import (
	"maps"
	"slices"
	"time"
)

// State is the state of a join.
type State string

// The states. Only whole and partial joins are released.
const (
	Waiting State = "waiting" // waits for parts
	Whole   State = "whole"
	Partial State = "partial" // released without some of its parts
	Failed  State = "failed"  // abandoned, and its parts discarded
)

// Join is a result to which several producers each contribute a part.
type Join struct {
	Name  string `json:"name"`
	State State  `json:"state"`
	// Data is passed to the producers.
	Data string `json:"data,omitempty"`
	// Needs are the names of the required parts. Parts are the results of those that have arrived, and Came their
	// arrival times.
	Needs []string             `json:"needs"`
	Parts map[string]string    `json:"parts"`
	Came  map[string]time.Time `json:"came"`
	// Failures has the latest failure of each part that has had one, even if the part has arrived since.
	Failures map[string]Failure `json:"failures,omitempty"`
	// LateParts arrived after the join had ended without them.
	LateParts []string  `json:"late_parts,omitempty"`
	Began     time.Time `json:"began"`
	Ended     time.Time `json:"ended,omitzero"`
	// Told is when the next stage acknowledged the join.
	Told time.Time `json:"told,omitzero"`

	Sequence int `json:"sequence"` // the order in which they were created

	revision int    // counts the writes, so that an outdated decision is recognized
	problem  string // the latest error of the Decider that was logged
}

// Failure is a failed attempt to produce a part.
type Failure struct {
	// Attempt is the number of the attempt, starting with 1.
	Attempt int `json:"attempt"`
	// Permanent means that another attempt would fail too.
	Permanent bool      `json:"permanent,omitempty"`
	Reason    string    `json:"reason"`
	At        time.Time `json:"at"`
	// Retried means that the part has been handed to its producers again.
	Retried bool `json:"retried,omitempty"`
}

// Has reports whether a part has arrived in time.
func (j Join) Has(part string) bool {
	_, there := j.Parts[part]
	return there
}

// Missing returns the parts that have not arrived.
func (j Join) Missing() []string { return slices.DeleteFunc(append([]string{}, j.Needs...), j.Has) }

// Idle returns the total time that parts have waited for others.
func (j Join) Idle(now time.Time) time.Duration {
	if !j.Ended.IsZero() {
		now = j.Ended
	}
	idle := time.Duration(0)
	for _, came := range j.Came {
		idle += now.Sub(came)
	}
	return idle
}

// suspended reports whether a missing part has failed, and has not been retried yet.
func (j Join) suspended(part string) bool {
	failure, failed := j.Failures[part]
	return failed && !failure.Retried && !j.Has(part)
}

// released reports whether the next stage must receive the join.
func (j Join) released() bool { return j.State == Whole || j.State == Partial }

// live reports whether the join still needs work.
func (j Join) live() bool { return j.State == Waiting || j.released() && j.Told.IsZero() }

// clone copies the join's maps and lists, because callers may be reading those of the Join that they received.
func (j Join) clone() Join {
	j.Parts, j.Came, j.Failures = writable(j.Parts), writable(j.Came), writable(j.Failures)
	j.LateParts = slices.Clone(j.LateParts)
	return j
}

// writable returns a copy of a map, which is never nil.
func writable[V any](m map[string]V) map[string]V { return maps.Collect(maps.All(m)) }
