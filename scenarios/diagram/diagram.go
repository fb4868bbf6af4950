// Package diagram has the rules that all pictures of a running lab share: which links are pulled, which nodes are one
// group, and which are left out.
package diagram

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
)

// Of returns what a lab declares about its picture.
func Of(lab *labs.Lab) assemble.Diagram {
	d := assemble.Diagram{Machines: map[string]string{}}
	for _, name := range lab.Project.ServiceNames() {
		word := lab.Service(name).Machine
		d.Machines[name] = word
		if word == engine.HelperClient { // the client is no service, so it cannot have the key itself
			d.Machines[word] = word
		}
	}
	for _, l := range lab.Links() {
		if l.Pull {
			d.Pulls = append(d.Pulls, assemble.Link{From: l.From, To: l.To, Port: l.Port, Protocol: l.Protocol})
		}
	}
	return d
}

// Machines returns a word for each node that shares its machine, by name. Nodes with the same word are one group.
func Machines(nodes []telemetry.Node) map[string]string {
	members := make([]layout.MachineMember, len(nodes))
	for i, n := range nodes {
		members[i] = layout.MachineMember{Name: n.Name, Declared: n.Machine, NetworkOf: n.NetworkOf}
	}
	return layout.Machines(members)
}

// Finished reports whether a node is a set-up container that has done its work. A server without a readiness probe also
// counts as completed if it is stopped, so a node that has been called, or has a fault, is not one.
func Finished(s telemetry.Snapshot, n telemetry.Node) bool {
	calls := func(l telemetry.Link) bool { // the host also sends ddsctl's probes
		return l.To == n.Name && l.Observed && (l.From != format.HostName || l.Declared)
	}
	return n.Health == telemetry.HealthCompleted && !slices.ContainsFunc(s.Links, calls) &&
		!slices.ContainsFunc(s.Faults, func(f telemetry.Fault) bool { return slices.Contains(f.Nodes, n.Name) })
}
