//go:build linux

package takeover

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
)

// connection is a connection that was taken over. Its ends go from the caller to the server.
type connection struct {
	ends
	proxy          proxy.Connection
	client, server *socket // they talk to these ends
	rules          atomic.Pointer[[]*proxy.Rule]
	cancel         context.CancelFunc

	// Proxy.mu guards these fields.
	unused   time.Time // since when it has had no rule
	diverted bool
	returned bool         // it was handed back
	leaving  chan waiting // gets its packets while it is handed back
}

// waiting is a packet in the kernel's queue.
type waiting struct {
	fromClient bool
	ack        uint32
	pass       func()
}

// takeOver puts the proxy into the connection of a segment, which the proxy then receives. The caller holds the mutex.
func (p *Proxy) takeOver(s *segment, call ends, protocol string, joined bool) error {
	client, server := p.senders.sides(s)
	if call != s.ends {
		client, server = server, client
	}
	c := &connection{ends: call, diverted: true}
	var err error
	if c.client, err = standIn(server, client); err != nil {
		return err
	}
	if c.server, err = standIn(client, server); err != nil {
		return errors.Join(err, c.client.Close())
	}
	if err := p.table.Divert(call.from, call.to, true); err != nil {
		return errors.Join(err, c.client.Close(), c.server.Close())
	}
	c.setRules(p.rulesFor(call))
	c.proxy = proxy.Connection{
		Client: c.client, Server: c.server, Protocol: protocol, Joined: joined, Caller: p.links[call.pair()].Caller,
		Rules: func() []*proxy.Rule { return *c.rules.Load() },
		Dial:  func(ctx context.Context) (proxy.Conn, error) { return p.dial(ctx, call) },
		Mark:  func(offset uint32, action string) { p.marks.Add(call.from, call.to, client.next+offset, action) },

		UsualType: func(operation string) string { return p.reader.UsualType(call.to, operation) },
	}
	if joined {
		r := p.reader.Recall(call.from, call.to)
		c.proxy.Earlier.Statements = r.Statements
		c.proxy.Earlier.Boundary = r.Watched || p.followsBoundary(s)
		if call != s.ends {
			c.proxy.Earlier.Waiting, c.proxy.Earlier.Offset = r.Waiting, r.Begin-client.next
			c.proxy.Earlier.Name = r.Name
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	c.cancel = cancel
	if err = errors.Join(c.client.wake(), c.server.wake()); err != nil {
		cancel()
	}
	p.senders.forget(call)
	p.connections[call] = c
	p.running.Go(func() { p.serve(ctx, c) })
	return err
}

func (c *connection) setRules(rules []*proxy.Rule) {
	c.rules.Store(&rules)
	switch {
	case len(rules) > 0:
		c.unused = time.Time{}
	case c.unused.IsZero():
		c.unused = time.Now()
	}
}

func (p *Proxy) serve(ctx context.Context, c *connection) {
	defer c.cancel()
	defer context.AfterFunc(ctx, c.close)()
	if c.proxy.Serve(ctx) == nil {
		c.drain(ctx)
	} else {
		c.sendRest(ctx)
	}
	c.close()
	p.mu.Lock()
	defer p.mu.Unlock()
	p.divert(c, false)
	if p.connections[c.ends] == c {
		delete(p.connections, c.ends)
	}
}

// close resets both ends, unless they have closed or were handed back.
func (c *connection) close() {
	_ = c.client.Close()
	_ = c.server.Close()
}

// drainTimeout is how long a connection that both ends have closed may take to deliver its last data.
const drainTimeout = 5 * time.Minute

// drain waits until both ends have acknowledged the end of the connection.
func (c *connection) drain(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, drainTimeout)
	defer cancel()
	open := func(s *socket) bool {
		state := s.info().State // 0 if the proxy has closed the socket
		return state != unix.BPF_TCP_CLOSE && state != 0
	}
	for pause := time.Millisecond; open(c.client) || open(c.server); pause = min(2*pause, time.Second) {
		if stoppable.Sleep(ctx, pause) != nil {
			return
		}
	}
}

// restTimeout is how long a reset waits for the responses before the one that was lost.
const restTimeout = time.Second

// sendRest waits until the caller has been sent what was written, because a reset would discard it.
func (c *connection) sendRest(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, restTimeout)
	defer cancel()
	for c.client.isClogged() && stoppable.Sleep(ctx, time.Millisecond) == nil {
		continue
	}
}

// divert changes where the connection's packets go, and reports whether they go there now. The caller holds the mutex.
func (p *Proxy) divert(c *connection, on bool) bool {
	if c.diverted == on {
		return true
	}
	if err := p.table.Divert(c.from, c.to, on); err != nil {
		p.log.Warn("divert a connection", "why", err)
		return false
	}
	c.diverted = on
	return true
}

// balanced reports whether each end was sent exactly what the other one has sent.
func (c *connection) balanced() bool {
	return !c.proxy.Altered() && delivered(c.client, c.server) && delivered(c.server, c.client)
}

// delivered reports whether one socket has sent all that the other one has received.
func delivered(from, to *socket) bool {
	info := from.info()
	return info.State == unix.BPF_TCP_ESTABLISHED && info.Bytes_received == to.written.Load() && !to.isClogged()
}

const (
	// ackTimeout is how long packets wait for the last acknowledgements. Linux delays them by 40 ms.
	ackTimeout = 100 * time.Millisecond
	maxWaiting = 1024
	// strayTime is how long the sockets stay for packets that were already on their way to them. The kernel would
	// answer these with a reset.
	strayTime = 20 * time.Millisecond
)

// handBack lets the two ends talk to each other again, if nothing is between them. Meanwhile, their packets wait in the
// queue.
func (p *Proxy) handBack(c *connection) {
	p.mu.Lock()
	if c.leaving != nil || c.unused.IsZero() || !c.diverted || !c.balanced() || !p.divert(c, false) {
		p.mu.Unlock()
		return
	}
	leaving := make(chan waiting, maxWaiting)
	c.leaving = leaving
	p.mu.Unlock()

	var held []waiting
	free := c.accept(nothing) == nil && c.balanced()
	if free {
		held, free = c.acknowledged(leaving)
	}
	p.mu.Lock()
	free = free && !c.unused.IsZero() && errors.Join(c.client.silence(), c.server.silence()) == nil
	if free {
		c.returned = true
		time.AfterFunc(strayTime, c.cancel)
	} else if p.connections[c.ends] == c {
		if c.accept(everything) != nil || !p.divert(c, true) {
			c.cancel()
		}
	}
	c.leaving = nil
	for _, w := range held {
		w.pass()
	}
	for len(leaving) > 0 {
		(<-leaving).pass()
	}
	p.mu.Unlock()
}

func (c *connection) accept(filter []unix.SockFilter) error {
	return errors.Join(c.client.accept(filter), c.server.accept(filter))
}

// acknowledged collects packets until they show that both ends have received all that was sent to them.
func (c *connection) acknowledged(packets <-chan waiting) (held []waiting, ok bool) {
	missing := map[bool]*socket{}
	for fromClient, s := range map[bool]*socket{true: c.client, false: c.server} {
		if s.info().Unacked > 0 {
			missing[fromClient] = s
		}
	}
	timeout := time.After(ackTimeout)
	for len(missing) > 0 {
		select {
		case w := <-packets:
			held = append(held, w)
			if s := missing[w.fromClient]; s != nil && w.ack == s.first+uint32(s.written.Load()) {
				delete(missing, w.fromClient)
			}
		case <-timeout:
			return held, false
		}
	}
	return held, true
}

// dial opens another connection from the caller's address, with a port that the caller does not use.
func (p *Proxy) dial(ctx context.Context, call ends) (conn proxy.Conn, err error) {
	const attempts = 5
	for range attempts {
		port := uint16(wire.ProbePortFirst + rand.N(wire.ProbePortLast-wire.ProbePortFirst))
		from := netip.AddrPortFrom(call.from.Addr(), port)
		if _, taken := p.dialing.LoadOrStore(from, true); taken {
			err = fmt.Errorf("port %d is in use", port)
			continue
		}
		return p.dialFrom(ctx, from, call.to)
	}
	return nil, err
}

func (p *Proxy) dialFrom(ctx context.Context, from, to netip.AddrPort) (proxy.Conn, error) {
	release := func() {
		_ = p.table.Divert(from, to, false) // fails only if it was not diverted
		p.dialing.Delete(from)
	}
	dialer := net.Dialer{LocalAddr: net.TCPAddrFromAddrPort(from)}
	dialer.Control = func(_, _ string, raw syscall.RawConn) error {
		var failure error
		err := raw.Control(func(fd uintptr) { failure = disguise(int(fd), from.Addr().Is6()) })
		return errors.Join(err, failure, p.table.Divert(from, to, true))
	}
	conn, err := dialer.DialContext(ctx, "tcp", to.String())
	if err != nil {
		release()
		return nil, err
	}
	return dialed{conn.(*net.TCPConn), release}, nil
}

// dialed is a connection of the proxy's own.
type dialed struct {
	proxy.Conn
	release func()
}

func (d dialed) Close() error {
	defer d.release()
	return d.Conn.Close()
}
