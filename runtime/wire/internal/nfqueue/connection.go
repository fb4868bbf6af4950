//go:build linux

package nfqueue

import (
	"encoding/binary"
	"hash/maphash"
	"net/netip"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// transport is what a packet's headers say about its connection. All numbers are 0 if the packet has no ports.
type transport struct {
	protocol byte
	from, to uint16
	flags    byte // of TCP
	start    int  // offset of the TCP or UDP header
	data     int  // offset of the packet's payload
}

const udpHeader = 8

// read reads the headers of an IP packet. Only the first fragment of a packet has ports.
func transportOf(packet []byte) (t transport) {
	big := binary.BigEndian
	switch {
	case len(packet) >= 20 && packet[0]>>4 == 4:
		t.protocol, t.start = packet[9], int(packet[0]&0xf)*4
		if big.Uint16(packet[6:])&0x1fff != 0 {
			t.data = t.start
			return t
		}
	case len(packet) >= 40 && packet[0]>>4 == 6:
		t.protocol, t.start = packet[6], 40
	default:
		return t
	}
	t.data = t.start
	if len(packet) < t.start+udpHeader {
		return t
	}
	header := packet[t.start:]
	switch t.protocol {
	case unix.IPPROTO_TCP:
		if len(header) < tcpHeader {
			return t
		}
		t.flags, t.data = header[13], t.start+int(header[12]>>4)*4
	case unix.IPPROTO_UDP:
		t.data = t.start + udpHeader
	default:
		return t
	}
	t.from, t.to = big.Uint16(header), big.Uint16(header[2:])
	return t
}

// opening reports whether the packet is the first that one side of a connection sends.
func (t transport) opening() bool { return t.protocol != unix.IPPROTO_TCP || t.flags&flagSyn != 0 }

// side is one end of a connection.
type side struct {
	address netip.Addr
	port    uint16
}

// identity identifies a connection. It is the same for both directions.
type identity struct {
	protocol     byte
	lower, upper side
}

func identify(pair wire.Pair, t transport) identity {
	a, b := side{pair.From, t.from}, side{pair.To, t.to}
	if order := a.address.Compare(b.address); order > 0 || order == 0 && a.port > b.port {
		a, b = b, a
	}
	return identity{t.protocol, a, b}
}

// connection is what a fault remembers about a connection.
type connection struct {
	number int   // in the order of opening; 0 if it is older than the fault
	bytes  int64 // that it has transferred, without headers
}

// connections remembers the connections that were used last. It forgets the others, so that its size is limited.
type connections struct {
	recent, older map[identity]*connection
	opened        int
}

// maxConnections is how many connections are remembered before the older half is forgotten.
const maxConnections = 1 << 16

// find returns the connection, and remembers it.
func (c *connections) find(id identity, opening bool) *connection {
	if known := c.recent[id]; known != nil {
		return known
	}
	known := c.older[id]
	if known == nil {
		known = &connection{}
		if opening {
			c.opened++
			known.number = c.opened
		}
	}
	if len(c.recent) >= maxConnections/2 {
		c.older, c.recent = c.recent, nil
	}
	if c.recent == nil {
		c.recent = map[identity]*connection{}
	}
	c.recent[id] = known
	return known
}

// within reports whether the connection belongs to a random share of all connections. It is always the same for one
// connection and one seed.
func (id identity) within(share float64, seed maphash.Seed) bool {
	return float64(maphash.Comparable(seed, id)>>11)/(1<<53) < share
}
