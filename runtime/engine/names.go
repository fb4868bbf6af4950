package engine

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// NodeNames returns the containers' node names by container ID: SERVICE-NUMBER, or SERVICE if the service has exactly
// one replica. A helper is named after its kind (client, wire), unless a service of the lab has that name. A
// container that was created for a single command keeps its name in the engine.
func NodeNames(containers []Container) map[string]string {
	replicas := map[string]int{}
	counted := map[string]bool{} // while Compose recreates a replica, two containers have its number
	for _, c := range containers {
		name := ReplicaName(c.Service, c.Number)
		if !c.OneOff() && !counted[name] {
			replicas[c.Service]++
			counted[name] = c.Number > 0
		}
	}
	names := make(map[string]string, len(containers))
	for _, c := range containers {
		names[c.ID] = c.Service
		if kind := c.Helper(); kind != "" && replicas[kind] == 0 {
			names[c.ID] = kind
			continue
		}
		if c.OneOff() {
			names[c.ID] = strings.TrimPrefix(c.Name, c.Project+"-")
			continue
		}
		if replicas[c.Service] > 1 {
			names[c.ID] = ReplicaName(c.Service, c.Number)
		}
	}
	return names
}

// ReplicaName returns the node name of a service's replica: SERVICE-NUMBER.
func ReplicaName(service string, number int) string { return fmt.Sprintf("%s-%d", service, number) }

// Sort orders containers by service and number.
func Sort(containers []Container) {
	slices.SortFunc(containers, func(a, b Container) int {
		return cmp.Or(cmp.Compare(a.Service, b.Service), cmp.Compare(a.Number, b.Number), cmp.Compare(a.ID, b.ID))
	})
}
