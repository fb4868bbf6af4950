package assemble

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// atLimit is the share of its CPU limit from which on a node counts as held back by it.
const atLimit = 0.9

// verifyLimits marks the faults cpu and memory as verified once all their nodes have reached the limit. The journal
// only has the verdict at the injection, when a limit has seldom had an effect yet.
func (a *Assembler) verifyLimits(s *telemetry.Snapshot, events []engine.Event) {
	reached := map[string][]string{}
	for i, f := range s.Faults {
		if f.Verified != string(wire.Unknown) {
			continue
		}
		nodes := a.reached[f.ID]
		for _, n := range s.Nodes {
			pending := slices.Contains(f.Nodes, n.Name) && !slices.Contains(nodes, n.Name)
			if pending && a.reachesLimit(f.Kind, n, events) {
				nodes = append(nodes, n.Name)
			}
		}
		reached[f.ID] = nodes
		if len(nodes) > 0 && len(nodes) == len(f.Nodes) {
			s.Faults[i].Verified = string(wire.Yes)
		}
	}
	a.reached = reached
}

// reachesLimit reports whether a node is at the limit that a kind of fault sets.
func (a *Assembler) reachesLimit(kind string, n telemetry.Node, events []engine.Event) bool {
	switch fault.TraitsOf(kind).Limits {
	case fault.CPU:
		return n.CPU != nil && n.CPULimit != nil && *n.CPU >= atLimit**n.CPULimit
	case fault.Memory:
		ranOut := func(e engine.Event) bool { return e.Action == "oom" && a.names[e.ID] == n.Name }
		return slices.ContainsFunc(events, ranOut)
	}
	return false
}
