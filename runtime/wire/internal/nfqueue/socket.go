//go:build linux

package nfqueue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"net/netip"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// The messages and attributes of nfqueue, from linux/netfilter/nfnetlink_queue.h.
const (
	subsystem = unix.NFNL_SUBSYS_QUEUE << 8

	messagePacket  = subsystem // and 0
	messageVerdict = subsystem | 1
	messageConfig  = subsystem | 2

	attributePacketHeader  = 1
	attributeVerdictHeader = 2
	attributePayload       = 10
	attributeWholeLength   = 13

	configCommand   = 1
	configParameter = 2
	configMaxLength = 3
	configMask      = 4
	configFlags     = 5

	commandBind = 1
	copyPacket  = 2
	flagOpen    = 1 << 0 // packets pass when the queue is full
	flagWhole   = 1 << 2 // large packets are not split into segments, and their checksums are not computed
)

// Verdicts about a packet.
const (
	drop   = 0
	accept = 1
)

const (
	kernelLength = 1 << 16 // packets that the kernel may hold for this queue
	headerBytes  = 80      // bytes of each packet that the kernel sends here: enough for the addresses and the TCP header
	socketBuffer = 32 << 20
)

// socket is the connection to one kernel queue.
type socket struct {
	conn   *netlink.Conn
	fd     int
	number uint16
	in     []byte
	out    []byte // verdicts not sent yet
	whole  bool   // the kernel sends all bytes of each packet
}

// errTaken means that another process uses the queue.
var errTaken = errors.New("another process uses the queue")

// bind opens one of the kernel's queues.
func bind(number uint16) (*socket, error) {
	conn, err := netlink.Dial(unix.NETLINK_NETFILTER, nil)
	if err != nil {
		return nil, fmt.Errorf("open a netfilter socket: %w", err)
	}
	s := &socket{conn: conn, number: number, in: make([]byte, 128<<10), out: make([]byte, 0, 256*verdictBytes)}
	if err := s.configure(); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return s, nil
}

func (s *socket) configure() error {
	big := binary.BigEndian
	config := func(attributes ...netlink.Attribute) error {
		message, err := s.message(netlink.Request|netlink.Acknowledge, attributes)
		if err == nil {
			_, err = s.conn.Execute(message)
		}
		return err
	}
	err := config(netlink.Attribute{Type: configCommand, Data: []byte{commandBind, 0, 0, 0}})
	if errors.Is(err, unix.EBUSY) || errors.Is(err, unix.EPERM) {
		return fmt.Errorf("open queue %d: %w", s.number, errTaken)
	}
	if err != nil {
		return fmt.Errorf("open queue %d: %w", s.number, err)
	}
	if err := config(
		netlink.Attribute{Type: configParameter, Data: append(big.AppendUint32(nil, headerBytes), copyPacket)},
		netlink.Attribute{Type: configMaxLength, Data: big.AppendUint32(nil, kernelLength)},
		netlink.Attribute{Type: configFlags, Data: big.AppendUint32(nil, flagOpen|flagWhole)},
		netlink.Attribute{Type: configMask, Data: big.AppendUint32(nil, flagOpen|flagWhole)},
	); err != nil {
		return fmt.Errorf("configure queue %d: %w", s.number, err)
	}
	if err := errors.Join(
		s.conn.SetReadBuffer(socketBuffer),
		s.conn.SetOption(netlink.NoENOBUFS, true), // if the buffer is full, packets pass because of flagOpen
	); err != nil {
		return fmt.Errorf("configure the socket of queue %d: %w", s.number, err)
	}
	raw, err := s.conn.SyscallConn()
	if err != nil {
		return err
	}
	return raw.Control(func(fd uintptr) { s.fd = int(fd) })
}

func (s *socket) message(flags netlink.HeaderFlags, attributes []netlink.Attribute) (netlink.Message, error) {
	raw, err := netlink.MarshalAttributes(attributes)
	return netlink.Message{
		Header: netlink.Header{Type: messageConfig, Flags: flags},
		Data:   append(binary.BigEndian.AppendUint16([]byte{unix.AF_UNSPEC, unix.NFNETLINK_V0}, s.number), raw...),
	}, err
}

// copyAll sets whether the kernel sends all bytes of each packet, which a fault needs that changes them. Then the kernel
// also splits large packets and computes their checksums. By default it only sends headers, which costs much less.
func (s *socket) copyAll(whole bool) {
	if whole == s.whole {
		return
	}
	length, flags := uint32(headerBytes), uint32(flagOpen|flagWhole)
	if whole {
		length, flags = kernelLength-1, flagOpen
	}
	big := binary.BigEndian
	message, err := s.message(netlink.Request, []netlink.Attribute{
		{Type: configParameter, Data: append(big.AppendUint32(nil, length), copyPacket)},
		{Type: configFlags, Data: big.AppendUint32(nil, flags)},
		{Type: configMask, Data: big.AppendUint32(nil, flagOpen|flagWhole)},
	})
	if err != nil {
		return
	}
	message.Header.Length = uint32(messageHeader + len(message.Data))
	raw, err := message.MarshalBinary()
	if err != nil {
		return
	}
	// The socket also receives packets here, so this does not wait for a response.
	if _, err := unix.Write(s.fd, raw); err == nil {
		s.whole = whole
	}
}

// arrival is the kernel's message about one packet.
type arrival struct {
	id    uint32
	bytes uint32
	pair  wire.Pair
	// header is the beginning of the packet. It is valid until the next read.
	header []byte
}

// read returns the next packet. ok is false if there is none now.
func (s *socket) read() (a arrival, ok bool, err error) {
	for {
		n, err := unix.Read(s.fd, s.in)
		switch {
		case errors.Is(err, unix.EINTR):
		case errors.Is(err, unix.EAGAIN):
			return a, false, nil
		case err != nil:
			return a, false, fmt.Errorf("read from queue %d: %w", s.number, err)
		default:
			if a, ok := parse(s.in[:n]); ok {
				return a, true, nil
			}
		}
	}
}

const (
	messageHeader = 16
	nfHeader      = 4
	verdictBytes  = messageHeader + nfHeader + 4 + 8
)

// parse decodes a message from the kernel.
func parse(raw []byte) (a arrival, ok bool) {
	if len(raw) < messageHeader+nfHeader || binary.NativeEndian.Uint16(raw[4:]) != messagePacket {
		return a, false
	}
	if length := int(binary.NativeEndian.Uint32(raw)); length < len(raw) {
		raw = raw[:max(length, messageHeader+nfHeader)]
	}
	known := false
	for rest := raw[messageHeader+nfHeader:]; len(rest) >= 4; {
		length, kind := int(binary.NativeEndian.Uint16(rest)), binary.NativeEndian.Uint16(rest[2:])&^uint16(unix.NLA_F_NESTED|unix.NLA_F_NET_BYTEORDER)
		if length < 4 || length > len(rest) {
			break
		}
		data := rest[4:length]
		switch {
		case kind == attributePacketHeader && len(data) >= 4:
			a.id, known = binary.BigEndian.Uint32(data), true
		case kind == attributePayload:
			a.pair, a.header = addresses(data), data
			a.bytes = max(a.bytes, uint32(len(data)))
		case kind == attributeWholeLength && len(data) >= 4:
			a.bytes = max(a.bytes, binary.BigEndian.Uint32(data))
		}
		rest = rest[min(len(rest), (length+3)&^3):]
	}
	return a, known
}

// addresses returns the source and the destination of an IP packet, or zero values if it is not an IP packet.
func addresses(header []byte) wire.Pair {
	switch {
	case len(header) >= 20 && header[0]>>4 == 4:
		return wire.Pair{From: netip.AddrFrom4([4]byte(header[12:])), To: netip.AddrFrom4([4]byte(header[16:]))}
	case len(header) >= 40 && header[0]>>4 == 6:
		return wire.Pair{From: netip.AddrFrom16([16]byte(header[8:])), To: netip.AddrFrom16([16]byte(header[24:]))}
	default:
		return wire.Pair{}
	}
}

// decide stores the verdict about a packet. The next flush sends it.
func (s *socket) decide(id uint32, verdict uint32) { s.answer(id, verdict, nil) }

// replace stores a verdict that replaces a packet with another one. The next flush sends it.
func (s *socket) replace(id uint32, packet []byte) { s.answer(id, accept, packet) }

func (s *socket) answer(id, verdict uint32, packet []byte) {
	native, big := binary.NativeEndian, binary.BigEndian
	length := verdictBytes
	if packet != nil {
		length += 4 + (len(packet)+3)&^3
	}
	s.out = native.AppendUint32(s.out, uint32(length))
	s.out = native.AppendUint16(s.out, messageVerdict)
	s.out = native.AppendUint16(s.out, unix.NLM_F_REQUEST)
	s.out = append(s.out, 0, 0, 0, 0, 0, 0, 0, 0) // the sequence number and the port ID: the kernel fills them in and ignores ours
	s.out = append(s.out, unix.AF_UNSPEC, unix.NFNETLINK_V0)
	s.out = big.AppendUint16(s.out, s.number)
	s.out = native.AppendUint16(s.out, 4+8)
	s.out = native.AppendUint16(s.out, attributeVerdictHeader)
	s.out = big.AppendUint32(s.out, verdict)
	s.out = big.AppendUint32(s.out, id)
	if packet != nil {
		s.out = native.AppendUint16(s.out, uint16(4+len(packet)))
		s.out = native.AppendUint16(s.out, attributePayload)
		s.out = append(s.out, packet...)
		s.out = append(s.out, make([]byte, (4-len(packet)%4)%4)...)
	}
	if len(s.out)+verdictBytes+4+maxResetSize > cap(s.out) {
		s.flush()
	}
}

// flush sends all verdicts in one call. If that fails, they are lost, and the kernel drops the packets when the socket
// closes.
func (s *socket) flush() {
	for len(s.out) > 0 {
		if _, err := unix.Write(s.fd, s.out); !errors.Is(err, unix.EINTR) {
			break
		}
	}
	s.out = s.out[:0]
}

func (s *socket) close() error { return s.conn.Close() }
