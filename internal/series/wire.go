package series

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// WireLost reports whether the wire could not be read for a Snapshot. Nothing is known about its links and faults then.
func WireLost(s telemetry.Snapshot) bool { return wireState(s) == telemetry.SourceAbsent }

// LinksUnmeasured reports whether the wire is lost, or cannot count packets on this kernel.
func LinksUnmeasured(s telemetry.Snapshot) bool { return WireLost(s) || wireState(s) == "degraded" }

func wireState(s telemetry.Snapshot) string {
	if i := slices.IndexFunc(s.Sources, func(from telemetry.Source) bool { return from.Name == "wire" }); i >= 0 {
		return s.Sources[i].State
	}
	return ""
}

// ReadsLinks reports whether a query needs the figures of links.
func (q Query) ReadsLinks() bool {
	return slices.Contains(q.metric.labels, "from_service") || slices.ContainsFunc(q.sides, Query.ReadsLinks)
}
