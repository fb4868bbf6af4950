package helper

import (
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Nodes returns the containers that are nodes of the project's topology: those of the lab, and the traffic client.
func Nodes(state engine.State) []engine.Container {
	nodes := slices.DeleteFunc(slices.Clone(state.Containers), func(c engine.Container) bool {
		return c.Helper() != "" && c.Helper() != engine.HelperClient
	})
	engine.Sort(nodes)
	return engine.WithoutReplaced(nodes)
}

// Topology returns what the wire helper needs to know about a project, based on the engine's state. A node that uses
// another node's network namespace has no links of its own: its name refers to the other node. The name of a service
// refers to its replicas.
func Topology(project string, state engine.State) wire.Topology {
	project = state.UniqueName(project) // the wires of one machine name their tables after their projects
	t := wire.Topology{Project: project, Nodes: map[string][]netip.Addr{}, Groups: map[string][]string{}}
	for _, n := range slices.Concat(state.Networks, state.Outer) {
		if len(n.Subnets) > 0 {
			t.Networks = append(t.Networks, wire.Network{Name: n.Name, Bridge: n.Bridge, Subnets: n.Subnets, Gateways: n.Gateways})
		}
	}
	for _, v := range state.Volumes {
		t.Revision = max(t.Revision, v.Revision())
	}
	containers := Nodes(state)
	names := engine.NodeNames(containers)
	taken := map[netip.Addr]bool{}
	for _, c := range containers {
		var addresses []netip.Addr
		for _, address := range c.AllAddresses() {
			// An engine may report the last address of a stopped container, which another one may use by now.
			if !taken[address] && c.Running() {
				taken[address] = true
				addresses = append(addresses, address)
			}
		}
		if provider := networkOf(c); provider != "" {
			if name, ok := names[provider]; ok {
				t.Groups[names[c.ID]] = []string{name}
				continue
			}
		}
		t.Nodes[names[c.ID]] = addresses
		if c.Machine != "" {
			set(&t.Machines, names[c.ID], c.Machine)
		}
	}
	if t.Machines != nil {
		t.Networks = wire.PodNetwork(slices.Collect(maps.Keys(taken)))
	}
	for _, c := range containers {
		name := names[c.ID]
		if _, isNode := t.Nodes[name]; !isNode {
			continue
		}
		if _, isNode := t.Nodes[c.Service]; !isNode {
			t.Groups[c.Service] = append(t.Groups[c.Service], name)
		}
	}
	// The only replica of a service is called SERVICE, but it was SERVICE-NUMBER before the service was scaled down.
	// Faults on the old name still apply to it.
	for _, c := range containers {
		numbered := engine.ReplicaName(c.Service, c.Number)
		_, isNode := t.Nodes[numbered]
		_, isGroup := t.Groups[numbered]
		if name := names[c.ID]; name == c.Service && !isNode && !isGroup {
			t.Groups[numbered] = []string{name}
		}
	}
	return t
}

// networkOf returns the ID of the container whose network namespace c uses, or "" if it has its own.
func networkOf(c engine.Container) string {
	for word := range strings.SplitSeq(c.Labels[plan.LabelShares], ",") {
		if id, ok := strings.CutPrefix(word, plan.ShareNetwork+"="); ok {
			return id
		}
	}
	return c.NetworkOf
}

// AddressOf returns the address of a node in the lab's networks: its own, or that of the node whose network it uses. It
// returns the zero address if there is none.
func AddressOf(state engine.State, c engine.Container) netip.Addr {
	if provider := networkOf(c); provider != "" {
		i := slices.IndexFunc(state.Containers, func(other engine.Container) bool { return other.ID == provider })
		if i < 0 {
			return netip.Addr{}
		}
		c = state.Containers[i]
	}
	if !c.Running() {
		return netip.Addr{}
	}
	if all := c.AllAddresses(); len(all) > 0 {
		return all[0]
	}
	return netip.Addr{}
}
