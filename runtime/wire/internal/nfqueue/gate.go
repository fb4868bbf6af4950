//go:build linux

package nfqueue

import (
	"encoding/binary"
	"errors"
	"fmt"
	"sync"

	"github.com/mdlayher/netlink"
	"golang.org/x/sys/unix"
)

// gateBytes is how much of each packet a Gate shows.
const gateBytes = 4096

// Gate is a kernel queue whose packets wait until a function lets them pass.
type Gate struct {
	socket *socket
	wake   int // an eventfd
	done   chan error
	mu     sync.Mutex // guards the socket's verdicts
}

// OpenGate binds to the first of the given kernel queues that no other process uses. It calls look with one packet
// after the other: its beginning, which is valid until look returns, and its size. Some goroutine must call pass once
// for each packet, before Close.
func OpenGate(numbers []uint16, look func(beginning []byte, size int, pass func())) (*Gate, error) {
	bound, err := bindAny(numbers)
	if err != nil {
		return nil, err
	}
	message, err := bound.message(netlink.Request|netlink.Acknowledge, []netlink.Attribute{
		{Type: configParameter, Data: append(binary.BigEndian.AppendUint32(nil, gateBytes), copyPacket)},
	})
	if err == nil {
		_, err = bound.conn.Execute(message)
	}
	g := &Gate{socket: bound, done: make(chan error, 1)}
	if err == nil {
		g.wake, err = unix.Eventfd(0, unix.EFD_CLOEXEC|unix.EFD_NONBLOCK)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("configure queue %d: %w", bound.number, err), bound.close())
	}
	go func() {
		err := g.loop(look)
		g.mu.Lock()
		defer g.mu.Unlock()
		g.done <- errors.Join(err, bound.close()) // packets bypass a queue that nothing reads
		g.socket.fd = -1
	}()
	return g, nil
}

// Number returns the number of the kernel queue.
func (g *Gate) Number() uint16 { return g.socket.number }

func (g *Gate) loop(look func([]byte, int, func())) error {
	for {
		poll := []unix.PollFd{{Fd: int32(g.socket.fd), Events: unix.POLLIN}, {Fd: int32(g.wake), Events: unix.POLLIN}}
		if _, err := unix.Ppoll(poll, nil, nil); err != nil && !errors.Is(err, unix.EINTR) {
			return fmt.Errorf("wait for packets: %w", err)
		}
		for {
			a, ok, err := g.socket.read()
			if err != nil {
				return err
			}
			if !ok {
				break
			}
			look(a.header, int(a.bytes), func() { g.pass(a.id) })
		}
		if poll[1].Revents != 0 {
			return nil
		}
	}
}

func (g *Gate) pass(id uint32) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.socket.decide(id, accept)
	g.socket.flush()
}

// Close shows the packets that still wait, and closes the queue. Rules that send packets to it should be removed
// before.
func (g *Gate) Close() error {
	if _, err := unix.Write(g.wake, []byte{1, 0, 0, 0, 0, 0, 0, 0}); err != nil {
		return fmt.Errorf("stop queue %d: %w", g.Number(), err)
	}
	return errors.Join(<-g.done, unix.Close(g.wake))
}
