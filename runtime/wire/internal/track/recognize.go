package track

import (
	"cmp"
	"runtime/debug"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

const (
	// maxGuesses is the number of parsers that may fail on a connection before its protocol counts as unknown.
	maxGuesses = 3
	// maxTurns is how often the server may reply before a parser that has joined a connection must find a response.
	maxTurns = 16
	// readableFor is how long after a response all data on its link is taken to be in a known protocol.
	readableFor = 10 * time.Second
)

// conversation is what the two ends of a connection have said.
type conversation struct {
	protocol *protocol.Protocol // that of the last parser
	parser   protocol.Parser    // nil until a request is recognized
	open     []request          // oldest first
	tls      bool
	fresh    bool // the opening was seen, and no data yet
	asked    bool // the client spoke last
	proven   bool // the parser has found a response
	turns    int  // how often the server has replied since the parser began
	guesses  int  // parsers that ended without a response

	joined   bool   // the parser began in the middle of the connection
	joining  bool   // and has not seen the server's data yet
	joinedAt uint32 // the sequence number of its first byte
}

// read takes the next data of one direction.
func (c *connection) read(data []byte, fromClient bool) {
	defer c.survivePanic()
	fresh, turn := c.fresh, c.asked != fromClient
	c.fresh, c.asked = false, fromClient
	switch {
	case fromClient:
		c.sent = c.tracker.now
		c.choose(data, fresh)
	case fresh:
		c.greeted(data)
	case c.parser != nil && turn:
		c.joining = false
		if c.turns++; c.joined && !c.proven && c.turns > maxTurns {
			c.misread()
		}
	}
	if c.parser == nil {
		c.opaque(data, fromClient, turn)
		return
	}
	parse := c.parser.Server
	if fromClient {
		parse = c.parser.Client
	}
	if parse(data) != nil {
		c.misread()
	}
}

func (c *connection) survivePanic() {
	if problem := recover(); problem != nil {
		if t := c.tracker; !t.panicked {
			t.panicked = true
			t.options.Log.Error("a protocol parser failed; please report this", "stack", string(debug.Stack()))
		}
		c.misread()
	}
}

// choose looks for the protocol in the client's data.
func (c *connection) choose(data []byte, fresh bool) {
	switch {
	case c.tls:
	case isClientHello(data), c.parser == nil && isTLSRecord(data):
		c.lose()
		c.tls, c.guessed = true, false
	case c.parser == nil && (c.guesses < maxGuesses || c.link.readable(c.tracker.now)):
		if p := c.recognize(data); p != nil {
			c.begin(p)
			c.joined, c.joining, c.joinedAt = !fresh, !fresh, c.client.next-uint32(len(data))
		}
	}
}

// recognize returns the protocol of which data begins a request, or nil.
func (c *connection) recognize(data []byte) *protocol.Protocol {
	defer c.survivePanic()
	if c.proven {
		if c.protocol.Starts(data) {
			return c.protocol
		}
		if c.link.readable(c.tracker.now) {
			return nil // the data is a body, which may look like anything
		}
	}
	for i, p := range c.tracker.options.Protocols {
		if p.Starts(data) {
			return &c.tracker.options.Protocols[i]
		}
	}
	return nil
}

func (c *connection) greeted(data []byte) {
	for i, p := range c.tracker.options.Protocols {
		if p.Greets != nil && p.Greets(data) {
			c.begin(&c.tracker.options.Protocols[i])
			return
		}
	}
}

func (c *connection) begin(p *protocol.Protocol) {
	c.lose()
	c.proven = c.proven && p == c.protocol
	c.protocol, c.parser, c.turns, c.guessed = p, p.New(c), 0, false
	if c.link.votes == 0 {
		c.link.leader = p.Name
	}
}

// misread ends a parser that does not understand the data.
func (c *connection) misread() {
	if !c.proven {
		c.guesses++
	}
	c.lose()
}

// lose forgets the open requests, whose responses cannot be found any more. Reading resumes at the next request.
func (c *connection) lose() {
	c.tracker.open -= len(c.open)
	c.parser, c.open, c.fresh, c.joined, c.joining = nil, nil, false, false, false
}

// opaque reads data that no parser understands. A request is then what the client sends before a reply.
func (c *connection) opaque(data []byte, fromClient, turn bool) {
	switch {
	case !turn:
	case !fromClient:
		c.respond(0, outcome{status: "reply"})
	case c.tls && isClosure(data):
	case c.tls:
		c.Request(0, protocol.Request{Operation: "send", Protocol: telemetry.ProtocolTLS})
	case !c.link.readable(c.tracker.now) && !c.proven:
		c.Request(0, protocol.Request{Operation: "send", Protocol: telemetry.ProtocolUnknown})
	}
}

// protocolName returns the protocol of a request.
func (c *connection) protocolName(r protocol.Request) string {
	if c.parser == nil {
		return r.Protocol
	}
	return cmp.Or(r.Protocol, c.protocol.Name)
}

// The types of TLS records, the size of their header, and their maximum length.
const (
	tlsCipherChange = 20
	tlsAlert        = 21
	tlsHandshake    = 22
	tlsData         = 23
	tlsHeader       = 5
	tlsMaxLength    = 1<<14 + 2048
)

// IsTLS reports whether a packet begins with a record of TLS.
func IsTLS(data []byte) bool { return isTLSRecord(data) }

func isTLSRecord(data []byte) bool {
	return len(data) > tlsHeader && data[0] >= tlsCipherChange && data[0] <= tlsData &&
		data[1] == 3 && data[2] >= 1 && data[2] <= 3 && tlsLength(data) <= tlsMaxLength
}

func tlsLength(data []byte) int { return int(data[3])<<8 | int(data[4]) }

func isClientHello(data []byte) bool {
	const header = 4 // of a handshake message: its type, which is 1, and its length
	return len(data) >= tlsHeader+header && data[0] == tlsHandshake && isTLSRecord(data) &&
		data[5] == 1 && data[6] == 0 && int(data[7])<<8|int(data[8]) == tlsLength(data)-header
}

// isClosure reports whether data is an alert, which gets no reply. TLS 1.3 disguises it as 2 bytes of data.
func isClosure(data []byte) bool {
	const disguised = 2 + 1 + 16 // the alert, its type and the authentication tag
	return isTLSRecord(data) && (data[0] == tlsAlert || data[0] == tlsData && tlsLength(data) == disguised)
}
