package proxy

import (
	"context"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// postgres is version 3 of PostgreSQL's protocol. A request is a statement, and its response is everything up to the
// next ReadyForQuery, which the server sends after it has committed.
type postgres struct {
	*ordered
	last byte // the type of the client's last message

	mu        sync.Mutex
	parser    protocol.Parser // names the statements, also prepared ones
	operation string          // that it has just found
	message   []byte
}

const (
	postgresHeader = 5    // the type and the length
	maxStatement   = 2048 // the bytes of a message that the parser is shown
)

func newPostgres(ctx context.Context, c *Connection) directions {
	p := &postgres{ordered: newOrdered(ctx, c)}
	p.parser = known[slices.IndexFunc(known, func(p protocol.Protocol) bool { return p.Name == c.Protocol })].New(p)
	return directions{
		requests:  func() error { return p.requests.run(p.request) },
		responses: func() error { return p.responses.run(p.response) },
	}
}

// Request implements protocol.Observer.
func (p *postgres) Request(_ uint64, r protocol.Request) {
	if !r.Auxiliary {
		p.operation = r.Operation
	}
}

// Response implements protocol.Observer.
func (*postgres) Response(uint64, protocol.Response) {}

// Messages implements protocol.Observer.
func (*postgres) Messages(protocol.Messages) {}

// Begun implements protocol.Observer.
func (*postgres) Begun(uint64, protocol.Response, protocol.Rest) {}

// peekMessage returns the type and size of the next message, and the operation that it requests, if any.
func (p *postgres) peekMessage(f *flow, parse func([]byte) error) (kind byte, size int64, operation string, err error) {
	header, err := f.peek(postgresHeader)
	if err != nil {
		return 0, 0, "", err
	}
	if kind = header[0]; kind == 0 { // the startup has no type
		return kind, int64(binary.BigEndian.Uint32(header)), "", nil
	}
	if size = 1 + int64(binary.BigEndian.Uint32(header[1:])); size < postgresHeader {
		return 0, 0, "", errMalformed
	}
	if kind == 'd' || kind == 'D' { // rows and descriptions name nothing
		return kind, size, "", nil
	}
	beginning, err := f.peek(int(min(size, maxStatement)))
	if err != nil {
		return 0, 0, "", err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.operation, p.message = "", append(p.message[:0], beginning...)
	binary.BigEndian.PutUint32(p.message[1:], uint32(len(beginning)-1))
	if parse(p.message) != nil {
		return 0, 0, "", errMalformed
	}
	return kind, size, p.operation, nil
}

func (p *postgres) request() error {
	f := p.requests
	kind, size, operation, err := p.peekMessage(f, p.parser.Client)
	switch {
	case err != nil:
		return err
	case kind == 0 && size <= 16: // it asks for encryption, or cancels a statement
		return errMalformed
	case operation != "":
		h := p.choose(request{protocol: "postgresql", operation: operation, offset: f.offset})
		if err := p.holdRequest(h); err != nil {
			return err
		}
		err = p.calls.describe(call{hit: h})
	case p.last == 'S' && (kind == 'd' || kind == 'c' || kind == 'f'): // the server ignores a Sync during COPY
		p.calls.answer()
	}
	if err == nil && (kind == 0 || kind == 'Q' || kind == 'S' || kind == 'F') {
		err = p.calls.send(call{})
	}
	if err != nil {
		return err
	}
	p.last = kind
	return f.pass(size)
}

func (p *postgres) response() error {
	first, err := p.responses.peek(1)
	if err != nil {
		return err
	}
	h := p.calls.oldest().hit
	if h == nil || first[0] == 'A' || first[0] == 'G' { // a notification, or the invitation to COPY
		_, err := p.passMessage()
		return err
	}
	return p.respond(h, func() error {
		for {
			if ready, err := p.passMessage(); ready || err != nil {
				return err
			}
		}
	})
}

// passMessage passes one message of the server, and reports whether it was a ReadyForQuery.
func (p *postgres) passMessage() (ready bool, err error) {
	kind, size, _, err := p.peekMessage(p.responses, p.parser.Server)
	switch {
	case err != nil:
		return false, err
	case kind == 0:
		return false, errMalformed
	case kind == 'Z':
		p.calls.answer()
	}
	return kind == 'Z', p.responses.pass(size)
}
