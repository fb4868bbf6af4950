//go:build linux

package takeover

import (
	"encoding/binary"
	"net/netip"

	"github.com/gopacket/gopacket"
	"github.com/gopacket/gopacket/layers"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// ends is one direction of a connection.
type ends struct{ from, to netip.AddrPort }

func (e ends) reversed() ends  { return ends{e.to, e.from} }
func (e ends) pair() wire.Pair { return wire.Pair{From: e.from.Addr(), To: e.to.Addr()} }

// segment is a TCP packet. Its Payload may be only the beginning.
type segment struct {
	ends
	layers.TCP
	length uint32 // of the whole payload
}

// decode reads the beginning of an IP packet of the given size.
func decode(packet []byte, size int) (*segment, bool) {
	var from, to netip.Addr
	var start int
	switch {
	case len(packet) >= 20 && packet[0]>>4 == 4 && binary.BigEndian.Uint16(packet[6:])&0x3fff == 0:
		from, to = netip.AddrFrom4([4]byte(packet[12:])), netip.AddrFrom4([4]byte(packet[16:]))
		start = int(packet[0]&0xf) * 4
	case len(packet) >= 40 && packet[0]>>4 == 6 && layers.IPProtocol(packet[6]) == layers.IPProtocolTCP:
		from, to = netip.AddrFrom16([16]byte(packet[8:])), netip.AddrFrom16([16]byte(packet[24:]))
		start = 40
	default:
		return nil, false
	}
	s := &segment{}
	if start > len(packet) || s.DecodeFromBytes(packet[start:], gopacket.NilDecodeFeedback) != nil {
		return nil, false
	}
	s.ends = ends{netip.AddrPortFrom(from, uint16(s.SrcPort)), netip.AddrPortFrom(to, uint16(s.DstPort))}
	s.length = uint32(size - start - len(s.Contents))
	return s, true
}

// option returns the value of a TCP option of this size, or nil.
func (s *segment) option(kind layers.TCPOptionKind, size int) []byte {
	for _, o := range s.Options {
		if o.OptionType == kind && len(o.OptionData) == size {
			return o.OptionData
		}
	}
	return nil
}

// after reports whether sequence number a comes after b.
func after(a, b uint32) bool { return int32(a-b) > 0 }

// sender is what the packets that have passed say about one direction of a connection.
type sender struct {
	next    uint32 // the sequence number up to which everything has passed
	opening bool   // its SYN was seen, and no data yet
	caller  bool   // that SYN opened the connection
	known   bool   // its SYN was seen, so caller, scale and size are right
	scale   uint32 // of the windows that it announces
	size    uint32 // of the largest segment that it accepts
	answer  uint32 // what it had received when it last sent data
	turns   int    // how often it has sent data in no known protocol after it had received some
	single  bool   // its first data was one request of HTTP/1, and no other has followed before the response
	http1   bool   // its first data was such a request, whatever has followed
}

// maxSenders limits the memory for connections that are not taken over.
const maxSenders = 40_000

// senders follows the connections that are not taken over.
type senders map[ends]*sender

// inStep reports whether the segment follows all that has passed in both directions, so that nothing is in flight.
func (all senders) inStep(s *segment) bool {
	own, other := all[s.ends], all[s.reversed()]
	return (own == nil || own.next == s.Seq) && (other == nil || other.next == s.Ack)
}

// continues reports whether the segment's sender has received nothing since its last data. The segment is then likely
// to be in the middle of a message, whatever it looks like.
func (all senders) continues(s *segment) bool {
	own := all[s.ends]
	return own != nil && !own.opening && own.answer == s.Ack
}

// mayBeBody reports whether a segment that looks like a request of a protocol may be the rest of an earlier one. In
// HTTP/2, many frames get no answer, so there only a connection that began with HTTP/1 suggests that.
func (all senders) mayBeBody(s *segment, protocol string) bool {
	return all.continues(s) && (protocol != "http2" || all[s.ends].http1)
}

// hadOneExchange reports whether the segment follows a single request and its response, so that no request is open.
func (all senders) hadOneExchange(s *segment) bool {
	own := all[s.ends]
	return own != nil && own.single && own.turns <= 1
}

func (all senders) forget(e ends) {
	delete(all, e)
	delete(all, e.reversed())
}

// passed notes a segment that goes on to its receiver.
func (all senders) passed(s *segment) {
	if len(all) >= maxSenders {
		clear(all)
	}
	if s.FIN || s.RST || s.SYN && !s.ACK {
		all.forget(s.ends)
	}
	if other := all[s.reversed()]; other != nil && s.ACK && after(s.Ack, other.next) {
		other.next = s.Ack
	}
	switch own := all[s.ends]; {
	case s.SYN:
		own = &sender{next: s.Seq + 1, opening: true, caller: !s.ACK, known: true, size: defaultSegment}
		if scale := s.option(layers.TCPOptionKindWindowScale, 1); scale != nil {
			own.scale = min(uint32(scale[0]), maxScale)
		}
		if size := s.option(layers.TCPOptionKindMSS, 2); size != nil {
			own.size = uint32(binary.BigEndian.Uint16(size))
		}
		all[s.ends] = own
	case s.length == 0 || s.FIN || s.RST:
	case own == nil:
		all[s.ends] = &sender{next: s.Seq + s.length, answer: s.Ack}
	case own.next == s.Seq:
		own.next += s.length
		own.opening = false
		if own.answer != s.Ack {
			own.turns++
		}
		own.answer = s.Ack
	}
}

// ephemeral is the lowest port that Linux chooses for outgoing connections.
const ephemeral = 32768

// mayCall reports whether the segment may come from the end that opened the connection.
func (all senders) mayCall(s *segment) bool {
	if own := all[s.ends]; own != nil && own.known {
		return own.caller
	}
	return s.from.Port() >= ephemeral || s.to.Port() < ephemeral
}

// isFirst reports whether the segment has the first data of its connection.
func (all senders) isFirst(s *segment) bool {
	own, other := all[s.ends], all[s.reversed()]
	return own != nil && own.opening && other != nil && other.opening
}
