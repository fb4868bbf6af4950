package reconfigure

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Replicas returns the number of nodes of each service.
func Replicas(state engine.State) map[string]int {
	counts := map[string]int{}
	for _, c := range state.Containers {
		counts[c.Service]++
	}
	return counts
}

// keptReplicas returns the number of nodes of each service that the user has scaled. It leaves out the services for
// which the new design declares another number than the old one did.
func keptReplicas(before, after *labs.Lab, state engine.State) map[string]int {
	counts := Replicas(state)
	maps.DeleteFunc(counts, func(service string, count int) bool {
		was, existed := before.Project.Services[service]
		is, exists := after.Project.Services[service]
		return !existed || !exists || was.GetScale() != is.GetScale() || count == is.GetScale()
	})
	return counts
}

// replicaNotes tells the user about the numbers that differ from the lab's files.
func replicaNotes(kept map[string]int) (notes []string) {
	for _, service := range slices.Sorted(maps.Keys(kept)) {
		notes = append(notes, fmt.Sprintf("%s stays scaled to %d", service, kept[service]))
	}
	return notes
}
