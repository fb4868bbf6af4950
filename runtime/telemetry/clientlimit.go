package telemetry

import (
	"maps"
	"slices"
	"strings"
)

// ClientLimit stands beside each figure that a limit of ddsctl's own client has made worse.
const ClientLimit = "client at limit"

// AtClientLimit reports whether the client's limits have delayed or dropped more than one request in a hundred, which
// is enough to move a p99.
func (t Traffic) AtClientLimit() bool { return t.Queued+t.Dropped > t.Asked/100 }

// AtClientLimit returns the names of the workloads that were at the client's limit during the Snapshots as a whole.
func AtClientLimit(snapshots []Snapshot) []string {
	sums := map[string]Traffic{}
	for _, s := range snapshots {
		for _, t := range s.Traffic {
			sum := sums[t.Workload]
			sum.Asked, sum.Queued, sum.Dropped = sum.Asked+t.Asked, sum.Queued+t.Queued, sum.Dropped+t.Dropped
			sums[t.Workload] = sum
		}
	}
	maps.DeleteFunc(sums, func(_ string, sum Traffic) bool { return !sum.AtClientLimit() })
	return slices.Sorted(maps.Keys(sums))
}

// ClientLimitWarning explains ClientLimit for some workloads. It returns "" if there are none.
func ClientLimitWarning(workloads []string) string {
	if len(workloads) == 0 {
		return ""
	}
	return ClientLimit + ": some of the errors and the latency of " + strings.Join(workloads, ", ") +
		" arose in ddsctl's client, which had reached the workload's max_connections or max_in_flight."
}
