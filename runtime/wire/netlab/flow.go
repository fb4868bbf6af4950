//go:build linux

package netlab

import (
	"encoding/binary"
	"errors"
	"net"
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// Flow sends datagrams from one namespace to another. There are no responses.
type Flow struct {
	From, To *Namespace
	V6       bool
	Count    int
	Size     int           // size of the payload, at least 8; default 10
	Every    time.Duration // pause between two datagrams; 0 sends small bursts, so that no buffer overflows
	FromPort int
	ToPort   int
	// Patience is how long to wait for the next datagram after all have been sent. Default: 300 ms.
	Patience time.Duration
	// Sent is called after the last datagram has been sent, before Patience applies. It may be nil.
	Sent func()
}

// Arrival is a datagram that arrived.
type Arrival struct {
	Index int           // starting at 0, in the order of sending
	Took  time.Duration // time from sending to arrival
	At    time.Time     // time of arrival
}

// Run sends the datagrams and returns those that arrived, in the order of arrival, including duplicates.
func (f Flow) Run(t testing.TB) []Arrival {
	t.Helper()
	if f.Size == 0 {
		f.Size = 10
	}
	if f.Patience == 0 {
		f.Patience = 300 * time.Millisecond
	}
	var in *net.UDPConn
	f.To.Do(t, func() (err error) {
		in, err = net.ListenUDP("udp", net.UDPAddrFromAddrPort(netip.AddrPortFrom(f.To.Addr(f.V6), uint16(f.ToPort))))
		return err
	})
	defer in.Close()
	require.NoError(t, in.SetReadBuffer(8<<20))
	var out *net.UDPConn
	f.From.Do(t, func() (err error) {
		local := net.UDPAddrFromAddrPort(netip.AddrPortFrom(f.From.Addr(f.V6), uint16(f.FromPort)))
		out, err = net.DialUDP("udp", local, in.LocalAddr().(*net.UDPAddr))
		return err
	})
	defer out.Close()

	begin := time.Now()
	sent := make([]atomic.Int64, f.Count) // nanoseconds since begin
	var done atomic.Bool                  // everything has been sent
	arrived := make(chan []Arrival, 1)
	go func() {
		var all []Arrival
		buf := make([]byte, 1<<16)
		// Patience runs out in steps, so that a stop of this process, which also stops its queue, uses up only one.
		const steps = 10
		for silent := 0; silent < steps; {
			allSent := done.Load()
			_ = in.SetReadDeadline(time.Now().Add(f.Patience / steps))
			n, err := in.Read(buf)
			now := time.Now()
			if err != nil {
				if allSent && !hasUnread(in) { // on a busy machine, a deadline can pass before a datagram was read
					silent++
				}
				continue
			}
			silent = 0
			if n < 8 {
				continue
			}
			index := int(binary.BigEndian.Uint64(buf))
			all = append(all, Arrival{Index: index, Took: now.Sub(begin) - time.Duration(sent[index].Load()), At: now})
		}
		arrived <- all
	}()
	payload := make([]byte, f.Size)
	for i := range f.Count {
		if f.Every > 0 {
			time.Sleep(time.Until(begin.Add(time.Duration(i) * f.Every)))
		} else if i%25 == 24 {
			time.Sleep(time.Millisecond)
		}
		binary.BigEndian.PutUint64(payload, uint64(i))
		sent[i].Store(int64(time.Since(begin)))
		if _, err := out.Write(payload); !errors.Is(err, unix.EPERM) { // dropped by a rule in the sender's own namespace
			require.NoError(t, err)
		}
	}
	if f.Sent != nil {
		f.Sent()
	}
	done.Store(true)
	return <-arrived
}

// hasUnread reports whether a datagram is waiting in a socket.
func hasUnread(conn *net.UDPConn) bool {
	size := 0
	if raw, err := conn.SyscallConn(); err == nil {
		_ = raw.Control(func(fd uintptr) { size, _ = unix.IoctlGetInt(int(fd), unix.SIOCINQ) }) // 0 if it is closed
	}
	return size > 0
}
