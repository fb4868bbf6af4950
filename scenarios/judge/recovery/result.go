// Package recovery defines what "recovered" means for experiments, explorations and scenarios.
//
// A system has recovered from a fault if its users are served as before, its nodes are ready, and its services get
// answers from each other again. A recovery that never comes is worse than one of any length.
package recovery

import (
	"fmt"
	"math"
)

// Result is how a system has come back after a fault was healed.
type Result struct {
	// Seconds is the time until the system has worked as it does without the fault. If it never has, Seconds is how
	// long it had for that, which is no measurement: use Time to compare results.
	Seconds float64 `json:"seconds"`
	// Broken is what still did not work in the end. It is "" if the system has recovered.
	Broken string `json:"broken,omitempty"`
	// Last is what came back last, in the words of Broken. It is "" if the system has recovered at once, or never.
	Last string `json:"last,omitempty"`
	// Unused is the service that Broken or Last is about, if users were served without it.
	Unused string `json:"unused,omitempty"`
}

// Never reports whether the system has not recovered.
func (r Result) Never() bool { return r.Broken != "" }

// Time returns the seconds until the recovery, or +Inf if there was none.
func (r Result) Time() float64 {
	if r.Never() {
		return math.Inf(1)
	}
	return r.Seconds
}

// String returns the time for a table, such as "1.5s" or "not in 20s".
func (r Result) String() string {
	if r.Never() {
		return fmt.Sprintf("not in %.0fs", r.Seconds)
	}
	return fmt.Sprintf("%.1fs", r.Seconds)
}

// Advice returns a sentence on how to declare the Unused service optional, or "" if there is none.
func (r Result) Advice() string {
	if r.Unused == "" {
		return ""
	}
	return fmt.Sprintf("If the system may do without %[1]s, as with a cache, declare that in lab.yaml: "+
		"`services: {%[1]s: {role: optional}}`.", r.Unused)
}

// Limits are the smallest difference between two times that counts. A difference must exceed both.
type Limits struct {
	Factor  float64
	Seconds float64
}

// Longer reports whether a recovery is worse than another one. Never is worse than any time, whatever the limits are.
func (l Limits) Longer(r, than Result) bool {
	if r.Never() || than.Never() {
		return !than.Never()
	}
	return r.Seconds > l.Factor*than.Seconds && r.Seconds > than.Seconds+l.Seconds
}
