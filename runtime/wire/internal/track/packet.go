package track

import (
	"bytes"
	"encoding/binary"
	"net/netip"

	"github.com/gopacket/gopacket"
	"github.com/gopacket/gopacket/layers"
)

// ends are the addresses and ports of a packet, or those of a connection from its client to its server.
type ends struct {
	from, to         [16]byte
	fromPort, toPort uint16
}

func (e ends) reversed() ends { return ends{e.to, e.from, e.toPort, e.fromPort} }

// sorted returns the same value for both directions.
func (e ends) sorted() ends {
	if e.fromPort < e.toPort || e.fromPort == e.toPort && bytes.Compare(e.from[:], e.to[:]) < 0 {
		return e.reversed()
	}
	return e
}

func (e ends) source() netip.AddrPort {
	return netip.AddrPortFrom(netip.AddrFrom16(e.from).Unmap(), e.fromPort)
}

func wide(address []byte) [16]byte {
	a, _ := netip.AddrFromSlice(address)
	return a.As16()
}

// packet is a TCP segment.
type packet struct {
	layers.TCP
	ends
}

// opens reports whether the packet asks for a connection.
func (p *packet) opens() bool { return p.SYN && !p.ACK }

// decoder decodes packets without allocating memory.
type decoder struct {
	v4     layers.IPv4
	v6     layers.IPv6
	packet packet
}

// decode returns the TCP segment in an IP packet. It is valid until the next call.
func (d *decoder) decode(data []byte) (*packet, bool) {
	p, ignore := &d.packet, gopacket.NilDecodeFeedback
	switch {
	case len(data) == 0:
		return nil, false
	case data[0]>>4 == 4 && d.v4.DecodeFromBytes(data, ignore) == nil && d.v4.NextLayerType() == layers.LayerTypeTCP:
		p.from, p.to, data = wide(d.v4.SrcIP), wide(d.v4.DstIP), d.v4.Payload
	case data[0]>>4 == 6 && d.v6.DecodeFromBytes(data, ignore) == nil && d.v6.NextHeader == layers.IPProtocolTCP:
		p.from, p.to, data = wide(d.v6.SrcIP), wide(d.v6.DstIP), d.v6.Payload
	default:
		return nil, false
	}
	if p.DecodeFromBytes(data, ignore) != nil {
		return nil, false
	}
	p.fromPort, p.toPort = uint16(p.SrcPort), uint16(p.DstPort)
	return p, true
}

// glimpse returns the ends in the first GlimpseSize bytes of a packet.
func glimpse(data []byte) (ends, bool) {
	if len(data) < GlimpseSize {
		return ends{}, false
	}
	from, to, ports := data[8:24], data[24:40], data[40:]
	if data[0]>>4 == 4 {
		from, to, ports = data[12:16], data[16:20], data[20:]
	}
	return ends{wide(from), wide(to), binary.BigEndian.Uint16(ports), binary.BigEndian.Uint16(ports[2:])}, true
}
