//go:build linux

package takeover

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"math/bits"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"unsafe"

	"github.com/gopacket/gopacket/layers"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// Constants of Linux and of TCP.
const (
	receiveQueue, sendQueue = 1, 2 // of TCP_REPAIR_QUEUE
	maxScale                = 14
	defaultSegment          = 1440
	initialWindow           = 65535
	flagsAt, finFlag        = 13, 1 // in the header of TCP
)

// The limits of a socket's buffers. A connection can be handed back only when they are empty, and a slow reader would
// need minutes for the megabytes that Linux allows.
const maxUnread, maxUnsent = 256 << 10, 64 << 10

// usualScale returns the window scale that this kernel announces unless a program sets its buffer's size. It stands in
// for that of a connection whose opening was not seen. A wrong scale can slow a connection down, but not change its
// data.
var usualScale = sync.OnceValue(func() uint32 {
	largest := uint64(0)
	for _, setting := range []string{"ipv4/tcp_rmem", "core/rmem_max"} {
		text, _ := os.ReadFile("/proc/sys/net/" + setting) // a namespace may lack the second one
		for word := range strings.FieldsSeq(string(text)) {
			size, _ := strconv.ParseUint(word, 10, 64)
			largest = max(largest, size)
		}
	}
	return uint32(min(max(bits.Len64(largest)-16, 0), maxScale))
})

// Check returns the reason why this process cannot create sockets in the middle of a connection, or nil.
func Check() error {
	fd, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("open a socket: %w", err)
	}
	defer unix.Close(fd)
	if err := errors.Join(disguise(fd, false), setTCP(fd, unix.TCP_REPAIR, unix.TCP_REPAIR_ON)); err != nil {
		return fmt.Errorf("the wire may not take over connections (IP_TRANSPARENT, TCP_REPAIR): %w", err)
	}
	return nil
}

func setTCP(fd, option, value int) error {
	return unix.SetsockoptInt(fd, unix.IPPROTO_TCP, option, value)
}

// disguise lets a socket use a node's address. Closing it resets its connection, also if this process is killed, so
// that half a response never looks like a whole one.
func disguise(fd int, v6 bool) error {
	level, transparent := unix.IPPROTO_IP, unix.IP_TRANSPARENT
	if v6 {
		level, transparent = unix.IPPROTO_IPV6, unix.IPV6_TRANSPARENT
	}
	return errors.Join(
		unix.SetsockoptInt(fd, level, transparent, 1),
		unix.SetsockoptString(fd, unix.SOL_SOCKET, unix.SO_MARK, words(nft.ProxyMark)),
		unix.SetsockoptLinger(fd, unix.SOL_SOCKET, unix.SO_LINGER, &unix.Linger{Onoff: 1}))
}

// words encodes a structure of the kernel that consists of 32-bit numbers.
func words(all ...uint32) string {
	var raw []byte
	for _, word := range all {
		raw = binary.NativeEndian.AppendUint32(raw, word)
	}
	return string(raw)
}

func sockaddr(a netip.AddrPort) unix.Sockaddr {
	if a.Addr().Is6() {
		return &unix.SockaddrInet6{Addr: a.Addr().As16(), Port: int(a.Port())}
	}
	return &unix.SockaddrInet4{Addr: a.Addr().As4(), Port: int(a.Port())}
}

// side is the state of one end of a connection.
type side struct {
	address             netip.AddrPort
	next                uint32 // the sequence number of its next byte
	scale, size, window uint32
	clock               []byte // its last timestamp; nil if the connection has none
}

// sides returns the sender and the receiver of a segment, as they were before it.
func (all senders) sides(s *segment) (from, to side) {
	describe := func(e ends, next uint32) side {
		end := side{address: e.from, next: next, scale: usualScale(), size: defaultSegment, window: initialWindow}
		if known := all[e]; known != nil && known.known {
			end.scale, end.size = known.scale, known.size
		}
		return end
	}
	from, to = describe(s.ends, s.Seq), describe(s.reversed(), s.Ack)
	from.window = uint32(s.Window) << from.scale
	if clocks := s.option(layers.TCPOptionKindTimestamps, 8); clocks != nil {
		from.clock, to.clock = clocks[:4], clocks[4:]
	}
	return from, to
}

// socket stands in for one end of a connection, and talks to the other one.
type socket struct {
	*net.TCPConn
	raw     syscall.RawConn
	first   uint32 // the sequence number of the first byte that it sends
	written atomic.Uint64
}

// standIn returns a socket that continues the connection in place of own. It is silent until wake is called, and can
// be closed without a trace.
func standIn(own, peer side) (*socket, error) {
	domain := unix.AF_INET
	if own.address.Addr().Is6() {
		domain = unix.AF_INET6
	}
	fd, err := unix.Socket(domain, unix.SOCK_STREAM|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK, 0)
	if err != nil {
		return nil, fmt.Errorf("open a socket: %w", err)
	}
	file := os.NewFile(uintptr(fd), "")
	defer file.Close()
	if err := restore(fd, own, peer); err != nil {
		return nil, fmt.Errorf("continue the connection of %v to %v: %w", own.address, peer.address, err)
	}
	conn, err := net.FileConn(file)
	if err != nil {
		return nil, fmt.Errorf("use the socket: %w", err)
	}
	s := &socket{TCPConn: conn.(*net.TCPConn), first: own.next}
	if s.raw, err = s.SyscallConn(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return s, nil
}

func restore(fd int, own, peer side) error {
	set := func(option int, values ...uint32) error {
		return unix.SetsockoptString(fd, unix.IPPROTO_TCP, option, words(values...))
	}
	v6 := own.address.Addr().Is6()
	if err := errors.Join(disguise(fd, v6), set(unix.TCP_REPAIR, unix.TCP_REPAIR_ON)); err != nil {
		return err // connect would send a SYN
	}
	if err := errors.Join(
		set(unix.TCP_REPAIR_QUEUE, sendQueue), set(unix.TCP_QUEUE_SEQ, own.next),
		set(unix.TCP_REPAIR_QUEUE, receiveQueue), set(unix.TCP_QUEUE_SEQ, peer.next),
		set(unix.TCP_REPAIR_QUEUE, 0), unix.Bind(fd, sockaddr(own.address)),
	); err != nil {
		return err
	}
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, unix.SO_RCVBUF, maxUnread) // without them, handing back takes longer
	_ = setTCP(fd, unix.TCP_NOTSENT_LOWAT, maxUnsent)
	if err := unix.Connect(fd, sockaddr(peer.address)); err != nil {
		return err
	}
	options := []uint32{
		unix.TCPOPT_MAXSEG, peer.size, unix.TCPOPT_WINDOW, peer.scale | own.scale<<16, unix.TCPOPT_SACK_PERMITTED, 0,
	}
	var clock error
	if own.clock != nil {
		options = append(options, unix.TCPOPT_TIMESTAMP, 0)
		// The lowest bit would select microseconds. The socket's clock stays behind that of the real end, whose packets
		// are therefore accepted again later.
		clock = set(unix.TCP_TIMESTAMP, binary.BigEndian.Uint32(own.clock)&^1)
	}
	return errors.Join(clock, set(unix.TCP_REPAIR_OPTIONS, options...),
		set(unix.TCP_REPAIR_WINDOW, peer.next-1, peer.window, peer.window, initialWindow, peer.next))
}

func (s *socket) control(f func(fd int) error) error {
	var failure error
	err := s.raw.Control(func(fd uintptr) { failure = f(int(fd)) })
	return errors.Join(err, failure)
}

// wake lets the socket send and receive.
func (s *socket) wake() error {
	return s.control(func(fd int) error { return setTCP(fd, unix.TCP_REPAIR, unix.TCP_REPAIR_OFF_NO_WP) })
}

// silence makes sure that closing the socket sends nothing.
func (s *socket) silence() error {
	return s.control(func(fd int) error { return setTCP(fd, unix.TCP_REPAIR, unix.TCP_REPAIR_ON) })
}

// The filters for the packets of a socket. They return the number of bytes that it gets, but never cut into the header.
var (
	everything = []unix.SockFilter{{Code: unix.BPF_RET | unix.BPF_K, K: math.MaxUint32}}
	nothing    = []unix.SockFilter{{Code: unix.BPF_RET | unix.BPF_K}}
	// noData lets acknowledgements through. A FIN without the data before it would cut the connection short.
	noData = []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_B | unix.BPF_ABS, K: flagsAt},
		{Code: unix.BPF_JMP | unix.BPF_JSET | unix.BPF_K, K: finFlag, Jf: 1},
		{Code: unix.BPF_RET | unix.BPF_K},
		{Code: unix.BPF_RET | unix.BPF_K, K: 1},
	}
)

// accept sets the socket's filter. The other end sends again what it drops.
func (s *socket) accept(filter []unix.SockFilter) error {
	return s.control(func(fd int) error {
		return unix.SetsockoptSockFprog(fd, unix.SOL_SOCKET, unix.SO_ATTACH_FILTER,
			&unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]})
	})
}

// isClogged reports whether the socket has data that its receiver does not take yet.
func (s *socket) isClogged() bool {
	info := s.info()
	return info.Notsent_bytes > 0 && info.State != unix.BPF_TCP_CLOSE
}

// info returns the state of the socket, which is 0 after an error.
func (s *socket) info() unix.TCPInfo {
	var info unix.TCPInfo
	_ = s.control(func(fd int) error {
		found, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
		if err == nil {
			info = *found
		}
		return err
	})
	return info
}

func (s *socket) Read(buffer []byte) (int, error) {
	n, err := s.transfer("read", s.raw.Read, unix.SYS_READ, buffer)
	if n == 0 && err == nil && len(buffer) > 0 {
		return 0, io.EOF
	}
	return n, err
}

func (s *socket) Write(data []byte) (written int, err error) {
	for written < len(data) && err == nil {
		var n int
		n, err = s.transfer("write", s.raw.Write, unix.SYS_WRITE, data[written:])
		s.written.Add(uint64(n))
		written += n
	}
	return written, err
}

// transfer reads or writes once the socket is ready. The call cannot block, so it does not tell Go's scheduler, which
// would wake another thread for each request.
func (s *socket) transfer(name string, ready func(func(uintptr) bool) error, call uintptr, data []byte) (int, error) {
	var n uintptr
	var errno unix.Errno
	err := ready(func(fd uintptr) bool {
		n, _, errno = unix.RawSyscall(call, fd, uintptr(unsafe.Pointer(unsafe.SliceData(data))), uintptr(len(data)))
		return errno != unix.EAGAIN
	})
	switch {
	case err != nil:
		return 0, err
	case errno != 0:
		return 0, &net.OpError{Op: name, Net: "tcp", Err: errno}
	}
	return int(n), nil
}
