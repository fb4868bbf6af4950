package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/judge/invariant"
	"github.com/ddsctl/ddsctl/internal/judge/rest"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// noCrashOf, followed by a service, takes the place of the invariant in a finding about a node that exits.
const noCrashOf = "a broken call does not crash "

// crashedService returns the service whose crash a violation reports, or "".
func (v Violation) crashedService() string {
	if service, ok := strings.CutPrefix(v.Invariant, noCrashOf); ok {
		return service
	}
	return ""
}

// exited returns the nodes that have exited, although they work at rest and are not among the killed ones.
func (s *sweeper) exited(now telemetry.Snapshot, killed []string) (nodes []string) {
	for _, n := range now.Nodes {
		if n.Phase == engine.PhaseExited && rest.Working(s.baseline.nodes[n.Name]) && !slices.Contains(killed, n.Name) {
			nodes = append(nodes, n.Name)
		}
	}
	return nodes
}

// noteCrashes adds a violation to a run for each service with a node that has failed and stays down.
func (s *sweeper) noteCrashes(r *run) {
	now := s.seen.Last()
	for _, n := range now.Nodes {
		r.changes[noCrashOf+s.baseline.service(n.Name)] = invariant.Held
	}
	exited := s.exited(now, r.killed)
	for _, n := range now.Nodes {
		v := Violation{noCrashOf + s.baseline.service(n.Name), "an error"}
		if n.ExitCode != nil {
			v.Measured = fmt.Sprintf("code %d", *n.ExitCode)
		}
		down := slices.Contains(exited, n.Name) && n.Health == telemetry.HealthDown
		if down && r.changes[v.Invariant] != invariant.Worsened {
			r.changes[v.Invariant] = invariant.Worsened
			r.violations = append(r.violations, v)
		}
	}
}

// asCrash turns a finding into one about the crash of a service.
func (f Finding) asCrash(service string) Finding {
	f.Text = fmt.Sprintf("if %s, %s exits with %s, and stays down", f.Situation(), service, f.Measured)
	f.invariants = append(slices.Clone(f.invariants), format.Invariant{
		Name: f.Invariant, Expect: fmt.Sprintf("nodes_down{service=%s} < 1", service),
		Within: workload.Duration(f.defaultWithin),
	})
	return f
}
