package track

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// maxOpenPerConnection limits the requests of a connection that wait for their responses. Others count only as sent.
const maxOpenPerConnection = 16_384

// request is a request without a response.
type request struct {
	id                         uint64
	at                         time.Time
	operation, protocol, trace string
	blocking, auxiliary        bool
	begun                      *outcome // of a response that ends with the connection
}

// outcome is how a request ended.
type outcome struct {
	status             string
	failed, unanswered bool
	blocking           bool
	untimed            bool // its duration is no latency
}

// Request implements protocol.Observer.
func (c *connection) Request(id uint64, r protocol.Request) {
	t, name := c.tracker, c.protocolName(r)
	if !r.Auxiliary {
		c.link.sent(name, t.now)
	}
	if len(c.open) >= maxOpenPerConnection || t.open >= maxOpen {
		return
	}
	t.open++
	c.open = append(c.open, request{
		id: id, at: t.now, operation: printable(r.Operation), protocol: name, trace: printable(r.Trace), blocking: r.Blocking,
		auxiliary: r.Auxiliary,
	})
}

// Response implements protocol.Observer.
func (c *connection) Response(id uint64, r protocol.Response) {
	cancelled := r.Status == telemetry.StatusUnanswered
	o := outcome{status: printable(r.Status), failed: r.Failed || cancelled, unanswered: cancelled, blocking: r.Blocking}
	respond := c.respond
	if r.UntilClose {
		respond = c.beginResponse
	}
	if respond(id, o) && !c.asked {
		c.proven, c.link.answered = true, c.tracker.now
	}
}

// beginResponse notes how a request will end when the connection does, and reports whether it was open.
func (c *connection) beginResponse(id uint64, o outcome) bool {
	i := slices.IndexFunc(c.open, func(r request) bool { return r.id == id })
	if i >= 0 {
		c.open[i].begun = &o
	}
	return i >= 0
}

// endBegun ends a request whose response has begun. If the server has not closed the connection, it was a stream.
func (c *connection) endBegun(r request) {
	o := *r.begun
	o.blocking = !c.server.closed()
	c.end(r, o)
}

// respond ends a request, and reports whether it was open.
func (c *connection) respond(id uint64, o outcome) bool {
	for i := range c.open {
		if r := c.open[i]; r.id == id {
			if i == 0 && len(c.open) > 1 {
				c.open[0], c.open = request{}, c.open[1:]
			} else {
				c.open = slices.Delete(c.open, i, i+1)
			}
			if len(c.open) == 0 && cap(c.open) > keptCapacity {
				c.open = nil
			}
			c.tracker.open--
			if o.unanswered && (r.blocking || o.blocking) {
				o = stoppedWaiting
			}
			c.end(r, o)
			return true
		}
	}
	return false
}

// keptCapacity is the room for requests that an idle connection keeps.
const keptCapacity = 8

var (
	unanswered = outcome{status: telemetry.StatusUnanswered, failed: true, unanswered: true}
	// stoppedWaiting is the end of a blocking request that its client no longer needs. Nothing has failed.
	stoppedWaiting = outcome{status: "cancelled", blocking: true}
)

// doubtful reports whether the server has replied without the parser finding a response. The protocol may be another one.
func (c *connection) doubtful() bool { return c.parser != nil && c.joined && !c.proven && c.turns > 0 }

// abandon ends the open requests, because one end has closed the connection.
func (c *connection) abandon(byClient bool) {
	for _, r := range c.open {
		switch {
		case r.begun != nil:
			c.endBegun(r)
		case c.doubtful():
		case r.blocking && byClient:
			c.end(r, stoppedWaiting)
		case c.parser == nil && byClient && c.client.finished && c.seen.Sub(c.sent) <= halfCloseTimeout && c.server.finished:
			// Both ends have closed in good order, so the last data was a goodbye.
		default:
			c.end(r, unanswered)
		}
	}
	c.tracker.open -= len(c.open)
	c.open = nil
}

// timeOut ends the requests that were sent before a time and are not blocking.
func (c *connection) timeOut(before time.Time) {
	c.open = slices.DeleteFunc(c.open, func(r request) bool {
		if r.blocking || r.at.After(before) {
			return false
		}
		c.tracker.open--
		if r.begun != nil {
			c.endBegun(r)
		} else if !c.doubtful() {
			c.end(r, unanswered)
		}
		return true
	})
}

func (c *connection) end(r request, o outcome) {
	if r.auxiliary {
		if !o.failed {
			return
		}
		c.link.sent(r.protocol, c.tracker.now)
	}
	name := c.link.name
	e := telemetry.Exchange{
		Time: r.at, Duration: max(0, c.tracker.now.Sub(r.at)), From: name.From, To: name.To, Port: name.Port,
		Protocol: r.protocol, Operation: c.link.routes.Template(r.operation), Status: o.status, Failed: o.failed,
		Blocking: r.blocking || o.blocking, Trace: r.trace,
	}
	c.link.ended(&e, o)
	if ended := c.tracker.options.Ended; ended != nil {
		ended(e)
	}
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
