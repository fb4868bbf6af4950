//go:build linux

// Package nft builds the nftables rules that count and break a lab's links, and keeps them in the kernel. The process that creates
// the rules owns them: the kernel removes them when it ends, however it ends.
//
// Probe finds out what the kernel offers. Found.Build is pure: it returns the Ruleset for a lab's networks and effects. Table brings
// the kernel to that state in one transaction.
package nft

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Sizes of the sets that the kernel fills, in elements, and how long the kernel keeps an element without traffic.
const (
	SetSize        = 1 << 16
	pairsSize      = 4 * SetSize
	elementTimeout = time.Hour
)

// ephemeral is the lowest port that operating systems choose for outgoing connections.
const ephemeral = 32768

// Class is part of the key of a counted link. It records how the link's port was determined.
type Class uint32

// The classes. A request and its reply belong to the same link.
const (
	Request        Class = 1 // sent by the node that opened the connection
	Reply          Class = 2
	GuessedRequest Class = 3 // the opening was not seen; guessed from the port numbers
	GuessedReply   Class = 4
	Portless       Class = 5 // no port, or none that identifies the service
	Undirected     Class = 6 // TCP between two high ports whose opening was not seen; the port is the destination's
)

// Hook attaches a chain to a point in the kernel's packet path. Chains with a lower priority run first.
type Hook struct {
	Point    string // prerouting, input, output, postrouting, or ingress of a device
	Priority int32
	Device   string // for ingress
}

// Chain is a list of rules. Hook is nil if other chains jump to it. Its name is unique in all layers.
type Chain struct {
	Name  string
	Layer Layer
	Hook  *Hook
	Rules []Rule
}

// Ruleset is the full content of a lab's tables.
type Ruleset struct {
	Sets   []Set
	Chains []Chain
	// Bridges are the lab's bridges. Rules in the layers IP4 and IP6 need them to see the packets that a bridge forwards.
	Bridges []string
}

// Set is a set, or a map from keys to chains.
type Set struct {
	Name  string
	Layer Layer
	v6    bool
	kind  setKind
	size  uint32 // maximum number of elements, for sets that the kernel fills
	// Elements are the pairs in the set. In a map, the value is the name of a chain; in a set it is "".
	Elements map[wire.Pair]string
}

type setKind string

const (
	kindOpened  setKind = "opened"  // saddr . daddr . port: connections whose opening was seen
	kindLinks   setKind = "links"   // saddr . daddr . port . protocol . class, with counters
	kindPassed  setKind = "passed"  // saddr . daddr, with counters
	kindFaults  setKind = "faults"  // saddr . daddr : chain
	kindWatched setKind = "watched" // saddr . daddr
	kindOut     setKind = "out"     // saddr : chain
	kindIn      setKind = "in"      // daddr : chain

	kindConnections setKind = "connections" // saddr . daddr . sport . dport; Table.Divert sets the elements
)

// LinksSet returns the name of the set that counts the packets of each link.
func LinksSet(v6 bool) string { return setName("links", v6) }

// DroppedSet returns the name of the set that counts dropped packets.
func DroppedSet(v6 bool) string { return setName("dropped", v6) }

// PassedSet returns the name of the set that counts the packets that left the rules.
func PassedSet(v6 bool) string { return setName("passed", v6) }

func setName(name string, v6 bool) string { return name + family{v6}.suffix() }

// Keeping returns the ruleset with the other's chains at hooks added. Chains that only the other has are empty.
func (r Ruleset) Keeping(other Ruleset) Ruleset {
	r.Chains = slices.Clone(r.Chains)
	for _, chain := range other.Chains {
		if chain.Hook != nil && !slices.ContainsFunc(r.Chains, func(c Chain) bool { return c.Name == chain.Name }) {
			chain.Rules = nil
			r.Chains = append(r.Chains, chain)
		}
	}
	return r
}

// layers returns the layers that have chains.
func (r Ruleset) layers() map[Layer]bool {
	layers := map[Layer]bool{}
	for _, chain := range r.Chains {
		layers[chain.Layer] = true
	}
	return layers
}

// String returns the ruleset in the syntax of nft(8).
func (r Ruleset) String() string {
	var b strings.Builder
	for _, set := range r.Sets {
		fmt.Fprintf(&b, "set %s%s\n", set.Layer.prefix(), set.Name)
		for _, pair := range slices.SortedFunc(maps.Keys(set.Elements), wire.Pair.Compare) {
			fmt.Fprintf(&b, "  %s\n", set.element(pair))
		}
	}
	for _, chain := range r.Chains {
		fmt.Fprintf(&b, "chain %s%s\n", chain.Layer.prefix(), chain.Name)
		if chain.Hook != nil {
			fmt.Fprintf(&b, "  type filter hook %s priority %d\n", chain.Hook.Point, chain.Hook.Priority)
		}
		for _, rule := range chain.Rules {
			fmt.Fprintf(&b, "  %s\n", rule)
		}
	}
	return b.String()
}

func (l Layer) prefix() string {
	if l == Bridge {
		return ""
	}
	return string(l) + " "
}

func (s Set) element(pair wire.Pair) string {
	text := fmt.Sprintf("%v . %v", pair.From, pair.To)
	switch s.kind {
	case kindOut:
		text = pair.From.String()
	case kindIn:
		text = pair.To.String()
	}
	if chain := s.Elements[pair]; chain != "" {
		text += " : goto " + chain
	}
	return text
}
