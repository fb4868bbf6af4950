//go:build linux

// Package nfqueue delays packets in user space (docs/adr/0004 gives the reasons). The rules of package nft send packets
// to one of the kernel's queues (nfqueue). This package has a virtual queue for each directed link, with its rate,
// delays and reordering. When it is time for a packet to leave, the package tells the kernel to accept it.
//
// One goroutine with its own thread waits for packets and timers in a single system call. It is accurate to some tens
// of microseconds, and does not allocate memory for packets. A queue is open only while a fault needs it.
package nfqueue

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/netip"
	"runtime"
	"slices"
	"sync"
	"time"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Stat contains the counters of one directed link since its first packet had to wait.
type Stat struct {
	Packets   uint64        // packets that left
	Bytes     uint64        // size of the IP packets that left
	Waited    time.Duration // sum over all packets
	Dropped   uint64        // packets dropped because the queue was full
	Reset     uint64        // packets replaced by a reset of their connection; not included in the packets that left
	Overtaken uint64        // packets that left after a packet that had arrived later
	Busy      time.Duration // time during which the link was busy and packets waited
	BusyBytes uint64        // bytes sent during that time; together they give the measured rate
}

// Minus returns the difference to an earlier Stat.
func (s Stat) Minus(t Stat) Stat {
	return Stat{
		Packets: s.Packets - t.Packets, Bytes: s.Bytes - t.Bytes, Waited: s.Waited - t.Waited, Dropped: s.Dropped - t.Dropped, Reset: s.Reset - t.Reset,
		Overtaken: s.Overtaken - t.Overtaken, Busy: s.Busy - t.Busy, BusyBytes: s.BusyBytes - t.BusyBytes,
	}
}

// Plus returns the sum of two Stats.
func (s Stat) Plus(t Stat) Stat {
	return Stat{
		Packets: s.Packets + t.Packets, Bytes: s.Bytes + t.Bytes, Waited: s.Waited + t.Waited, Dropped: s.Dropped + t.Dropped, Reset: s.Reset + t.Reset,
		Overtaken: s.Overtaken + t.Overtaken, Busy: s.Busy + t.Busy, BusyBytes: s.BusyBytes + t.BusyBytes,
	}
}

// Queue handles the packets of one kernel queue until it is closed. Its methods are safe for concurrent use.
type Queue struct {
	socket *socket
	wake   int // an eventfd
	random *rand.Rand
	begin  time.Time

	// Only the loop's goroutine uses these fields.
	lines     map[wire.Pair]*line
	selective map[string]*selective // by the ID of the fault
	subnets   []netip.Prefix
	held      heap
	came      uint64
	resets    resets
	err       error

	mu     sync.Mutex
	calls  []func()
	closed bool
	done   chan struct{}
}

// Open binds to the first of the given kernel queues that no other process uses, in the network namespace of the
// calling thread. Rules send packets to the queue. Until the first call of Set, packets pass immediately.
func Open(numbers []uint16, seed uint64) (*Queue, error) {
	bound, err := bindAny(numbers)
	if err != nil {
		return nil, err
	}
	wake, err := unix.Eventfd(0, unix.EFD_CLOEXEC|unix.EFD_NONBLOCK)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("create an event: %w", err), bound.close())
	}
	q := &Queue{
		socket: bound, wake: wake, random: rand.New(rand.NewPCG(seed, seed^0x9e3779b97f4a7c15)), begin: time.Now(),
		lines: map[wire.Pair]*line{}, selective: map[string]*selective{}, held: make(heap, 0, 1024), done: make(chan struct{}),
	}
	go q.loop()
	return q, nil
}

// bindAny opens the first of the kernel's queues that no other process uses.
func bindAny(numbers []uint16) (*socket, error) {
	var bound *socket
	err := errors.New("no queue to choose from")
	for _, number := range numbers {
		if bound, err = bind(number); err == nil || !errors.Is(err, errTaken) {
			break
		}
	}
	if errors.Is(err, errTaken) {
		err = hint.Wrap(err, "another lab on this host delays packets: heal its faults first")
	}
	return bound, err
}

// Number returns the number of the kernel queue.
func (q *Queue) Number() uint16 { return q.socket.number }

// Set replaces the active effects of all pairs. If a pair is cut now, its waiting packets are dropped. If a pair has no
// delay any more, they leave immediately. All others keep their time. Addresses in none of the subnets are Outside.
func (q *Queue) Set(effects map[wire.Pair]wire.Effect, subnets []netip.Prefix) error {
	return q.do(func() {
		q.subnets = slices.Clone(subnets)
		for pair, gone := range q.lines {
			effect := effects[pair]
			if effect.Queued() && !effect.Cut {
				continue
			}
			verdict := uint32(accept)
			if effect.Cut {
				verdict = drop
			}
			q.held.take(func(p *packet) bool { return p.line == gone }, func(p *packet) { q.socket.decide(p.id, verdict) })
			delete(q.lines, pair)
		}
		for pair, effect := range effects {
			if !effect.Queued() || effect.Cut {
				continue
			}
			if q.lines[pair] == nil {
				q.lines[pair] = &line{}
			}
			q.lines[pair].set(effect)
			q.branch(q.lines[pair], effect.Selective)
		}
		q.forget()
		q.socket.flush()
	})
}

// Stats returns the counters of each pair.
func (q *Queue) Stats() (map[wire.Pair]Stat, error) {
	stats := map[wire.Pair]Stat{}
	err := q.do(func() {
		for pair, line := range q.lines {
			stats[pair] = line.stat
		}
	})
	return stats, err
}

// Held returns the number of packets that wait now.
func (q *Queue) Held() (held int, err error) {
	err = q.do(func() { held = len(q.held) })
	return held, err
}

// Close releases all waiting packets and closes the queue. Rules that send packets to it should be removed before.
func (q *Queue) Close() error {
	q.mu.Lock()
	if !q.closed {
		q.closed = true
		q.ring()
	}
	q.mu.Unlock()
	<-q.done
	return q.err
}

// do runs f in the loop's goroutine and waits until it returns.
func (q *Queue) do(f func()) error {
	ran := make(chan struct{})
	q.mu.Lock()
	if q.closed {
		q.mu.Unlock()
		return errors.New("the queue is closed")
	}
	q.calls = append(q.calls, func() { f(); close(ran) })
	q.ring()
	q.mu.Unlock()
	select {
	case <-ran:
		return nil
	case <-q.done:
		return fmt.Errorf("the queue has stopped: %w", q.err)
	}
}

// ring wakes the loop. The caller holds the mutex and has checked that the queue is not closed, so the event still
// exists. Writing to an event that is already set fails, and the loop wakes up anyway.
func (q *Queue) ring() { _, _ = unix.Write(q.wake, []byte{1, 0, 0, 0, 0, 0, 0, 0}) }

func (q *Queue) now() int64 { return int64(time.Since(q.begin)) }

// early is how long before its time a packet may leave. It is about as long as waking up once more would take.
const early = int64(20 * time.Microsecond)

// burst is how many packets the loop reads before it releases those that are due.
const burst = 64

func (q *Queue) loop() {
	runtime.LockOSThread() // never unlocked: the thread has precise timers and ends with the loop
	defer close(q.done)
	// By default, the kernel may fire timers up to 50 microseconds late. If this call fails, delays are only less
	// precise.
	_ = unix.Prctl(unix.PR_SET_TIMERSLACK, 1, 0, 0, 0)
	for q.turn() {
	}
	q.mu.Lock()
	q.closed = true
	q.mu.Unlock()
	q.held.take(func(*packet) bool { return true }, func(p *packet) { q.socket.decide(p.id, accept) })
	q.socket.flush()
	q.err = errors.Join(q.err, q.socket.close(), unix.Close(q.wake))
}

// turn waits for an event and handles it. It returns false when the queue has been closed.
func (q *Queue) turn() bool {
	poll := [...]unix.PollFd{{Fd: int32(q.socket.fd), Events: unix.POLLIN}, {Fd: int32(q.wake), Events: unix.POLLIN}}
	var timeout *unix.Timespec
	if len(q.held) > 0 {
		next := unix.NsecToTimespec(max(0, q.held[0].leaves-q.now()))
		timeout = &next
	}
	if _, err := unix.Ppoll(poll[:], timeout, nil); err != nil && !errors.Is(err, unix.EINTR) {
		q.err = fmt.Errorf("wait for packets: %w", err)
		return false
	}
	if poll[0].Revents != 0 {
		for range burst {
			a, ok, err := q.socket.read()
			if err != nil {
				q.err = err
				return false
			}
			if !ok {
				break
			}
			q.arrive(a)
		}
	}
	for now := q.now(); len(q.held) > 0 && q.held[0].leaves <= now+early; {
		p := q.held.pop()
		p.leave(now)
		if p.detour != nil && p.detour.instead != nil {
			q.socket.replace(p.id, p.detour.instead)
		} else {
			q.socket.decide(p.id, accept)
		}
	}
	q.socket.flush()
	if poll[1].Revents == 0 {
		return true
	}
	var count [8]byte
	_, _ = unix.Read(q.wake, count[:])
	q.mu.Lock()
	calls, closed := q.calls, q.closed
	q.calls = nil
	q.mu.Unlock()
	for _, call := range calls {
		call()
	}
	return !closed
}

func (q *Queue) arrive(a arrival) {
	line := q.find(a.pair)
	if line == nil {
		q.socket.decide(a.id, accept)
		return
	}
	if line.effect.Reset {
		if packet := q.resets.replace(a.header); packet != nil {
			line.stat.Reset++
			q.socket.replace(a.id, packet)
			return
		}
	}
	var o outcome
	if len(line.branches) > 0 {
		if o = q.examine(line, a); o.drop {
			q.socket.decide(a.id, drop)
			return
		}
		if o.reset {
			q.socket.replace(a.id, o.instead)
			return
		}
	}
	now := q.now()
	p := packet{number: q.came + 1, came: now, line: line, id: a.id, bytes: a.bytes, behind: line.free > now}
	var ok bool
	if p.leaves, ok = line.leave(now, int(a.bytes), q.random); !ok {
		line.stat.Dropped++
		q.socket.decide(a.id, drop)
		return
	}
	if o.instead != nil || len(o.waits) > 0 {
		p.detour = &detour{instead: o.instead, first: p.leaves}
	}
	for _, b := range o.waits {
		s := stage{line: &b.line, came: p.leaves, behind: b.line.free > p.leaves}
		if s.leaves, ok = b.line.leave(s.came, int(a.bytes), q.random); !ok {
			b.line.stat.Dropped++
			q.socket.decide(a.id, drop)
			return
		}
		p.detour.stages, p.leaves = append(p.detour.stages, s), s.leaves
	}
	q.came++
	line.took(int(a.bytes))
	if p.detour != nil {
		for _, s := range p.detour.stages {
			s.line.took(int(a.bytes))
		}
	}
	q.held.push(p)
}

// find returns the line of a pair of addresses, or nil if its packets need not wait.
func (q *Queue) find(pair wire.Pair) *line {
	if line := q.lines[pair]; line != nil {
		return line
	}
	if !q.inside(pair.From) {
		return q.lines[wire.Pair{To: pair.To}]
	}
	if !q.inside(pair.To) {
		return q.lines[wire.Pair{From: pair.From}]
	}
	return nil
}

func (q *Queue) inside(address netip.Addr) bool {
	for _, subnet := range q.subnets {
		if subnet.Contains(address) {
			return true
		}
	}
	return false
}
