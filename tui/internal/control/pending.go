package control

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
)

const (
	// seenAfter is the time after which a Snapshot shows what a change has done.
	seenAfter = 2 * time.Second
	// seenTimeout is the time after which the dashboard no longer waits for that Snapshot.
	seenTimeout = 5 * time.Second
)

// hasPassed reports whether the last Snapshot must show what has happened at a time, or none is coming.
func (a *Actions) hasPassed(t time.Time) bool {
	return !a.feed.Latest().Time.Before(t.Add(seenAfter)) || a.screen.Now().Sub(t) >= seenTimeout
}

// isSeen reports whether the last Snapshot shows what a finished job has done, or should.
func (a *Actions) isSeen(j *action.Job) bool {
	s := a.feed.Latest()
	return a.hasPassed(j.Ended) || (s.Time.After(j.Ended) && j.Action.(action.Change).InEffect(s) == action.On)
}

// unseen returns the successful changes that the last Snapshot may not show yet, oldest first.
func (a *Actions) unseen() []*action.Job {
	for len(a.changed) > 0 && a.isSeen(a.changed[0]) {
		a.changed = a.changed[1:]
	}
	return a.changed
}

// Unfinished returns the jobs on this lab that run or wait.
func (a *Actions) Unfinished() []*action.Job {
	return slices.DeleteFunc(a.queue.Unfinished(), func(j *action.Job) bool {
		return j.Project != a.feed.Session.Project
	})
}

// pending returns the changes that the last Snapshot lacks, in the order in which they take effect.
func (a *Actions) pending() []*action.Job {
	jobs := slices.Concat(a.unseen(), a.Unfinished())
	return slices.DeleteFunc(jobs, func(j *action.Job) bool { return !j.Changes() })
}

// expected returns the last Snapshot without the faults that have been healed since.
func (a *Actions) expected() telemetry.Snapshot {
	s := a.feed.Latest()
	s.Faults = slices.Clone(s.Faults)
	for _, j := range a.unseen() {
		if heal, ok := j.Action.(action.Heal); ok {
			s.Faults = slices.DeleteFunc(s.Faults, heal.Heals)
		}
	}
	return s
}

// Switched records that the nodes of another design are on display from now on.
func (a *Actions) Switched() { a.switched = a.screen.Now() }

// Redesigning reports whether a switch or an edit is running or waiting.
func (a *Actions) Redesigning() bool {
	return slices.ContainsFunc(a.Unfinished(), (*action.Job).Redesigns)
}

// faultsAreLifted reports whether Snapshots may lack faults, because a change of the design heals them for a moment.
func (a *Actions) faultsAreLifted() bool {
	running := a.queue.Changing()
	return (running != nil && running.Redesigns()) || !a.hasPassed(a.switched)
}
