package topology

import (
	"cmp"
	"strings"
)

// families assigns each node to its family: the nodes that are placed together and can be folded into one box. These are
// the replicas of a service, or services of the same kind whose names differ only in their number, such as kafka-1 and
// kafka-2.
func (m *Memory) families() {
	type stem struct{ name, kind string }
	services := map[string]bool{}
	for _, n := range m.nodes {
		services[n.Service] = true
	}
	count, counted := map[stem]int{}, map[string]bool{}
	of := func(n *node) (stem, bool) {
		name, _ := numbered(n.Service)
		return stem{name, n.Kind}, name != n.Service && !services[name]
	}
	for _, n := range m.nodes {
		if s, ok := of(n); ok && !counted[n.Service] {
			counted[n.Service] = true
			count[s]++
		}
	}
	for _, n := range m.nodes {
		n.family = n.Service
		if s, ok := of(n); ok && count[s] > 1 {
			n.family = s.name
		}
	}

	sizes := map[string]int{}
	for _, n := range m.nodes {
		sizes[n.family]++
	}
	for _, n := range m.nodes {
		n.alone = sizes[n.family] == 1
	}
}

// numbered splits a name such as kafka-12 into its stem and its number. The number is "" if the name has none.
func numbered(name string) (stem, number string) {
	stem = strings.TrimRight(name, "0123456789")
	number = name[len(stem):]
	if stem = strings.TrimRight(stem, "-_"); number == "" || stem == "" {
		return name, ""
	}
	return stem, number
}

// natural compares names so that leaf-2 is before leaf-10.
func natural(a, b string) int {
	stemA, numberA := numbered(a)
	stemB, numberB := numbered(b)
	return cmp.Or(cmp.Compare(stemA, stemB), cmp.Compare(len(numberA), len(numberB)), cmp.Compare(numberA, numberB), cmp.Compare(a, b))
}
