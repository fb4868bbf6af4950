package proxy

import (
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// This file contains what the protocols of SQL databases share.

// observer collects what a parser finds in a message. The parser of a connection serves both of its directions, so mu
// guards it together with these fields.
type observer struct {
	mu       sync.Mutex
	asked    protocol.Request // has no Operation if the message is no request
	answered bool             // the message ends a response
	message  []byte           // a copy of its beginning, with the length adjusted
}

// newParser returns a parser that knows the statements that were prepared before the proxy joined.
func (o *observer) newParser(c *Connection) protocol.Parser {
	parser := known[slices.IndexFunc(known, func(p protocol.Protocol) bool { return p.Name == c.Protocol })].New(o)
	parser.(protocol.Preparer).Learn(c.Earlier.Statements)
	if c.Joined {
		parser.(protocol.Rejoiner).Rejoin()
	}
	return parser
}

// show copies a message for the parser, and forgets the previous one. The caller holds the mutex.
func (o *observer) show(message []byte) {
	o.asked, o.answered = protocol.Request{}, false
	o.message = append(o.message[:0], message...)
}

// Request implements protocol.Observer.
func (o *observer) Request(_ uint64, r protocol.Request) { o.asked = r }

// Response implements protocol.Observer.
func (o *observer) Response(uint64, protocol.Response) { o.answered = true }

// Messages implements protocol.Observer.
func (*observer) Messages(protocol.Messages) {}

// Begun implements protocol.Observer.
func (*observer) Begun(uint64, protocol.Response, protocol.Rest) {}

// sqlRequest describes the statement that comes next.
func (o *ordered) sqlRequest(r protocol.Request) request {
	q := request{protocol: o.Protocol, operation: r.Operation, name: r.Name, offset: o.requests.offset}
	q.setsUp = r.Operation == "SET" || r.Operation == "USE"
	if r.Operation == "ROLLBACK" || r.Operation == "ABORT" {
		q.refuses = refuseAction(wire.ActionError, "a ROLLBACK cannot get an error")
	}
	return q
}

// refuseLater gives a reason to the rules that ask for a statement of a query, but not for its first one.
func (o *ordered) refuseLater(query protocol.Request) {
	for _, later := range query.Later {
		for _, r := range o.Rules() {
			if r.matches(o.sqlRequest(later)) && !r.matches(o.sqlRequest(query)) {
				r.Refuse(later.Operation + " is one of several statements in a query, which can only be hit as a " +
					"whole: use --operation " + query.Operation)
			}
		}
	}
}

// isError reports whether the hit is an error. Unlike action, it stays true after healing, when the statement has been
// replaced already.
func (h *hit) isError() bool { return h != nil && h.fault.Action == wire.ActionError }
