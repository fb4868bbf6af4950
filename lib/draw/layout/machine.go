package layout

import "cmp"

// This file finds the containers that pictures draw as one group.

// MachineTitle is written on the frame of a group.
const MachineTitle = "one machine"

// MachineMember is a node or a service.
type MachineMember struct {
	Name      string
	Declared  string // its machine according to lab.yaml, or ""
	NetworkOf string // the member whose network namespace it uses, or ""
}

// Machines returns a word for each member that shares its machine with another, by name. Members with the same word are
// one group. Those that share a network namespace need no declaration.
func Machines(members []MachineMember) map[string]string {
	words := map[string]string{}
	for _, m := range members {
		words[m.Name] = m.Declared
	}
	for _, m := range members {
		if owner := m.NetworkOf; owner != "" {
			words[owner] = cmp.Or(words[owner], m.Declared, "network of "+owner)
		}
	}
	sizes := map[string]int{}
	for _, m := range members {
		if m.NetworkOf != "" {
			words[m.Name] = words[m.NetworkOf]
		}
		sizes[words[m.Name]]++
	}
	shared := map[string]string{}
	for _, m := range members {
		if word := words[m.Name]; word != "" && sizes[word] > 1 {
			shared[m.Name] = word
		}
	}
	return shared
}
