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

// TrafficUnmeasured reports whether the lab has a traffic client whose workloads are not known: it has not reported
// yet, does not respond, or sends packets without having reported a workload.
func TrafficUnmeasured(s telemetry.Snapshot) bool {
	client := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Kind == engine.HelperClient })
	if client < 0 || len(s.Traffic) > 0 {
		return false
	}

	sends := slices.ContainsFunc(s.Links, func(l telemetry.Link) bool {
		return l.From == s.Nodes[client].Name && l.Forward.PacketsPerSecond >= 1
	})
	return sends || Pending(s, "traffic") || sourceState(s, "traffic") == telemetry.SourceAbsent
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
