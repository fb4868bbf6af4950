package proxy

import (
	"cmp"
	"context"
	"encoding/binary"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// postgres is version 3 of PostgreSQL's protocol. A request is a statement, and its response is everything up to the
// next ReadyForQuery, which the server sends after it has committed.
type postgres struct {
	*ordered
	observer
	parser protocol.PostgresParser // names the statements, also prepared ones

	last byte // the type of the client's last message
	// The statements since the client has last asked for responses: their call, and their number.
	batch      call
	statements int
	begun      bool // the rules that hold requests have seen the next statement already

	// After an error, the server skips all messages up to the next Sync, so it would not answer a probe.
	failing atomic.Bool // an error has come, and no ReadyForQuery since
	inBatch bool        // the client has sent a message that can fail, and has not asked for the response yet
	flushed bool        // it has executed a statement with Flush, which may still fail, and has sent no Sync since
	batchAt uint32      // the offset of the first such message
	afterE  uint32      // the offset after the last Execute
}

const (
	postgresHeader = 5                                      // the type and the length
	maxStatement   = postgresHeader + protocol.MaxStatement // the bytes of a message that the parser is shown
)

func newPostgres(ctx context.Context, c *Connection) directions {
	p := &postgres{ordered: newOrdered(ctx, c, passPostgresMessage)}
	p.parser = p.newParser(c).(protocol.PostgresParser)
	// Closing a statement that does not exist is no error, and does not touch the transaction.
	const closings = 7
	p.probe = &probe{
		request: strings.Repeat(string(postgresMessage('C', "S"+missing+"\x00")), closings) +
			string(postgresMessage('H', "")),
		measure: oneOf(strings.Repeat(string(postgresMessage('3', "")), closings)),
		unasked: []string{"A\x00\x00", "N\x00\x00", "S\x00\x00"}, // notifications, notices and settings
		paired: func([]byte) {
			p.failing.Store(false)
			p.parser.Rejoin()
		},
	}
	return p.directions(p.request, p.response)
}

func passPostgresMessage(f *flow) error {
	header, err := f.peek(postgresHeader)
	if err != nil {
		return err
	}
	return f.pass(1 + int64(binary.BigEndian.Uint32(header[1:])))
}

// admit is ordered.admit, with a probe before the whole batch.
func (p *postgres) admit(h *hit) (*hit, error) {
	batchHasLeft := p.inBatch && !p.requests.withholds(p.batchAt)
	h, err := p.ordered.admit(h, !batchHasLeft && !p.flushed && !p.failing.Load())
	if h.action() == wire.ActionHoldRequest {
		err = p.requests.releaseBefore(p.afterE)
	}
	return h, err
}

// keeps reports whether a message of this type still waits with those before it. On a connection that may need a probe,
// the whole batch does.
func (p *postgres) keeps(kind byte) bool {
	return strings.IndexByte("PBDC", kind) >= 0 || kind == 'E' && !p.sure.Load()
}

// peekMessage returns the type and size of the next message, and the statement that it executes, if any.
func (p *postgres) peekMessage(f *flow, parse func([]byte) error) (kind byte, size int64, r protocol.Request, _ error) {
	header, err := f.peek(postgresHeader)
	if err != nil {
		return 0, 0, r, err
	}
	if kind = header[0]; kind == 0 { // the startup has no type
		return kind, int64(binary.BigEndian.Uint32(header)), r, nil
	}
	if size = 1 + int64(binary.BigEndian.Uint32(header[1:])); size < postgresHeader {
		return 0, 0, r, errMalformed
	}
	if kind == 'd' || kind == 'D' { // rows and descriptions name nothing
		return kind, size, r, nil
	}
	beginning, err := f.peek(int(min(size, maxStatement)))
	if err != nil {
		return 0, 0, r, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.show(beginning)
	binary.BigEndian.PutUint32(p.message[1:], uint32(len(beginning)-1))
	if parse(p.message) != nil {
		return 0, 0, r, errMalformed
	}
	if p.asked.Auxiliary {
		return kind, size, r, nil
	}
	return kind, size, p.asked, nil
}

func (p *postgres) request() error {
	f := p.requests
	kind, size, asked, err := p.peekMessage(f, p.parser.Client)
	switch {
	case err != nil:
		return err
	case kind == 0 && size <= 16: // it asks for encryption, or cancels a statement
		return errSwitched
	case p.last == 'S' && (kind == 'd' || kind == 'c' || kind == 'f'): // the server ignores a Sync during COPY
		p.calls.answer()
	case (kind == 'P' || kind == 'B') && !f.keeping:
		// The server takes its snapshot and starts its timer at these messages, so they wait until their statement is
		// known. A client that expects a reply sends another kind of message first.
		if err := f.flush(); err != nil {
			return err
		}
		f.keeping = true
	case kind == 'H' && f.keeping:
		if err := p.holdPreparation(); err != nil {
			return err
		}
	}
	p.last = kind
	if !p.inBatch && strings.IndexByte("PBDE", kind) >= 0 {
		p.inBatch, p.batchAt = true, f.offset
	}
	pass := func() error { return f.pass(size) }
	if asked.Operation != "" {
		h, err := p.statement(kind, asked)
		if err != nil {
			return err
		}
		if err := p.holdRequest(h); err != nil {
			return err
		}
		if err := p.calls.describe(p.batch); err != nil {
			return err
		}
		if h.isError() {
			pass = func() error { return p.fail(kind, size) }
		}
	}
	f.keeping = f.keeping && p.keeps(kind)
	if kind == 'E' {
		p.statements++
		p.afterE = f.offset + uint32(size)
	}
	synchronizes := kind == 0 || kind == 'Q' || kind == 'S' || kind == 'F'
	p.inBatch = p.inBatch && !synchronizes && kind != 'H'
	if synchronizes || (kind == 'H' && p.statements > 0) {
		p.flushed = !synchronizes
	}
	rollsBack := p.batch.rollsBack
	if synchronizes || kind == 'H' && !rollsBack {
		p.batch, p.statements = call{}, 0
	}
	if !synchronizes {
		return pass()
	}
	p.begun = false
	if err := p.calls.send(call{}); err != nil {
		return err
	}
	if rollsBack {
		return p.rollBackAfter(pass)
	}
	return pass()
}

// holdPreparation holds a statement that its client prepares with Flush and executes next, as asyncpg does. Without a
// Sync in between, the server counts both as one.
func (p *postgres) holdPreparation() error {
	p.mu.Lock()
	pending := p.parser.Pending()
	p.mu.Unlock()
	if pending.Operation == "" || p.begun {
		return nil
	}
	p.begun = true
	q := p.sqlRequest(pending)
	q.concerns = (*Rule).holdsRequests
	h, err := p.admit(p.choose(q))
	if err != nil {
		return err
	}
	return p.holdRequest(h)
}

func (r *Rule) holdsRequests() bool { return r.fault.Action == wire.ActionHoldRequest }

// statement shows a statement to the rules, adds it to the batch, and returns its hit.
func (p *postgres) statement(kind byte, asked protocol.Request) (*hit, error) {
	q, operation := p.sqlRequest(asked), asked.Operation
	p.refuseLater(asked)
	if kind == 'E' && operation == protocol.Unnamed {
		p.batch.unsettled = append(slices.Clip(p.batch.unsettled), unsettled{request: q, index: p.statements})
		q.concerns = (*Rule).takesUnnamed
	} else if kind == 'E' && p.begun {
		q.concerns = func(r *Rule) bool { return !r.holdsRequests() }
	}
	p.begun = false
	h := p.choose(q)
	if p.batch.hit.isError() { // the server skips the rest of the batch
		h.miss("an earlier statement of its batch has failed")
		return nil, nil
	}
	h, err := p.admit(h)
	if h != nil && p.batch.hit != nil && h.Rule != p.batch.hit.Rule { // a batch has one response
		p.batch.hit.miss("another fault has hit its batch")
	}
	p.batch.hit = cmp.Or(h, p.batch.hit)
	if h.isError() && (operation == "COMMIT" || operation == "END") {
		p.batch.rollsBack = true
	}
	return h, err
}

// takesUnnamed reports whether the rule selects statements whose verb is not known.
func (r *Rule) takesUnnamed() bool { return r.matches(request{operation: protocol.Unnamed}) }

func (p *postgres) response() error {
	kind, c, err := p.nextResponse()
	if err != nil {
		return err
	}
	switch {
	case kind == 'A' || kind == 'G': // a notification, or the invitation to COPY
	case c.discard:
		return p.finishRollback(kind)
	case c.hit.isError():
		return p.passFailure(c.hit, kind)
	case c.hit != nil || c.unsettled != nil:
		p.calls.forgetOldest()
		h, err := p.settle(c.unsettled)
		if err != nil {
			return err
		}
		return p.respond(h.or(c.hit), p.passResponse)
	}
	_, err = p.passMessage()
	return err
}

// passResponse passes the messages up to the end of a response.
func (p *postgres) passResponse() error {
	for {
		kind, err := p.passMessage()
		if err != nil || p.endsResponse(kind, p.responses.buffered()) {
			return err
		}
	}
}

// endsResponse reports whether the client has its whole response after a message that some bytes have followed. A
// client that has sent Flush instead of Sync gets no ReadyForQuery, and replication (W) has no end.
func (p *postgres) endsResponse(kind byte, following int) bool {
	return kind == 'Z' || kind == 'W' || following == 0 && endsStatement(kind) && p.calls.empty()
}

func endsStatement(kind byte) bool { return strings.IndexByte("CEIs", kind) >= 0 }

// maxLookahead is how far a response is searched for the names of its statements.
const maxLookahead = 256 << 10

const namedTooLate = "the statement was prepared before the fault began, and only its response named it"

// settle shows the rules the statements that were prepared before reading began, by the names in their response. It
// passes nothing, and returns the first hit.
func (p *postgres) settle(unnamed []unsettled) (chosen *hit, _ error) {
	f := p.responses
	for at, index := 0, 0; len(unnamed) > 0; {
		data, err := f.peek(at + postgresHeader)
		if err != nil {
			return chosen, err
		}
		kind, end := data[at], int64(at)+1+int64(binary.BigEndian.Uint32(data[at+1:]))
		if end < int64(at+postgresHeader) || end > maxLookahead || kind == 'G' {
			break
		}
		if data, err = f.peek(int(end)); err != nil {
			return chosen, err
		}
		if endsStatement(kind) && index == unnamed[0].index {
			if kind == 'C' && !f.escaped() {
				tag := strings.TrimSuffix(string(data[at+postgresHeader:]), "\x00")
				late := p.chooseLate(unnamed[0].request, tag)
				chosen = cmp.Or(chosen, late)
			}
			unnamed = unnamed[1:]
		}
		if endsStatement(kind) {
			index++
		}
		if at = int(end); p.endsResponse(kind, f.buffered()-at) {
			break
		}
	}
	return chosen, nil
}

// chooseLate shows a statement that the server has executed to the rules that need its name. It is too late for some
// actions. If such a rule has asked for this very request, it reports that instead of taking the next one.
func (p *postgres) chooseLate(q request, tag string) *hit {
	q.operation, _, _ = strings.Cut(tag, " ")
	q.name = protocol.UnseenName(q.operation)
	q.concerns = func(r *Rule) bool { return !r.takesUnnamed() && (r.onResponse() || r.fault.Nth > 0) }
	q.refuses = func(action string) string {
		if action == wire.ActionError || action == wire.ActionHoldRequest {
			return namedTooLate
		}
		return ""
	}
	return p.choose(q)
}

// passMessage passes one message of the server, and returns its type.
func (p *postgres) passMessage() (kind byte, err error) {
	kind, size, _, err := p.peekMessage(p.responses, p.parser.Server)
	switch {
	case err != nil:
		return 0, err
	case kind == 0:
		return 0, errMalformed
	case kind == 'E':
		p.failing.Store(true)
	case kind == 'Z':
		p.failing.Store(false)
		if err := p.responses.pass(size); err != nil {
			return kind, err
		}
		return kind, p.endResponse()
	}
	return kind, p.responses.pass(size)
}
