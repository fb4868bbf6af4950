// Package track follows TCP connections, pairs their requests with responses, and counts them by link. It makes no
// system calls: packets and the time are passed in.
//
// A Tracker needs each packet as the caller's interface sees it, except those that only acknowledge data. Its memory
// is bounded, whatever the packets contain.
package track

import (
	"log/slog"
	"net/netip"
	"slices"
	"time"

	"github.com/gopacket/gopacket/tcpassembly"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// Names returns the nodes at the ends of a connection, or false if the connection is not to be read.
type Names func(client, server netip.AddrPort) (from, to string, ok bool)

// Options configure a Tracker.
type Options struct {
	Protocols []protocol.Protocol
	Names     Names
	Ended     func(telemetry.Exchange) // called for each request that ends; may be nil
	Marks     *Marks                   // may be nil
	Log       *slog.Logger             // nil: no log
}

// The limits of a Tracker's memory.
const (
	maxConnections = 20_000
	maxLinks       = 2048
	maxServices    = 64
	maxOpen        = 100_000 // requests without a response
)

// Step is the interval at which Tick must be called.
const Step = 100 * time.Millisecond

const (
	// stepsPerSweep is how often timeouts are checked and the load is measured.
	stepsPerSweep = 5
	// linkTimeout is how long the protocol and the topics of a link without connections are remembered.
	linkTimeout = 5 * time.Minute
	// ephemeral is the lowest port that operating systems choose for outgoing connections.
	ephemeral = 32768
)

// Tracker turns packets into counts of requests. It is not safe for concurrent use.
type Tracker struct {
	targets bool // see KeepTargets

	options Options
	now     time.Time
	since   time.Time // no packet has been missed after it
	steps   int
	swept   time.Time

	decoder     decoder
	assembler   *tcpassembly.Assembler
	holes       holes
	connections map[ends]*connection
	// closed are the connections that ended in this sweep and the ones before. Their late packets are ignored.
	closed   [4]map[ends]struct{}
	open     int // requests
	links    map[wire.Link]*link
	sampled  map[path]*link
	services []uint16
	routes   []route
	offsets  offsets
	types    map[endpoint]string // see UsualType
	panicked bool
}

// New returns a Tracker that starts at the given time.
func New(options Options, now time.Time) *Tracker {
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	t := &Tracker{
		options: options, now: now, swept: now, since: now, types: map[endpoint]string{},
		connections: map[ends]*connection{}, links: map[wire.Link]*link{}, offsets: newOffsets(),
	}
	for i := range t.closed {
		t.closed[i] = map[ends]struct{}{}
	}
	return t
}

// Packet reads an IP packet of the given length. If data is shorter, it is a glimpse (see Selection).
func (t *Tracker) Packet(at time.Time, data []byte, length int) {
	t.now = at
	if len(data) < length && len(data) <= GlimpseSize {
		if e, ok := glimpse(data); ok {
			if l := t.sampledLink(e); l != nil {
				l.weigh(e, GlimpseOneIn*weight(length), false)
			}
		}
		return
	}
	p, ok := t.decoder.decode(data)
	if !ok {
		return
	}
	if l := t.sampledLink(p.ends); l != nil && p.bucket() >= l.reading {
		l.weigh(p.ends, weight(length), false) // it was captured before the Selection changed
		return
	}
	key := p.sorted()
	c := t.connections[key]
	if c != nil && p.opens() && !c.openedBy(p) {
		c.close(false) // the ports are used again
		c = nil
	}
	if c == nil {
		if c = t.connect(key, p, length); c == nil {
			return
		}
	}
	c.link.weigh(p.ends, weight(length), true)
	c.packet(p)
}

// connect returns a new connection for a packet, or nil if it is not to be read.
func (t *Tracker) connect(key ends, p *packet, length int) *connection {
	if !p.opens() && (t.wasClosed(key) || len(p.Payload) == 0 && !p.RST && !p.SYN) {
		return nil
	}
	c := &connection{tracker: t, ends: p.ends}
	if p.SYN && p.ACK || !p.SYN && t.rank(p.fromPort) < t.rank(p.toPort) {
		c.ends = p.reversed()
	}
	if p.SYN && c.toPort >= min(c.fromPort, ephemeral) {
		t.Serve(c.toPort)
	}
	c.guessed = !p.SYN && c.toPort >= ephemeral && !slices.Contains(t.services, c.toPort)
	if c.link = t.linkOf(c); c.link == nil {
		return nil
	}
	if len(t.connections) >= maxConnections {
		c.link.weigh(p.ends, weight(length), false)
		return nil
	}
	t.connections[key] = c
	return c
}

func (t *Tracker) wasClosed(key ends) bool {
	return slices.ContainsFunc(t.closed[:], func(some map[ends]struct{}) bool {
		_, is := some[key]
		return is
	})
}

// Serve records that a port accepts connections, although its number does not suggest it.
func (t *Tracker) Serve(port uint16) {
	if slices.Contains(t.services, port) {
		return
	}
	t.services = append(t.services[max(0, len(t.services)+1-maxServices):], port)
	for _, c := range t.connections {
		if c.guessed && (c.toPort == port || c.fromPort == port) {
			c.forget() // its next packet finds the right link
		}
	}
}

// rank orders the ports of a connection whose opening was not seen. The caller has the higher one.
func (t *Tracker) rank(port uint16) int {
	if slices.Contains(t.services, port) {
		return int(port)
	}
	return int(port) + 1<<16
}

// linkOf returns the link of a connection, or nil if it has none.
func (t *Tracker) linkOf(c *connection) *link {
	if t.options.Names == nil {
		return nil
	}
	from, to, ok := t.options.Names(c.source(), c.reversed().source())
	if !ok {
		return nil
	}
	name := wire.Link{From: from, To: to, Port: c.toPort, Protocol: "tcp"}
	if c.guessed {
		name.Port = 0 // such a link is not reported
	}
	l := t.links[name]
	if l == nil {
		if len(t.links) >= maxLinks {
			return nil
		}
		l = newLink(name)
		t.links[name] = l
	}
	l.used = t.now
	l.addPath(path{c.hosts(), c.toPort})
	return l
}

// Rename replaces the Names, also for open connections.
func (t *Tracker) Rename(names Names) {
	t.options.Names = names
	for _, c := range t.connections {
		c.relink()
	}
}

// Lost reports that a share of the latest packets could not be captured.
func (t *Tracker) Lost(share float64) {
	for _, c := range t.connections {
		c.lose() // its response may be among them
	}
	t.since = t.now
	share = min(share, 0.99)
	for _, l := range t.links {
		l.unread += l.read * share / (1 - share)
	}
}

// Tick advances the time. All earlier packets must have been passed to Packet. The Selection may change.
func (t *Tracker) Tick(now time.Time) {
	t.now = now
	t.steps++
	if t.steps%stepsPerSweep == 0 {
		t.sweep()
	}
	t.selectConnections()
}

func (t *Tracker) sweep() {
	for _, c := range t.connections {
		c.link.used = t.now
		c.expire()
	}
	oldest := t.closed[len(t.closed)-1]
	clear(oldest)
	copy(t.closed[1:], t.closed[:])
	t.closed[0] = oldest
	for name, l := range t.links {
		if idle := t.now.Sub(l.used); idle > linkTimeout || idle > 0 && len(t.links) >= maxLinks && !l.active() {
			delete(t.links, name)
		}
	}
	t.offsets.expire(t.now)
	t.divideBudget(t.now.Sub(t.swept))
	t.swept = t.now
}

// Links returns what happened since the previous call, in no particular order.
func (t *Tracker) Links(now time.Time) []linkreport.Link {
	for _, c := range t.connections {
		c.survey(now)
	}
	t.offsets.addLags()
	var all []linkreport.Link
	for _, l := range t.links {
		if !l.active() {
			continue
		}
		if report := l.report(); l.name.Port != 0 {
			all = append(all, report)
		}
	}
	return all
}
