package track

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file contains what can be said about connections that no parser understands.
//
// Many messages get no reply, and many servers speak unasked, so silence proves nothing. Only TCP proves a failure: a
// reset, or data that is not acknowledged. Turns are counted and timed once a link has shown that its client asks and
// its server answers. If such a link falls silent, its requests are waiting, but they never count as failed.

const (
	// A client that speaks after ownPause does so of its own accord. Sooner, it may only acknowledge something.
	ownPause = 50 * time.Millisecond
	// A link answers after minReplies prompt replies that are at least minReplyGap apart, which a handshake is too
	// short for, and at most maxReplyGap, which leaves out heartbeats.
	minReplies  = 8
	minReplyGap = 200 * time.Millisecond
	maxReplyGap = 15 * time.Second
	// ackTimeout is how long a client must repeat a segment before it counts as lost.
	ackTimeout = 2 * time.Second
)

// The operations and statuses on these connections.
const (
	operationSend        = "send"
	operationHandshake   = "handshake"
	statusReply          = "reply"
	statusReset          = "reset"
	statusUnacknowledged = "unacknowledged"
)

// dialogue is what a link's unread connections have shown so far.
type dialogue struct {
	answers bool
	heard   time.Time // the server's last data
	replies int       // towards minReplies
	replied time.Time // the last one that counted
	// The time that passed before the client spoke, and before the server did. If the server takes longer, it may be
	// the one that leads, as a broker does whose deliveries are acknowledged.
	clientTime, serverTime time.Duration
	// The sizes of the latest messages that got a reply, and of those after which the client went on without one.
	answered, unanswered sizes
}

// sizes is a small set that forgets its oldest elements.
type sizes []int

func (s *sizes) add(size int) {
	const maxSizes = 16
	if !slices.Contains(*s, size) {
		*s = append((*s)[max(0, len(*s)+1-maxSizes):], size)
	}
}

// getsReply reports whether the messages of a size have always had a reply.
func (d *dialogue) getsReply(size int) bool {
	return slices.Contains(d.answered, size) && !slices.Contains(d.unanswered, size)
}

// note takes a prompt reply.
func (d *dialogue) note(now time.Time, t turn) {
	if now.Sub(d.replied) > maxReplyGap {
		d.restart()
	}
	d.clientTime += min(t.pause, patience)
	d.serverTime += now.Sub(t.since)
	d.answered.add(t.size)
	if now.Sub(d.replied) < minReplyGap {
		return
	}
	d.replied = now
	d.replies++
	if d.replies == minReplies {
		d.answers = d.clientTime > d.serverTime
		if !d.answers {
			d.restart()
		}
	}
}

func (d *dialogue) restart() { *d = dialogue{heard: d.heard} }

// turn is what a client has sent since the server last spoke.
type turn struct {
	since time.Time     // zero if it has sent nothing
	pause time.Duration // before that
	size  int           // of its last segment
	own   bool          // it began after ownPause
	asks  bool          // it did, or it is like the messages that get a reply
}

// unread is the state of a connection without a parser.
type unread struct {
	turn    turn
	replies int  // prompt ones
	pushes  bool // the server has spoken unasked
	goodbye bool // the client's last data has closed TLS

	repeated      uint32 // the sequence number of the segment that the client sends again
	repeatedSince time.Time
}

// isUnread reports whether the connection has no known protocol, and is not the remainder of one.
func (c *connection) isUnread() bool {
	return c.parser == nil && !c.guessed && (c.tls || !c.proven && !c.link.readable(c.tracker.now))
}

func (c *connection) unreadProtocol() string {
	if c.tls {
		return telemetry.ProtocolTLS
	}
	return telemetry.ProtocolUnknown
}

// readUnread takes the next data of one direction. last is the time of the connection's previous data, or zero.
func (c *connection) readUnread(data []byte, fromClient bool, last time.Time) {
	now, d := c.tracker.now, &c.link.dialogue
	if last.IsZero() {
		last = d.heard
	}
	var pause time.Duration
	if !last.IsZero() {
		pause = now.Sub(last)
	}
	switch {
	case fromClient && isClientHello(data):
		c.turn = turn{since: now, pause: pause}
		c.begin(0, request{operation: operationHandshake, protocol: telemetry.ProtocolTLS, auxiliary: true})
		return
	case fromClient:
		c.clientSpoke(data, pause)
	default:
		c.serverSpoke(pause)
	}
	c.link.counts.Uncounted = c.link.counts.Uncounted || !d.answers
}

func (c *connection) clientSpoke(data []byte, pause time.Duration) {
	c.goodbye = c.tls && isClosure(data)
	if c.goodbye {
		c.turn = turn{}
		return
	}
	d, own := &c.link.dialogue, pause >= ownPause
	if !c.turn.since.IsZero() && !c.turn.own && own { // the client was only finishing the previous exchange
		d.unanswered.add(c.turn.size)
		c.turn = turn{}
	}
	if c.turn.since.IsZero() {
		c.turn = turn{since: c.tracker.now, pause: pause, own: own}
	}
	c.turn.size = len(data)
	c.turn.asks = c.turn.asks || own || d.getsReply(len(data))
}

func (c *connection) serverSpoke(pause time.Duration) {
	now, d := c.tracker.now, &c.link.dialogue
	t, waited := c.turn, c.waits(now)
	c.turn = turn{}
	d.heard = now
	handshake := c.respond(0, outcome{status: statusReply})
	switch {
	case t.since.IsZero():
		c.pushes = c.pushes || pause >= patience
	case now.Sub(t.since) < patience:
		d.note(now, t)
		c.replies++
		if d.answers && !handshake {
			c.count(c.sent, outcome{status: statusReply})
		}
	case d.answers && c.isLateReply(t):
		c.count(c.sent, outcome{status: statusReply})
	case waited || !d.answers:
		d.restart()
	}
}

// isLateReply reports whether the server's data after a long silence can only be the reply to a turn: that was a
// single message, and the connection has had nothing but requests and replies.
func (c *connection) isLateReply(t turn) bool {
	return t.asks && c.sent.Sub(t.since) < ownPause && c.replies >= minReplies && !c.pushes
}

// waits reports whether the client has asked on a link that used to answer, and has been silent since.
func (c *connection) waits(now time.Time) bool {
	d, t := &c.link.dialogue, c.turn
	if !t.asks || !d.answers || d.heard.After(t.since) || t.since.Sub(d.replied) > responseTimeout {
		return false
	}
	silence := now.Sub(t.since)
	return silence >= patience && silence < responseTimeout && !c.client.finished && !c.server.finished
}

// count counts a turn that began at the given time and has ended now.
func (c *connection) count(since time.Time, o outcome) {
	r := request{at: since, operation: operationSend, protocol: c.unreadProtocol()}
	c.link.sent(r.protocol, c.tracker.now)
	c.end(r, o)
}

// repeat takes a segment that the client has sent before. Acknowledgements are not captured, but TCP repeats only
// what lacks one.
func (c *connection) repeat(p *packet) {
	if len(p.Payload) <= 1 || !c.isUnread() || len(c.open) > 0 { // a keep-alive probe may have one byte
		return
	}
	now := c.tracker.now
	if p.Seq != c.repeated || c.repeatedSince.IsZero() {
		c.repeated = p.Seq
		c.repeatedSince = now
	}
	if now.Sub(c.repeatedSince) >= ackTimeout {
		c.count(now, outcome{status: statusUnacknowledged, failed: true, unanswered: true, untimed: true})
	}
}

// rejected takes a reset from the server. Servers also use one to close idle connections, and after a goodbye.
func (c *connection) rejected() {
	now := c.tracker.now
	closing := c.goodbye || c.client.finished || c.server.finished
	lost := c.asked && (now.Sub(c.sent) < patience || c.waits(now))
	if lost && !closing && c.isUnread() && len(c.open) == 0 {
		c.count(c.sent, outcome{status: statusReset, failed: true, unanswered: true, untimed: true})
	}
}
