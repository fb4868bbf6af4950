package series

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// WireLost reports whether the wire could not be read for a Snapshot. Nothing is known about its links and faults then.
func WireLost(s telemetry.Snapshot) bool { return sourceState(s, "wire") == telemetry.SourceAbsent }

// LinksUnmeasured reports whether the wire is lost or pending, or cannot count packets on this kernel.
func LinksUnmeasured(s telemetry.Snapshot) bool {
	return WireLost(s) || Pending(s, "wire") || sourceState(s, "wire") == "degraded"
}

// TrafficUnmeasured reports whether the lab has a traffic client that has not reported yet, or does not respond.
func TrafficUnmeasured(s telemetry.Snapshot) bool {
	hasClient := slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Kind == engine.HelperClient })
	return hasClient && (Pending(s, "traffic") || sourceState(s, "traffic") == telemetry.SourceAbsent)
}

// Pending reports whether a source of a running lab has neither answered nor failed yet.
func Pending(s telemetry.Snapshot, source string) bool {
	isLive := sourceState(s, "cgroup") != "" // the first Snapshot has it already, and a simulation never
	return isLive && sourceState(s, source) == ""
}

func sourceState(s telemetry.Snapshot, name string) string {
	if i := slices.IndexFunc(s.Sources, func(from telemetry.Source) bool { return from.Name == name }); i >= 0 {
		return s.Sources[i].State
	}
	return ""
}

// ReadsLinks reports whether a query needs the figures of links.
func (q Query) ReadsLinks() bool {
	return slices.Contains(q.metric.labels, "from_service") || slices.ContainsFunc(q.sides, Query.ReadsLinks)
}
