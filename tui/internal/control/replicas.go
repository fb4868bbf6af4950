package control

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Replicas returns the number of replicas that a service has once all changes have finished.
func (a *Actions) Replicas(service string) int {
	count := action.Replicas(a.feed.Latest(), service)
	for _, j := range a.pending() {
		if scale, ok := j.Action.(action.Scale); ok && scale.Service == service {
			count = scale.Replicas
		}
	}
	return count
}

// Scale adds (1) or removes (-1) a replica.
func (a *Actions) Scale(service string, by int) tea.Cmd {
	from := a.Replicas(service)
	j := &action.Job{Action: action.NewScale(a.Lines(), service, from, from+by)}
	j.OnEnd = screen.Change(func() {
		if by > 0 && j.Err == nil {
			a.added = addedReplica{service, from + by, j.Ended}
		}
	})
	return a.Submit(j)
}

// discoveryTime is how long a caller gets to find a new replica.
const discoveryTime = 8 * time.Second

// addedReplica is the replica that the user has added last, until it is known whether it gets requests.
type addedReplica struct {
	service string
	number  int
	since   time.Time
}

// explainIdleReplica adds a note if the other replicas get requests, and the new one has had none.
func (a *Actions) explainIdleReplica() {
	added := a.added
	if added.service == "" || a.feed.Snapshot.Time.Sub(added.since) < discoveryTime {
		return
	}
	a.added = addedReplica{}

	seen := a.feed.Since(added.since)
	var idle, caller string
	for _, n := range a.feed.Snapshot.Nodes {
		switch from := callerOf(n.Name, seen); {
		case n.Service != added.service:
		case from != "":
			caller = from
		case n.Number == added.number:
			idle = n.Name
		}
	}

	if idle != "" && caller != "" {
		a.screen.Note = caller + " sends " + idle + " nothing yet: its configuration may not list it"
		a.feed.Report("info", a.screen.Note)
	}
}

// callerOf returns the latest node that has sent requests to another one, or "".
func callerOf(node string, seen []telemetry.Snapshot) string {
	for _, s := range slices.Backward(seen) {
		for _, l := range s.Links {
			if l.To == node && l.Requests != nil && l.Requests.Rate > 0 {
				return l.From
			}
		}
	}
	return ""
}
