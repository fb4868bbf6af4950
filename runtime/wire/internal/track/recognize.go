package track

import (
	"runtime/debug"
	"slices"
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
	protocol  *protocol.Protocol // that of the last parser
	parser    protocol.Parser    // nil until a request is recognized
	open      []request          // oldest first
	tls       bool
	fresh     bool // the opening was seen, and no data yet
	asked     bool // the client spoke last
	proven    bool // the parser has found a response
	turns     int  // how often the server has replied since the parser began
	guesses   int  // parsers that ended without a response
	ambiguous bool // the parser's first packet could belong to another protocol

	joined   bool   // the parser began in the middle of the connection
	joining  bool   // and has not seen the server's data yet
	joinedAt uint32 // the sequence number of its first byte
	placed   uint32 // the client's sequence number at which it has reported the last request

	pairing     pairing
	received    uint32               // what the server had received when it last sent data
	responding  bool                 // the parser is reading such data
	unconfirmed []telemetry.Exchange // what it has found in it, unless the connection is paired
}

// read takes the next data of one direction.
func (c *connection) read(data []byte, fromClient bool) {
	defer c.survivePanic()
	fresh, turned := c.fresh, c.asked != fromClient
	c.fresh, c.asked = false, fromClient
	last := c.spoke
	c.spoke = c.tracker.now
	if !fromClient {
		c.heard = c.tracker.now
	}
	switch {
	case fromClient:
		c.sent = c.tracker.now
		c.choose(data, fresh)
	case fresh:
		c.greeted(data)
		c.placed = c.client.next
	case c.parser != nil && turned:
		c.joining = false
		c.turns++
		if c.joined && !c.proven && c.turns > maxTurns {
			c.misread()
		}
	}
	if c.parser == nil {
		if c.isUnread() {
			c.readUnread(data, fromClient, last)
		}
		return
	}
	parse := c.parseResponses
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
	case isClientHello(data), c.parser == nil && IsTLS(data):
		c.lose()
		c.tls = true
		c.link.suggest(telemetry.ProtocolTLS)
	case c.parser == nil && (c.guesses < maxGuesses || c.link.readable(c.tracker.now)):
		if p := c.recognize(data); p != nil {
			c.parse(p, p.Ambiguous != nil && p.Ambiguous(data))
			c.joined, c.joining, c.joinedAt = !fresh, !fresh, c.client.next-uint32(len(data))
			c.placed = c.joinedAt
			if !fresh && !slices.Contains(numbered, p.Name) {
				c.pairing = presumed
			}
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
		if p.Starts(data) && (p.Shared == nil || !p.Shared(data) || c.link.speaks(p.Name)) {
			return &c.tracker.options.Protocols[i]
		}
	}
	return nil
}

func (c *connection) greeted(data []byte) {
	for i, p := range c.tracker.options.Protocols {
		if p.Greets != nil && p.Greets(data) {
			c.parse(&c.tracker.options.Protocols[i], false)
			return
		}
	}
}

// parse starts a parser.
func (c *connection) parse(p *protocol.Protocol, ambiguous bool) {
	c.lose()
	c.proven = c.proven && p == c.protocol
	c.protocol, c.parser, c.turns = p, p.New(c), 0
	c.ambiguous = ambiguous && !c.link.speaks(p.Name)
	if !c.tentative() {
		c.link.suggest(p.Name)
	}
}

// speaks reports whether responses have shown that a link has a protocol.
func (l *link) speaks(name string) bool { return !l.answered.IsZero() && l.leader == name }

// tentative reports whether the connection's protocol or direction is in doubt. Its requests count only after a
// response has settled that.
func (c *connection) tentative() bool { return c.ambiguous || c.guessed }

// doubtful reports whether the open requests may be none: they are tentative, or the server has replied without the
// parser finding a response.
func (c *connection) doubtful() bool {
	return c.tentative() || c.parser != nil && c.joined && !c.proven && c.turns > 0
}

// prove notes that the parser has found a response.
func (c *connection) prove() {
	t, tentative := c.tracker, c.tentative()
	c.ambiguous = false
	if c.guessed {
		c.guessed = false
		t.Serve(c.toPort)
		if l := t.linkOf(c); l != nil {
			c.link = l
		}
	}
	for i := 0; tentative && i < len(c.open); i++ {
		c.countSent(&c.open[i])
	}
	c.proven = true
	c.link.answered = t.now
}

// misread ends a parser that does not understand the data.
func (c *connection) misread() {
	if !c.proven {
		c.guesses++
		if l := c.link; l.answered.IsZero() && c.protocol != nil && l.leader == c.protocol.Name {
			l.leader = ""
			l.votes = 0
		}
	}
	c.lose()
}

// lose forgets the open requests, whose responses cannot be found any more. Reading resumes at the next request.
func (c *connection) lose() {
	c.tracker.open -= len(c.open)
	c.parser, c.open, c.fresh, c.joined, c.joining = nil, nil, false, false, false
	c.ambiguous, c.pairing = false, paired
	c.turn = turn{}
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
func IsTLS(data []byte) bool {
	return len(data) > tlsHeader && data[0] >= tlsCipherChange && data[0] <= tlsData &&
		data[1] == 3 && data[2] >= 1 && data[2] <= 3 && tlsLength(data) <= tlsMaxLength
}

func tlsLength(data []byte) int { return int(data[3])<<8 | int(data[4]) }

func isClientHello(data []byte) bool {
	const header = 4 // of a handshake message: its type, which is 1, and its length
	return len(data) >= tlsHeader+header && data[0] == tlsHandshake && IsTLS(data) &&
		data[5] == 1 && data[6] == 0 && int(data[7])<<8|int(data[8]) == tlsLength(data)-header
}

// isClosure reports whether data is an alert, which gets no reply. TLS 1.3 disguises it as 2 bytes of data.
func isClosure(data []byte) bool {
	const disguised = 2 + 1 + 16 // the alert, its type and the authentication tag
	return IsTLS(data) && (data[0] == tlsAlert || data[0] == tlsData && tlsLength(data) == disguised)
}
