package diagram

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Carries reports whether a fault is on a node itself. The nodes of a fault on links are only the ends of those, and an
// isolation is on the nodes that it names.
func Carries(n telemetry.Node, f telemetry.Fault) bool {
	if !slices.Contains(f.Nodes, n.Name) {
		return false
	}
	if fault.TraitsOf(f.Kind).Scope == fault.ScopeAllLinks {
		names := strings.Split(f.Target, ",")
		return slices.Contains(names, n.Name) || slices.Contains(names, n.Service)
	}
	return OnNodes(f)
}

// OnNodes reports whether a fault is of a kind that changes nodes, and not links.
func OnNodes(f telemetry.Fault) bool { return fault.TraitsOf(f.Kind).Scope == fault.ScopeNodes }
