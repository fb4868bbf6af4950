package track

import (
	"net/netip"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// Recalled is what the packets so far have shown about a connection.
type Recalled struct {
	Statements protocol.Statements
	// Waiting is the operation of its only open request, if that asks the server to wait. Otherwise it is "".
	Waiting, Protocol string
	// Name is that request's telemetry.Exchange.Name.
	Name string
	// Sequence numbers: of the beginning of that request, and of the next byte of each end.
	Begin, ClientNext, ServerNext uint32
	// Open is true if a request has not got all of its response. The oldest one was recognized before OldestEnd.
	Open      bool
	OldestEnd uint32
	// Multiplexed is true if that request is one of HTTP/2, so that it keeps no other one from beginning.
	Multiplexed bool
	// Watched is true if the connection has had a response or has been idle, so that an open request would be known.
	Watched bool
}

// Recall returns what is known about a connection. That is nothing if it is not read.
func (t *Tracker) Recall(client, server netip.AddrPort) (r Recalled) {
	key := endsOf(client, server)
	c := t.connections[key.sorted()]
	if c == nil || c.ends != key {
		r.Watched = c == nil && len(t.sampled) == 0 && t.now.Sub(t.since) >= protocol.IdleTime
		return r
	}
	if parser, ok := c.parser.(protocol.Preparer); ok {
		r.Statements = parser.Statements()
	}
	if len(c.open) == 1 && c.open[0].blocking {
		r.Waiting, r.Protocol, r.Begin = c.open[0].operation, c.open[0].protocol, c.open[0].from
		r.Name = c.open[0].name
	}
	if len(c.open) > 0 {
		r.Open, r.OldestEnd = true, c.open[0].to
		r.Multiplexed = c.protocol.Name == "http2" || c.open[0].protocol == "http2"
	}
	r.Watched = c.proven || !c.asked
	r.ClientNext, r.ServerNext = c.client.next, c.server.next
	return r
}

// endpoint is an HTTP operation of a server.
type endpoint struct {
	server    netip.AddrPort
	operation string
}

// maxEndpoints limits those whose media type is remembered.
const maxEndpoints = 4096

func (c *connection) noteType(operation string, o outcome) {
	if o.mediaType == "" || !strings.HasPrefix(o.status, "2") {
		return
	}
	types := c.tracker.types
	if len(types) >= maxEndpoints {
		clear(types)
	}
	types[endpoint{c.reversed().source(), operation}] = o.mediaType
}

// UsualType returns the media type of a server's latest success for an HTTP operation, or "".
func (t *Tracker) UsualType(server netip.AddrPort, operation string) string {
	return t.types[endpoint{server, printable(operation)}]
}

func endsOf(client, server netip.AddrPort) ends {
	return ends{client.Addr().As16(), server.Addr().As16(), client.Port(), server.Port()}
}
