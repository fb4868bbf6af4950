//go:build linux

package nfqueue

import (
	"encoding/binary"

	"golang.org/x/sys/unix"
)

const (
	tcpHeader    = 20 // bytes, without options
	maxResetSize = 40 + tcpHeader
	flagFin      = 1 << 0
	flagSyn      = 1 << 1
	flagReset    = 1 << 2
	flagAck      = 1 << 4
)

// maxRefused limits the memory for refused connections. Each is needed for about a second.
const maxRefused = 1 << 16

// handshake is the start of the TCP header with which a server accepts a connection: ports and sequence numbers.
type handshake [12]byte

// resets turns responses into resets. The zero value is ready to use.
type resets struct {
	buffer  [maxResetSize]byte
	refused map[handshake]bool
}

// replace returns the reset for a packet, or nil if it passes. The result is valid until the next call.
//
// A server does not know that its answer has become a refusal, and repeats it for a minute. A new connection from the
// same port would hang meanwhile. So the repetition passes, and the client's kernel tells the server to forget it.
func (r *resets) replace(header []byte) []byte {
	packet, t := asReset(header, r.buffer[:0]), transportOf(header)
	if packet == nil || t.flags&(flagSyn|flagAck) != flagSyn|flagAck {
		return packet
	}
	id := handshake(header[t.start:])
	if r.refused[id] {
		delete(r.refused, id)
		return nil
	}
	if r.refused == nil || len(r.refused) == maxRefused {
		r.refused = map[handshake]bool{}
	}
	r.refused[id] = true
	return packet
}

// asReset writes a packet that resets the TCP connection to which the response with this header belongs. It returns nil
// if the packet is not the response of a TCP service. A response to the opening of a connection becomes a refusal (RFC
// 9293, 3.10.7.3). Any other response becomes a reset with the exact sequence number at which the client accepts one
// (RFC 5961, 3.2). The ports show which packets are responses: the service has the lower port.
func asReset(header, into []byte) []byte {
	big := binary.BigEndian
	var network []byte // without options
	var start int      // length of the TCP header
	switch {
	case len(header) >= 20 && header[0]>>4 == 4 && header[9] == unix.IPPROTO_TCP && big.Uint16(header[6:])&0x1fff == 0:
		start, network = int(header[0]&0xf)*4, append(into[:0], header[:20]...)
		network[0] = 4<<4 | 5
		big.PutUint16(network[2:], 20+tcpHeader)
		big.PutUint16(network[10:], 0)
		big.PutUint16(network[10:], ^sum(0, network))
	case len(header) >= 40 && header[0]>>4 == 6 && header[6] == unix.IPPROTO_TCP:
		start, network = 40, append(into[:0], header[:40]...)
		big.PutUint16(network[4:], tcpHeader)
	default:
		return nil
	}
	if len(header) < start+tcpHeader {
		return nil
	}
	tcp := header[start:]
	if big.Uint16(tcp) >= big.Uint16(tcp[2:]) || tcp[13]&flagReset != 0 {
		return nil
	}
	packet := append(network, tcp[:12]...) // ports, sequence number, acknowledgement number
	packet = append(packet, tcpHeader/4<<4, flagReset|tcp[13]&flagAck, 0, 0, 0, 0, 0, 0)
	// The checksum covers the addresses, the protocol and the length as well.
	addresses := packet[12:20]
	if len(network) == 40 {
		addresses = packet[8:40]
	}
	whole := sum(sum(unix.IPPROTO_TCP+tcpHeader, addresses), packet[len(network):])
	big.PutUint16(packet[len(packet)-4:], ^whole)
	return packet
}

// sum adds 16-bit words as Internet checksums do (RFC 1071).
func sum(start uint16, data []byte) uint16 {
	total := uint32(start)
	for ; len(data) >= 2; data = data[2:] {
		total += uint32(binary.BigEndian.Uint16(data))
	}
	for total > 0xffff {
		total = total>>16 + total&0xffff
	}
	return uint16(total)
}
