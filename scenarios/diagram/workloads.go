package diagram

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Callers returns the nodes that depend on a node, directly or through others, the nearest first.
func Callers(s telemetry.Snapshot, node string) []string {
	found := []string{node}
	for i := 0; i < len(found); i++ {
		for _, l := range s.Links {
			calls := l.To == found[i] && (l.Declared || l.Observed)
			if calls && !slices.Contains(found, l.From) && len(named(s.Nodes, l.From)) > 0 {
				found = append(found, l.From)
			}
		}
	}
	return found[1:]
}

// Reaching returns the workloads whose requests can reach a node. If it is not known where one enters the lab, all the
// links of its client count.
func Reaching(s telemetry.Snapshot, node string) []telemetry.Traffic {
	path := append(Callers(s, node), node)

	return slices.DeleteFunc(slices.Clone(s.Traffic), func(t telemetry.Traffic) bool {
		host := TargetHost(t.Target)
		if t.Client == node || t.OtherTargets > 0 || len(named(s.Nodes, host)) == 0 {
			return !slices.Contains(path, t.Client)
		}

		return !slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool {
			called := func(l telemetry.Link) bool { return l.From == t.Client && l.To == n.Name }
			isEntry := n.Name == host || n.Service == host ||
				(n.NetworkOf == host && slices.ContainsFunc(s.Links, called))
			return isEntry && slices.Contains(path, n.Name)
		})
	})
}

// Stalled reports whether a workload gets nothing, and most of its requests wait instead of failing. Its error rate
// understates that.
func Stalled(t telemetry.Traffic) bool {
	const minWaiting = 3
	steady := t.Steadied()
	return t.Succeeded+steady.Succeeded == 0 && t.InFlight >= minWaiting && steady.Achieved <= steady.Asked/2
}

// TargetHost returns the host in the address of a workload.
func TargetHost(target string) string {
	if _, rest, ok := strings.Cut(target, "://"); ok {
		target = rest
	}
	if _, rest, ok := strings.Cut(target, "@"); ok {
		target = rest
	}
	if i := strings.IndexAny(target, ":/,"); i >= 0 {
		target = target[:i]
	}
	return target
}
