package replay

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// taughtErrors lists the workloads whose requests fail without a fault, because their labs are about that.
var taughtErrors = map[string][]string{
	"circuit-breaker":        {"buyers"},
	"faas-signup":            {"at-once"},
	"hot-shard":              {"readers", "hot"},
	"rate-limiting":          {"greedy", "batch"},
	"ten-percent-experiment": {"visitors", "schools", "ann"},
	"tracing":                {"users"},
}

// TeachesErrors reports whether requests of a workload fail without a fault, because its lab is about that.
func TeachesErrors(lab, workload string) bool { return slices.Contains(taughtErrors[lab], workload) }

// FailingWorkloads returns the workloads of a lab that have errors, except for those that always have some.
func FailingWorkloads(lab string, s telemetry.Snapshot) (names []string) {
	for _, t := range s.Traffic {
		// The header of the dashboard shows a longer period, which can reach back to the start of the lab.
		fails := t.ErrorRate() > 0 || t.Steadied().ErrorRate() > 0
		if fails && !TeachesErrors(lab, t.Workload) {
			names = append(names, t.Workload)
		}
	}
	return names
}

// afterWarmUp returns the Snapshots of the lab at rest. An incident may begin with errors, such as those of a cold
// cache, so only its last seconds before the fault count, each with its own figures.
func afterWarmUp(r recording.Recording) []telemetry.Snapshot {
	const seconds = 5
	rest := AtRest(r)
	if incidentIn(r) == nil {
		return rest
	}
	rest = slices.Clone(rest[max(len(rest)-seconds, 0):])
	for i := range rest {
		rest[i].Traffic = slices.Clone(rest[i].Traffic)
		for k := range rest[i].Traffic {
			rest[i].Traffic[k].Steady = nil
		}
	}
	return rest
}

// requireHealthy returns an error if a request fails while the lab is at rest.
func (s Subject) requireHealthy(r recording.Recording) error {
	failing := map[string]bool{}
	for _, snapshot := range afterWarmUp(r) {
		for _, workload := range FailingWorkloads(s.Lab, snapshot) {
			failing[workload] = true
		}
	}
	if len(failing) == 0 {
		return nil
	}
	return fmt.Errorf("requests of %v fail in the healthy lab; if it is about that, add them to taughtErrors",
		slices.Sorted(maps.Keys(failing)))
}
