//go:build linux

package agent

import (
	"fmt"
	"net/netip"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// tally adds up the counters of a kernel set. The set's elements expire and start at zero again; the totals only grow.
type tally struct {
	last, base map[nft.Key]nft.Count
	full       bool
	// named contains the same totals by the nodes that had the addresses when the packets were counted.
	named map[namedKey]namedCount
}

// add updates the totals with the set's current elements. If an element has disappeared or become smaller, it has
// expired since the last call, and its last count is added to a stored sum. All addresses outside the lab share one
// sum, because their number is unlimited.
func (t *tally) add(now map[nft.Key]nft.Count, d directory, at time.Time) {
	t.attribute(now, d, at)
	if t.base == nil {
		t.base = map[nft.Key]nft.Count{}
	}
	for key, before := range t.last {
		if count, there := now[key]; !there || count.Packets < before.Packets {
			key.Pair = d.pair(key.Pair)
			sum := t.base[key]
			t.base[key] = nft.Count{Packets: sum.Packets + before.Packets, Bytes: sum.Bytes + before.Bytes}
		}
	}
	t.last = now
	t.full = t.full || len(now) >= nft.SetSize
}

// all calls f with the counts that add up to the totals. It may pass the same key twice.
func (t *tally) all(f func(nft.Key, nft.Count)) {
	for key, count := range t.base {
		f(key, count)
	}
	for key, count := range t.last {
		f(key, count)
	}
}

// directory finds the owner of an address.
type directory struct {
	names   map[netip.Addr]string
	nodes   map[string]bool // with those that have no address
	subnets []netip.Prefix
}

func newDirectory(t wire.Topology) directory {
	d := directory{names: map[netip.Addr]string{}, nodes: map[string]bool{}}
	for _, network := range t.Networks {
		d.subnets = append(d.subnets, network.Subnets...)
		for _, gateway := range network.Gateways {
			d.names[gateway] = wire.Host
		}
	}
	for name, addresses := range t.Nodes {
		d.nodes[name] = true
		for _, address := range addresses {
			d.names[address] = name
		}
	}
	return d
}

// name returns the node's name, Host or Outside. If the address is in the lab's networks but no current node has it,
// name returns the address.
func (d directory) name(address netip.Addr) string {
	if name, known := d.names[address]; known {
		return name
	}
	if d.inside(address) {
		return address.String()
	}
	return wire.Outside
}

func (d directory) inside(address netip.Addr) bool {
	return slices.ContainsFunc(d.subnets, func(s netip.Prefix) bool { return s.Contains(address) })
}

// pair returns the pair that a fault would name. All addresses outside the lab are the same.
func (d directory) pair(p wire.Pair) wire.Pair {
	if !d.inside(p.From) {
		p.From = netip.Addr{}
	}
	if !d.inside(p.To) {
		p.To = netip.Addr{}
	}
	return p
}

// linksOf converts the counts of passed and dropped packets to links between named nodes.
func linksOf(counted, dropped []*tally, listening listeners) []wire.LinkCount {
	direct := listening.director(counted)
	links := map[wire.Link]*wire.LinkCount{}
	add := func(key namedKey, flow wire.Flow) {
		key = direct(key)
		link := wire.Link{From: key.From, To: key.To, Port: key.Port, Protocol: protocolName(key.Protocol)}
		answer := key.Class == nft.Reply || key.Class == nft.GuessedReply
		if answer {
			link.From, link.To = link.To, link.From
		}
		count := links[link]
		if count == nil {
			count = &wire.LinkCount{Link: link, Guessed: true}
			links[link] = count
		}
		if key.Class != nft.GuessedRequest && key.Class != nft.GuessedReply {
			count.Guessed = false
		}
		if answer {
			count.Backward = count.Backward.Add(flow)
		} else {
			count.Forward = count.Forward.Add(flow)
		}
	}
	for _, t := range counted {
		for key, c := range t.named {
			add(key, wire.Flow{Packets: c.Packets, Bytes: c.Bytes})
		}
	}
	for _, t := range dropped {
		for key, c := range t.named {
			add(key, wire.Flow{Dropped: c.Packets})
		}
	}
	all := make([]wire.LinkCount, 0, len(links))
	for _, link := range links {
		all = append(all, *link)
	}
	slices.SortFunc(all, func(a, b wire.LinkCount) int { return a.Compare(b.Link) })
	return all
}

func protocolName(number byte) string {
	switch number {
	case unix.IPPROTO_TCP:
		return "tcp"
	case unix.IPPROTO_UDP:
		return "udp"
	case unix.IPPROTO_ICMP, unix.IPPROTO_ICMPV6:
		return "icmp"
	default:
		return fmt.Sprint(number)
	}
}
