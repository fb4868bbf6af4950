package wire

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/docker/go-units"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// Selection limits a fault to some of the packets on its links. All conditions must be true. The zero value selects
// every packet.
type Selection struct {
	// Network is the name of a network, with or without the name of the project.
	Network string `json:"network,omitempty"`
	// Ports selects packets from or to one of these ports.
	Ports []uint16 `json:"ports,omitempty"`
	// Connections is the share of the connections that the fault affects, above 0 and at most 1. 0 means all.
	Connections float64 `json:"connections,omitempty"`
	// First selects the first connections that are opened after the fault was injected. 0 means all, also older ones.
	First int `json:"first,omitempty"`
	// After is the number of bytes that a connection transfers before the fault affects it.
	After int64 `json:"after_bytes,omitempty"`
}

// IsZero reports whether every packet is selected.
func (s Selection) IsZero() bool { return s.Network == "" && !s.selective() }

// selective reports whether the decision needs more than the packet's addresses.
func (s Selection) selective() bool {
	return len(s.Ports) > 0 || s.Connections > 0 || s.First > 0 || s.After > 0
}

func (s Selection) validate(kind Kind) error {
	switch {
	case !(s.Connections >= 0 && s.Connections <= 1):
		return fmt.Errorf("%s: a share of %v of the connections is not above 0 and at most 1", kind, s.Connections)
	case s.First < 0 || s.After < 0:
		return fmt.Errorf("%s: a negative number of connections or bytes", kind)
	case slices.Contains(s.Ports, 0):
		return fmt.Errorf("%s: 0 is not a port", kind)
	case kind == Duplicate && s.selective():
		return hint.Wrap(fmt.Errorf("duplicate: it cannot be limited to some connections"), "only --network limits it")
	}
	return nil
}

// words describes the selection briefly, such as "port 6379" or "the first 3 connections".
func (s Selection) words() []string {
	var words []string
	if s.Network != "" {
		words = append(words, "network "+s.Network)
	}
	if len(s.Ports) > 0 {
		ports := make([]string, len(s.Ports))
		for i, port := range s.Ports {
			ports[i] = strconv.Itoa(int(port))
		}
		words = append(words, "port "+strings.Join(ports, ","))
	}
	if s.Connections > 0 {
		words = append(words, percent(s.Connections)+" of connections")
	}
	if s.First > 0 {
		words = append(words, fmt.Sprintf("first %d connections", s.First))
	}
	if s.After > 0 {
		words = append(words, "after "+units.BytesSize(float64(s.After)))
	}
	return words
}

// network returns the index of the network with this name, with or without the name of the project.
func (t Topology) network(name string) (index int, ok bool) {
	for _, full := range []string{name, t.Project + "_" + name} {
		if i := slices.IndexFunc(t.Networks, func(n Network) bool { return n.Name == full }); i >= 0 {
			return i, true
		}
	}
	return 0, false
}

// CheckNetwork returns an error if the fault is limited to a network that the lab does not have.
func (t Topology) CheckNetwork(f Fault) error {
	if _, ok := t.network(f.Network); ok || f.Network == "" {
		return nil
	}
	names := make([]string, len(t.Networks))
	for i, n := range t.Networks {
		names[i] = strings.TrimPrefix(n.Name, t.Project+"_")
	}
	return hint.Wrap(fmt.Errorf("no network %q in project %s", f.Network, t.Project), "the networks are %s", strings.Join(names, ", "))
}
