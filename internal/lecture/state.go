package lecture

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// recently is for how long no request must have failed before a caption calls a fault over.
const recently = 2 * time.Second

// stateOf returns a sentence about the lab in the last Snapshot, or "" if no fault has begun after a time.
func stateOf(seen []telemetry.Snapshot, begun time.Time) string {
	var injected []telemetry.Fault
	for _, s := range seen {
		for _, f := range s.Faults {
			if f.Start.After(begun) {
				injected = append(injected, f)
			}
		}
	}
	if len(injected) == 0 {
		return ""
	}

	last := seen[len(seen)-1]
	var active []string
	for _, f := range last.Faults {
		active = append(active, diagram.NarrateFault(f.Kind, f.Target))
	}
	starting := stillStarting(last, injected)
	recent := seen[len(period.Until(seen, last.Time.Add(-recently))):]
	fails := slices.ContainsFunc(recent, failsUsers)

	switch {
	case len(active) > 0:
		return inOneSentence(active)
	case len(starting) > 0 && fails:
		return inOneSentence(append(starting, "requests fail"))
	case len(starting) > 0:
		return inOneSentence(starting)
	case fails:
		return "Requests still fail, although no fault is active."
	case slices.ContainsFunc(recent, failsOnLinks):
		return "Calls between nodes still fail, although no fault is active."
	}
	return "The fault is over."
}

func inOneSentence(clauses []string) string {
	return "Now " + strings.Join(slices.Compact(clauses), ", and ") + "."
}

// stillStarting returns a clause for each node that one of the faults has ended, and that runs but is not ready yet.
func stillStarting(s telemetry.Snapshot, faults []telemetry.Fault) (clauses []string) {
	for _, n := range s.Nodes {
		hasEnded := func(f telemetry.Fault) bool {
			return fault.TraitsOf(f.Kind).EndsProcess && slices.Contains(f.Nodes, n.Name)
		}
		isUnready := n.Health == telemetry.HealthStarting || n.Health == telemetry.HealthFailing
		if isUnready && slices.ContainsFunc(faults, hasEnded) {
			clauses = append(clauses, n.Name+" is starting up")
		}
	}
	return clauses
}

// failsUsers reports whether the last report of a workload, or the steadier figure in the diagram, has failures.
func failsUsers(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool {
		return t.ErrorRate() > 0 || t.Steadied().ErrorRate() > 0
	})
}

func failsOnLinks(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Links, func(l telemetry.Link) bool {
		return l.Requests != nil && l.Requests.ErrorRate != nil && *l.Requests.ErrorRate > 0
	})
}
