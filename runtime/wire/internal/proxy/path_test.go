package proxy_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
)

// This file is a network in memory for the property tests. They run in the virtual time of testing/synctest, so a slow
// statement costs nothing, and a busy machine changes nothing.

// arrival is when the bytes of a stream up to an offset can be read.
type arrival struct {
	end int
	at  time.Time
}

// stream is one direction of a connection. Writing never blocks.
type stream struct {
	// cut returns the size of the next segment of some data, and the pause before it. If it is nil, there is one.
	cut func(data []byte) (int, time.Duration)

	mu       sync.Mutex
	data     []byte
	arrivals []arrival
	read     int
	closed   bool
	deadline time.Time
	changed  chan struct{}
}

func newStream() *stream { return &stream{changed: make(chan struct{}, 1)} }

func (s *stream) change(with func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	with()
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

func (s *stream) Write(data []byte) (int, error) {
	s.change(func() {
		for rest := data; len(rest) > 0 && !s.closed; {
			size, pause, at := len(rest), time.Duration(0), time.Now()
			if s.cut != nil {
				size, pause = s.cut(rest)
			}
			if n := len(s.arrivals); n > 0 && s.arrivals[n-1].at.After(at) {
				at = s.arrivals[n-1].at
			}
			s.data, rest = append(s.data, rest[:size]...), rest[size:]
			s.arrivals = append(s.arrivals, arrival{len(s.data), at.Add(pause)})
		}
	})
	return len(data), nil
}

// arrivalOf returns the index of the segment with the byte at an offset.
func (s *stream) arrivalOf(offset int) int {
	i, _ := slices.BinarySearchFunc(s.arrivals, offset+1, func(a arrival, end int) int { return a.end - end })
	return i
}

// segment waits for the next segment, and returns it without reading it.
func (s *stream) segment() ([]byte, error) {
	for {
		s.mu.Lock()
		data, wait, err := s.look()
		s.mu.Unlock()
		if data != nil || err != nil {
			return data, err
		}
		select {
		case <-s.changed:
		case <-time.After(wait):
		}
	}
}

func (s *stream) look() (data []byte, wait time.Duration, _ error) {
	wait = time.Hour
	if !s.deadline.IsZero() {
		if wait = time.Until(s.deadline); wait <= 0 {
			return nil, 0, os.ErrDeadlineExceeded
		}
	}
	if s.read == len(s.data) && s.closed {
		return nil, 0, io.EOF
	}
	if s.read == len(s.data) {
		return nil, wait, nil
	}
	next := s.arrivals[s.arrivalOf(s.read)]
	if left := time.Until(next.at); left > 0 {
		return nil, min(wait, left), nil
	}
	return s.data[s.read:next.end], 0, nil
}

func (s *stream) Read(buffer []byte) (int, error) {
	data, err := s.segment()
	n := copy(buffer, data)
	s.change(func() { s.read += n })
	return n, err
}

// String returns the beginning of each segment, with its time.
func (s *stream) String() (text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	begin := 0
	for _, a := range s.arrivals {
		text += fmt.Sprintf("\n%s %7d %.70q", a.at.Format("04:05.000"), a.end, s.data[begin:a.end])
		begin = a.end
	}
	return text
}

// pipeEnd is one end of a connection in memory.
type pipeEnd struct{ in, out *stream }

func (e pipeEnd) Read(buffer []byte) (int, error) { return e.in.Read(buffer) }
func (e pipeEnd) Write(data []byte) (int, error)  { return e.out.Write(data) }
func (pipeEnd) LocalAddr() net.Addr               { return &net.TCPAddr{} }
func (pipeEnd) RemoteAddr() net.Addr              { return &net.TCPAddr{} }
func (pipeEnd) SetWriteDeadline(time.Time) error  { return nil }
func (e pipeEnd) SetDeadline(t time.Time) error   { return e.SetReadDeadline(t) }

func (e pipeEnd) SetReadDeadline(t time.Time) error {
	e.in.change(func() { e.in.deadline = t })
	return nil
}

func (e pipeEnd) CloseWrite() error {
	e.out.change(func() { e.out.closed = true })
	return nil
}

func (e pipeEnd) Close() error { return errors.Join(e.CloseWrite(), e.SetReadDeadline(time.Now())) }

// chance is a source of random choices for one goroutine.
type chance struct{ *rand.Rand }

func newChance(seed uint64) chance { return chance{rand.New(rand.NewPCG(seed, seed))} }

func (c chance) fork() chance     { return newChance(c.Uint64()) }
func (c chance) oneIn(n int) bool { return c.IntN(n) == 0 }

func pick[T any](c chance, among ...T) T { return among[c.IntN(len(among))] }

// longPause is longer than the proxy waits for the rest of a request.
const longPause = 300 * time.Millisecond

// pause is mostly none.
func (c chance) pause() time.Duration {
	if !c.oneIn(3) {
		return 0
	}
	return pick(c, time.Millisecond, time.Millisecond, 30*time.Millisecond, longPause)
}

// cutter returns a stream.cut that cuts anywhere, and with preference before a text.
func (c chance) cutter(before string) func([]byte) (int, time.Duration) {
	whole := pick(c, 2, 4, 8)
	text := []byte(strings.TrimPrefix(before, "?"))
	wildcards := len(before) - len(text)
	return func(data []byte) (int, time.Duration) {
		size := len(data)
		if at := 1 + bytes.Index(data[1:min(size, 1000)], text) - wildcards; at > 0 && before != "" && c.oneIn(2) {
			size = at
		} else if c.oneIn(whole) {
			size = 1 + c.IntN(min(size, pick(c, 8, 100, size)))
		}
		return size, c.pause()
	}
}

// network has faults that come and go, and puts the proxy into connections as package takeover does. Unlike that, it
// enters at every segment that looks like a request, even if the caller has not been answered since its last one.
type network struct {
	ctx      context.Context
	protocol string
	faults   []wire.RequestFault
	cutAt    string            // for chance.cutter
	accept   func(end pipeEnd) // serves a connection
	// open reports whether a request is open when so many bytes have passed. It is nil if no packets are read.
	open    func(sent, received int) bool
	running sync.WaitGroup

	mu     sync.Mutex
	chance chance
	active []*proxy.Rule
	used   map[*proxy.Rule]wire.RequestFault
}

func (n *network) rules() []*proxy.Rule {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.active
}

func (n *network) fork() chance {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.chance.fork()
}

// disturb injects and heals one fault after the other. The first is active when it returns.
func (n *network) disturb() {
	c := n.fork()
	inject := func(request wire.RequestFault) *proxy.Rule {
		delay := pick(c, time.Millisecond, 50*time.Millisecond, 0)
		rule := proxy.NewRule(wire.Fault{Kind: wire.Request, Request: &request, Delay: delay}, 1)
		n.mu.Lock()
		defer n.mu.Unlock()
		n.active, n.used[rule] = []*proxy.Rule{rule}, request
		return rule
	}
	rule := inject(n.faults[0])
	n.running.Go(func() {
		for ; n.ctx.Err() == nil; rule = inject(pick(c, n.faults...)) {
			time.Sleep(time.Duration(c.IntN(5000)) * time.Millisecond)
			n.mu.Lock()
			n.active = nil
			n.mu.Unlock()
			rule.Heal()
			time.Sleep(c.pause())
		}
	})
}

// path is a connection. near and far are the wire's ends, which talk to the client and to the server.
type path struct {
	client, near, far pipeEnd
	proxy             *proxy.Connection // nil if it was never entered
	done              chan struct{}
}

// pipe returns two ends. What the first one writes is cut into segments.
func (n *network) pipe() (outer, inner pipeEnd) {
	in, out := newStream(), newStream()
	out.cut = n.fork().cutter(n.cutAt)
	return pipeEnd{in, out}, pipeEnd{out, in}
}

func (n *network) dialServer(context.Context) (proxy.Conn, error) {
	server, far := n.pipe()
	n.running.Go(func() { n.accept(server) })
	return far, nil
}

// dial opens a connection, which the proxy enters after some bytes of the client, or at its opening.
func (n *network) dial(after int) *path {
	far, _ := n.dialServer(n.ctx)
	p := &path{far: far.(pipeEnd), done: make(chan struct{})}
	p.client, p.near = n.pipe()
	n.running.Go(func() {
		defer close(p.done)
		defer p.near.Close()
		defer p.far.Close()
		c := &proxy.Connection{
			Client: p.near, Server: p.far, Protocol: n.protocol, Joined: after > 0,
			Rules: n.rules, Dial: n.dialServer, Mark: func(uint32, string) {},
		}
		if c.Joined && !n.bypass(p, after) {
			return
		}
		c.Earlier.Boundary = n.open != nil
		p.proxy = c
		_ = c.Serve(n.ctx) // the ends notice an error
	})
	return p
}

// bypass copies both directions up to a request after some bytes, and reports whether there is one.
func (n *network) bypass(p *path, after int) bool {
	var responses sync.WaitGroup
	responses.Go(func() {
		if _, err := io.Copy(p.near, p.far); err == nil {
			p.near.CloseWrite()
		}
	})
	defer func() {
		p.far.SetReadDeadline(time.Now())
		responses.Wait()
		p.far.SetReadDeadline(time.Time{})
	}()
	for {
		data, err := p.near.in.segment()
		if err != nil {
			return false
		}
		var received int
		p.near.out.change(func() { received = len(p.near.out.data) })
		busy := n.open != nil && n.open(p.near.in.read, received)
		if p.near.in.read >= after && !busy && proxy.Recognize(data) == n.protocol {
			return true
		}
		io.CopyN(p.far, p.near, int64(len(data)))
	}
}
