package track

import (
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

const (
	// connectTimeout is when an attempt to connect counts as failed. A caller that gives up sends no packet.
	connectTimeout = 3 * time.Second
	// responseTimeout is when a request counts as unanswered, unless it is blocking.
	responseTimeout = 30 * time.Second
	// limitTimeout is how long after its own limit a blocking request does.
	limitTimeout = 5 * time.Second
	// patience is the silence after which a client is taken to be waiting.
	patience = time.Second
	// A client that closes its side within halfCloseDelay of a request may still read the response, for halfCloseTimeout.
	// One that closes later has given up.
	halfCloseDelay   = 10 * time.Millisecond
	halfCloseTimeout = 5 * time.Second
	// A connection without packets is forgotten after idleTimeout, or after crowdedTimeout if room is needed.
	idleTimeout    = 10 * time.Minute
	crowdedTimeout = 5 * time.Second
	// maxWindow is the distance beyond which a sequence number cannot belong to the data that is in flight.
	maxWindow = 1 << 26
)

type phase uint8

const (
	established phase = iota
	connecting
	unreachable // connecting, but already counted as failed
)

// connection is a TCP connection. Its ends go from the client to the server.
type connection struct {
	ends
	tracker        *Tracker
	link           *link
	guessed        bool // nothing has shown yet which end is the server
	aborted        bool // the client has reset it
	phase          phase
	client, server half
	initial        uint32    // the sequence number of the client's SYN
	sent, seen     time.Time // the client's last data or first SYN, and the last packet
	spoke, heard   time.Time // the last data of either end, and of the server
	conversation
	unread
}

// openedBy reports whether p repeats the connection's SYN.
func (c *connection) openedBy(p *packet) bool { return p.ends == c.ends && p.Seq == c.initial }

func (c *connection) packet(p *packet) {
	c.seen = c.tracker.now
	if c.guessed && p.ends != c.ends && !c.orient(p.Payload) {
		return
	}
	fromClient := p.ends == c.ends
	own, other := &c.server, &c.client
	if fromClient {
		own, other = other, own
	}
	if p.SYN {
		c.handshake(p, own, other)
		return
	}
	if p.ACK {
		c.acknowledged(other, p.Ack)
	}
	if p.RST {
		c.reset(fromClient)
		return
	}
	c.phase = established
	c.segment(p, own, fromClient)
	if p.FIN && !own.finished {
		own.finished = true
		if fromClient && c.seen.Sub(c.sent) > halfCloseDelay {
			c.abandon(true)
		}
	}
	if c.server.closed() {
		c.abandon(c.client.finished)
		if c.client.finished {
			c.close(true)
		}
	}
}

// orient swaps the ends if the supposed server sends a request. It reports whether the connection is still read.
func (c *connection) orient(data []byte) bool {
	if len(data) == 0 || len(c.open) > 0 || c.recognize(data) == nil {
		return true
	}
	c.lose()
	c.tracker.skip(&c.client)
	c.tracker.skip(&c.server)
	c.ends, c.client, c.server = c.reversed(), c.server, c.client
	return c.relink()
}

// relink looks up the connection's link again. It forgets the connection and returns false if there is none.
func (c *connection) relink() bool {
	l := c.tracker.linkOf(c)
	if l == nil {
		c.forget()
		return false
	}
	c.link = l
	return true
}

func (c *connection) handshake(p *packet, own, other *half) {
	if own.started {
		return
	}
	own.start(p.Seq + 1)
	if !p.ACK {
		c.phase, c.initial, c.sent = connecting, p.Seq, c.seen
		return
	}
	other.start(p.Ack)
	c.phase, c.fresh = established, true
	c.link.counts.Opened++
}

// acknowledged checks that the data which an end has received was read, too.
func (c *connection) acknowledged(h *half, ack uint32) {
	h.start(ack)
	if h.finished && ack == h.highest+1 {
		ack-- // a FIN has a sequence number
	}
	if after(ack, h.next) {
		if after(ack, h.highest) {
			h.highest = ack
		}
		c.tracker.skip(h)
		c.lose()
	}
}

// segment reads the data of a packet, once and in order.
func (c *connection) segment(p *packet, h *half, fromClient bool) {
	h.start(p.Seq)
	end := p.Seq + uint32(len(p.Payload))
	if !after(end, h.next) || h.finished && after(end, h.highest) {
		if fromClient {
			c.repeat(p)
		}
		return
	}
	if after(end, h.highest) {
		h.highest = end
	}
	switch {
	case end-h.next > maxWindow:
		c.tracker.skip(h)
		c.lose()
	case h.hole == nil && !after(p.Seq, h.next):
		data := p.Payload[h.next-p.Seq:]
		// A response that was sent before the first request that is read belongs to an earlier one.
		stale := !fromClient && c.joining && !after(p.Ack, c.joinedAt)
		h.next = end
		if !fromClient {
			c.received = p.Ack
		}
		if !stale {
			c.read(data, fromClient)
		}
	case len(p.Payload) > 0:
		if !c.tracker.reorder(h, p.Seq, p.Payload, func(data []byte) { c.read(data, fromClient) }) {
			c.lose()
		}
	}
}

func (c *connection) reset(byClient bool) {
	if c.phase == established {
		c.link.counts.Resets++
	}
	c.aborted = byClient
	if !byClient {
		c.rejected()
	}
	c.close(byClient)
}

// failToConnect counts the attempt to connect as a failed request.
func (c *connection) failToConnect(status string) {
	c.phase = unreachable
	c.link.counts.Counts.Sent++
	c.end(request{at: c.sent, operation: "connect", protocol: c.link.protocol()}, outcome{
		status: status, failed: true, unanswered: true, untimed: true,
	})
}

// close ends the connection and its requests.
func (c *connection) close(byClient bool) {
	switch {
	case c.phase != connecting:
	case byClient:
		c.failToConnect(telemetry.StatusUnanswered)
	default:
		c.failToConnect(telemetry.StatusRefused)
	}
	c.abandon(byClient)
	c.forget()
	if closed := c.tracker.closed[0]; len(closed) < maxConnections {
		closed[c.sorted()] = struct{}{}
	}
}

// forget stops reading the connection.
func (c *connection) forget() {
	c.lose()
	c.tracker.skip(&c.client)
	c.tracker.skip(&c.server)
	delete(c.tracker.connections, c.sorted())
}

// expire applies the timeouts.
func (c *connection) expire() {
	t := c.tracker
	if c.phase == connecting && t.now.Sub(c.sent) >= connectTimeout {
		c.failToConnect(telemetry.StatusUnanswered)
	}
	if len(c.open) > 0 {
		if c.client.finished && t.now.Sub(c.seen) >= halfCloseTimeout {
			c.abandon(true)
		}
		c.timeOut()
	}
	crowded := len(t.connections) > maxConnections*9/10 && len(c.open) == 0
	if idle := t.now.Sub(c.seen); idle > idleTimeout || crowded && idle > crowdedTimeout {
		c.forget()
	}
}

// survey adds the connection's present state to its link's counts.
func (c *connection) survey(now time.Time) {
	counts := &c.link.counts
	wait := func(since time.Time) {
		counts.Waiting++
		counts.LongestWait = max(counts.LongestWait, now.Sub(since).Seconds())
	}
	switch {
	case c.phase == connecting:
		wait(c.sent)
		c.link.open.Add(due.One(sinceEpoch(c.sent)))
	case c.phase == established && !c.client.finished && !c.server.finished:
		counts.Connections++
	}
	if c.waits(now) && len(c.open) == 0 {
		wait(c.turn.since)
	}
	if c.tentative() {
		return
	}
	for i := range c.open {
		r := &c.open[i]
		switch since, isDue := r.due(now); {
		case r.own, r.streams(now):
		case !isDue:
			counts.Waiting++
		case r.blocking:
			wait(since)
		default:
			wait(since)
			c.link.open.Add(due.One(sinceEpoch(since)))
		}
	}
}
