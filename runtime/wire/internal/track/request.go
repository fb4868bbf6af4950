package track

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// maxOpenPerConnection limits the requests of a connection that wait for their responses. Others count only as sent.
const maxOpenPerConnection = 16_384

// request is a request whose response has not ended.
type request struct {
	id                         uint64
	at                         time.Time
	operation, protocol, trace string
	target, name               string
	write                      telemetry.WriteEffect
	blocking, auxiliary, own   bool
	limit                      time.Duration // of a blocking request; 0 if it has none
	expected                   []string      // statuses that are no failures
	begun                      *begun        // nil until a part of the response has arrived
	from, to                   uint32        // its first byte is among these sequence numbers, without to
}

// begun is the first part of a response.
type begun struct {
	at      time.Time
	rest    protocol.Rest
	outcome outcome // if the client leaves before the rest
}

// outcome is how a request ended.
type outcome struct {
	status             string
	failed, unanswered bool
	blocking           bool
	noRows             bool
	mediaType          string
	untimed            bool // its duration is no latency
}

// due returns the time from which the client waits for more than it has asked for, and false if there is none.
func (r *request) due(now time.Time) (time.Time, bool) {
	switch {
	case r.begun != nil: // the rest may be late because the client does not read it
		return r.at, !r.blocking && now.Sub(r.begun.at) < patience
	case r.blocking:
		end := r.at.Add(r.limit)
		return end, r.limit > 0 && now.After(end)
	}
	return r.at, true
}

// lateBy reports whether a request without any response has been due for that long.
func (r *request) lateBy(d time.Duration, now time.Time) bool {
	since, due := r.due(now)
	return due && r.begun == nil && now.Sub(since) >= d
}

// streams reports whether the response has turned out to be a stream.
func (r *request) streams(now time.Time) bool {
	if r.begun == nil {
		return false
	}
	switch lasts := now.Sub(r.begun.at); r.begun.rest {
	case protocol.RestStream:
		return true
	case protocol.RestTrailers:
		return lasts >= patience
	default:
		return lasts >= responseTimeout
	}
}

// KeepTargets determines whether the Exchanges of later requests have a Target.
func (t *Tracker) KeepTargets(keep bool) { t.targets = keep }

// WantsTargets implements protocol.TargetObserver.
func (c *connection) WantsTargets() bool { return c.tracker.targets }

// Request implements protocol.Observer.
func (c *connection) Request(id uint64, r protocol.Request) {
	if !c.responding {
		c.noteOverlap()
	}
	from := c.placed
	if parser, ok := c.parser.(protocol.Placer); ok {
		c.placed = c.client.next - uint32(parser.Unread())
	}
	c.begin(id, request{
		operation: printable(r.Operation), protocol: cmp.Or(r.Protocol, c.protocol.Name), trace: printable(r.Trace),
		blocking: r.Blocking, limit: r.Limit, auxiliary: r.Auxiliary, from: from, to: c.placed,
		target: printable(r.Target), name: printable(r.Name), own: r.Own,
		write: telemetry.WriteEffect{Key: r.Key, Idempotent: r.Idempotent},
	})
}

// begin counts a request that is sent now.
func (c *connection) begin(id uint64, r request) {
	t := c.tracker
	r.id = id
	r.at = t.now
	t.declare(&r, c.link.name.To)
	if !c.tentative() {
		c.countSent(&r)
	}
	if len(c.open) < maxOpenPerConnection && t.open < maxOpen {
		t.open++
		c.open = append(c.open, r)
	}
}

func (c *connection) countSent(r *request) {
	if r.auxiliary || r.own {
		return
	}
	c.link.sent(r.protocol, c.tracker.now)
	if !r.blocking && !reqkind.IsBackground(r.operation) {
		c.link.worked = c.tracker.now
	}
}

func outcomeOf(r protocol.Response) outcome {
	cancelled := r.Status == telemetry.StatusUnanswered
	return outcome{
		status: printable(r.Status), failed: r.Failed || cancelled, unanswered: cancelled, blocking: r.Blocking,
		noRows: r.NoRows, mediaType: r.Type,
	}
}

// Begun implements protocol.Observer.
func (c *connection) Begun(id uint64, r protocol.Response, rest protocol.Rest) {
	if i := c.find(id); i >= 0 {
		c.prove()
		c.open[i].begun = &begun{at: c.tracker.now, rest: rest, outcome: outcomeOf(r)}
	}
}

// Response implements protocol.Observer.
func (c *connection) Response(id uint64, r protocol.Response) {
	if !c.asked && c.find(id) >= 0 {
		c.prove()
	}
	c.respond(id, outcomeOf(r))
}

// find returns the index of an open request, or -1.
func (c *connection) find(id uint64) int {
	for i := range c.open {
		if c.open[i].id == id {
			return i
		}
	}
	return -1
}

// respond ends a request, and reports whether it was open.
func (c *connection) respond(id uint64, o outcome) bool {
	i := c.find(id)
	if i < 0 {
		return false
	}
	r := c.open[i]
	if i == 0 && len(c.open) > 1 {
		c.open[0], c.open = request{}, c.open[1:]
	} else {
		c.open = slices.Delete(c.open, i, i+1)
	}
	if len(c.open) == 0 && cap(c.open) > keptCapacity {
		c.open = nil
	}
	c.tracker.open--
	if o.unanswered {
		o = c.left(&r)
	}
	if !c.tentative() {
		c.end(r, o)
	}
	return true
}

// keptCapacity is the room for requests that an idle connection keeps.
const keptCapacity = 8

var (
	unanswered = outcome{status: telemetry.StatusUnanswered, failed: true, unanswered: true}
	// stoppedWaiting is the end of a blocking request that its client no longer needs. Nothing has failed.
	stoppedWaiting = outcome{status: "cancelled", blocking: true}
)

// left returns the outcome of a request that its client gives up now.
func (c *connection) left(r *request) outcome {
	now := c.tracker.now
	if r.begun == nil {
		if r.blocking && !r.lateBy(patience, now) {
			return stoppedWaiting
		}
		return unanswered
	}
	// A client that closes its socket with unread data sends a reset. Without one, it has waited for the rest.
	if r.begun.rest == protocol.RestSized && !c.aborted && now.Sub(c.heard) >= patience {
		return unanswered
	}
	o := r.begun.outcome
	o.blocking = true
	return o
}

// abandon ends the open requests, because one end has closed the connection.
func (c *connection) abandon(byClient bool) {
	for _, r := range c.open {
		switch {
		case c.doubtful():
		case r.begun != nil && r.begun.rest == protocol.RestUntilClose:
			o := r.begun.outcome
			o.blocking = !c.server.closed()
			c.end(r, o)
		case byClient:
			c.end(r, c.left(&r))
		default:
			c.end(r, unanswered)
		}
	}
	c.tracker.open -= len(c.open)
	c.open = nil
}

// timeOut ends the requests that have had no response for too long.
func (c *connection) timeOut() {
	c.open = slices.DeleteFunc(c.open, func(r request) bool {
		timeout := responseTimeout
		if r.blocking {
			timeout = limitTimeout
		}
		if !r.lateBy(timeout, c.tracker.now) {
			return false
		}
		c.tracker.open--
		if !c.doubtful() {
			c.end(r, unanswered)
		}
		return true
	})
}

func (c *connection) end(r request, o outcome) {
	if r.own {
		return
	}
	now := c.tracker.now
	if slices.Contains(r.expected, o.status) {
		o.failed = false
		o.unanswered = false
	}
	if r.auxiliary {
		if !o.failed {
			return
		}
		c.link.sent(r.protocol, now)
	}
	name := c.link.name
	e := telemetry.Exchange{
		Time: r.at, Duration: max(0, now.Sub(r.at)), From: name.From, To: name.To, Port: name.Port,
		Protocol: r.protocol, Operation: c.link.routes.Template(r.operation, o.status != "404"), Status: o.status,
		Failed: o.failed, Blocking: r.blocking || o.blocking || r.streams(now), Trace: r.trace,
		Fault:  c.tracker.options.Marks.take(c.ends, r.from, r.to),
		Target: r.target, Name: r.name, Write: r.write,
	}
	e.Write.NoRows = o.noRows
	if o.unanswered && r.begun != nil {
		e.Begun = r.begun.outcome.status
	}
	c.link.ended(&e, o, reqkind.IsBackground(r.operation))
	c.noteType(r.operation, o)
	c.report(e)
}

// maxText is the maximum length of a text from a packet, in bytes.
const maxText = 96

// printable returns a short text that is safe to show in a terminal.
func printable(text string) string {
	plain := len(text) <= maxText
	for i := 0; plain && i < len(text); i++ {
		plain = text[i] >= ' ' && text[i] <= '~'
	}
	if plain {
		return text
	}
	const ellipsis = "..."
	var b strings.Builder
	for _, r := range text {
		if r == utf8.RuneError || !unicode.IsPrint(r) {
			r = '?'
		}
		if b.Len()+utf8.RuneLen(r) > maxText-len(ellipsis) {
			return b.String() + ellipsis
		}
		b.WriteRune(r)
	}
	return b.String()
}
