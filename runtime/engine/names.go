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
	for _, c := range WithoutReplaced(containers) {
		if !c.OneOff() {
			replicas[c.Service]++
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

// WithoutReplaced returns one container for each replica, in their order. While Compose recreates a replica, two
// containers have its number: the running one counts, or else the newer one.
func WithoutReplaced(containers []Container) []Container {
	single := make([]Container, 0, len(containers))
	index := map[string]int{}
	for _, c := range containers {
		name := ReplicaName(c.Service, c.Number)
		switch i, seen := index[name]; {
		case c.Number == 0 || c.OneOff():
			single = append(single, c)
		case !seen:
			index[name] = len(single)
			single = append(single, c)
		case c.supersedes(single[i]):
			single[i] = c
		}
	}
	return single
}

func (c Container) supersedes(other Container) bool {
	if c.Running() != other.Running() {
		return c.Running()
	}
	return c.Created.After(other.Created)
}

// ReplicaName returns the node name of a service's replica: SERVICE-NUMBER.
func ReplicaName(service string, number int) string { return fmt.Sprintf("%s-%d", service, number) }

// Sort orders containers by service and number.
func Sort(containers []Container) {
	slices.SortFunc(containers, func(a, b Container) int {
		return cmp.Or(cmp.Compare(a.Service, b.Service), cmp.Compare(a.Number, b.Number), cmp.Compare(a.ID, b.ID))
	})
}
