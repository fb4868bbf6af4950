package track

import (
	"net/netip"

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
	// Open is true if a request has no part of its response yet. The oldest one was recognized before OldestEnd.
	Open      bool
	OldestEnd uint32
}

// Recall returns what is known about a connection. That is nothing if it is not read.
func (t *Tracker) Recall(client, server netip.AddrPort) (r Recalled) {
	key := endsOf(client, server)
	c := t.connections[key.sorted()]
	if c == nil || c.ends != key {
		return r
	}
	if parser, ok := c.parser.(protocol.Preparer); ok {
		r.Statements = parser.Statements()
	}
	if len(c.open) == 1 && c.open[0].blocking {
		r.Waiting, r.Protocol, r.Begin = c.open[0].operation, c.open[0].protocol, c.open[0].from
		r.Name = c.open[0].name
	}
	if len(c.open) > 0 && c.open[0].begun == nil {
		r.Open, r.OldestEnd = true, c.open[0].to
	}
	r.ClientNext, r.ServerNext = c.client.next, c.server.next
	return r
}

func endsOf(client, server netip.AddrPort) ends {
	return ends{client.Addr().As16(), server.Addr().As16(), client.Port(), server.Port()}
}
