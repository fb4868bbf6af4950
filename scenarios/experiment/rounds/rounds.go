// Package rounds compares a change with its control over several rounds of fault, healing and recovery.
//
// One outage is one sample, however many requests it hits. So package experiment compares single rounds, and this
// package weighs these comparisons. A gain counts once it exceeds the spread between the rounds. A harm stands in the
// way of a pass until the rounds have ruled it out. A worse round never improves the Verdict, because it can only lose
// more of the comparisons.
package rounds

import (
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// Goal is what a change should do in order to pass.
type Goal string

// The goals. A change that passes with Help also passes with NotHarm.
const (
	Help    Goal = "help"
	NotHarm Goal = "not-harm"
)

// Plan is what both sides go through.
type Plan struct {
	// Experiment has the control and the change as its designs.
	Experiment format.Experiment
	// Should is the goal of the change. Default: Help.
	Should Goal
	// OwnFigure is true if the user has declared the experiment, so that its figure alone can be a gain. Otherwise, its
	// figure is the failed requests, and the slowest responses and the recovery count as well.
	OwnFigure bool
	Workloads []workload.Spec
	// Invariants are those of the working tree. They apply to both sides.
	Invariants []format.Invariant
	// Changed are the services of the working tree that differ from the control's.
	Changed []string
}

// Side is what the control or the change has done. Both sides have the same number of rounds.
type Side struct {
	Label  string
	Rounds []Round
	// SetAside are the rounds that do not count, because something has disturbed either side.
	SetAside []Round
}

// Round is one trial, and the recovery from it.
type Round struct {
	Trial experiment.Trial
	// Healthy is what the same start of the side has done before the fault. Such a round has no Healthy of its own.
	Healthy *Round
	// Invariants has the last reading of each of the Plan's invariants, in their order.
	Invariants []invariant.Reading
	// Slowest is the number of seconds within which nine in ten requests have got any response, or have timed out.
	Slowest  float64
	Recovery recovery.Result

	calls              map[link]float64 // per request of a user
	during, afterwards samples

	running running
	use     work.Use
	absent  []work.Absence // compared with the other side in the same round
}

// requests returns how many requests were due in the round's window, and how many of them were not served.
func (r Round) requests() (due, unserved float64) {
	if r.Trial.Service == nil {
		return 0, 0
	}

	for _, u := range r.Trial.Service.Users {
		due += float64(u.Requests)
		unserved += float64(u.Unserved)
	}
	return due, unserved
}

func (r Round) failedShare() float64 {
	due, unserved := r.requests()
	return unserved / max(due, 1)
}

// count returns the number of rounds with a property.
func (s Side) count(has func(Round) bool) (n int) {
	for _, r := range s.Rounds {
		if has(r) {
			n++
		}
	}
	return n
}

func (r Round) isBroken() bool { return r.Recovery.Never() }
