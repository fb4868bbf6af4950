package protocol

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
	"maps"
	"strings"
)

// postgresProtocol is version 3 of PostgreSQL's protocol. Each executed statement is a request.
var postgresProtocol = Protocol{
	Name:   "postgresql",
	Starts: startsPostgres,
	New: func(o Observer) Parser {
		return &postgres{observer: o, statements: prepared{}, untyped: true}
	},
}

// The codes of the first messages of a connection, which have no type.
const postgresVersion, postgresCancel, postgresSSL, postgresGSS = 3 << 16, 80877102, 80877103, 80877104

const postgresClientTypes, postgresServerTypes = "QPBDECHSFXpdcf", "123ACDEGHIKNRSTVWZcdnstv"

func startsPostgres(packet []byte) bool {
	if len(packet) >= 8 && int64(binary.BigEndian.Uint32(packet)) == int64(len(packet)) {
		code := binary.BigEndian.Uint32(packet[4:])
		return postgresCancel <= code && code <= postgresGSS ||
			code&^0xff == postgresVersion && bytes.Contains(packet, []byte("user\x00")) && packet[len(packet)-1] == 0
	}
	if len(packet) < 6 || strings.IndexByte("QPBC", packet[0]) < 0 {
		return false
	}
	if text, _ := cutAt(packet[5:], 0); len(text) > 0 && !looksLikeSQL(text) { // a statement, or the name of one
		return false
	}
	for rest := packet; len(rest) >= 5; {
		size := binary.BigEndian.Uint32(rest[1:])
		if strings.IndexByte(postgresClientTypes, rest[0]) < 0 || size < 4 || size >= 1<<24 {
			return false
		}
		if int(size) >= len(rest) {
			return len(packet) >= fullPacket
		}
		if rest = rest[1+size:]; len(rest) == 0 {
			return true
		}
	}
	return len(packet) >= fullPacket
}

// fullPacket is the size from which a packet may end in the middle of a message.
const fullPacket = 500

// postgresCall is a message of the client that the server responds to.
type postgresCall struct {
	kind      byte   // Q for Query and FunctionCall, E for Execute, S for Sync, U for the startup
	open      bool   // it was reported as a request, and has not ended
	complete  bool   // its statement has succeeded, but the commit or further statements may still fail
	noRows    bool   // as in Response
	statement uint32 // of an Execute whose verb is unknown; otherwise 0
}

type postgres struct {
	observer       Observer
	client, server postgresStream
	calls          queue[postgresCall]
	untyped        bool // the client's next message may be one without a type
	encrypting     bool // the server's next byte shows whether it accepts encryption

	statements    prepared // by the checksums of their names
	portal, bound uint32   // the names in the last Bind
	executed      bool     // that portal has been executed
	parsed        bool     // a Parse has not been followed by an Execute
	lastParsed    uint32   // the name in it
	failure       string   // the error since the last ReadyForQuery
}

// PostgresParser is the Parser of PostgreSQL.
type PostgresParser interface {
	Parser
	Preparer
	Rejoiner
	// Pending returns the statement that was prepared last, if it has not been executed. Otherwise it has no Operation.
	Pending() Request
}

func (p *postgres) Statements() Statements { return Statements{maps.Clone(p.statements)} }
func (p *postgres) Learn(s Statements)     { maps.Copy(p.statements, s.known) }

func (p *postgres) Rejoin() {
	open := p.calls.items[p.calls.first:]
	batch := 1
	for batch < len(open) && open[len(open)-1-batch].kind == 'E' {
		batch++
	}
	p.calls.keepNewest(batch)
	p.failure = ""
}

func (p *postgres) Pending() Request {
	if !p.parsed {
		return Request{}
	}
	return p.statements[p.lastParsed].request()
}

// postgresStream splits one direction into messages.
type postgresStream struct {
	input
	kind byte // of the current message; 0 between messages
	size int  // of its body
}

// next calls handle with the beginning of each message's body: at most limit(kind) bytes.
func (s *postgresStream) next(types string, limit func(byte) int, handle func(kind byte, body []byte) error) error {
	if s.kind == 0 {
		header, err := s.take(5)
		if err != nil {
			return err
		}
		size := binary.BigEndian.Uint32(header[1:])
		if header[0] == 0 && types == "" { // the startup: its length, and the first byte of its code
			s.kind, size = 'U', binary.BigEndian.Uint32(header)-1
		} else if s.kind = header[0]; s.kind == 0 || strings.IndexByte(types, s.kind) < 0 {
			return errMalformed
		}
		if size < 4 || size > 1<<30 {
			return errMalformed
		}
		s.size = int(size) - 4
		return nil
	}
	body, err := s.take(min(s.size, limit(s.kind)))
	if err != nil {
		return err
	}
	kind := s.kind
	s.kind = 0
	s.skip(int64(s.size - len(body)))
	return handle(kind, body)
}

func (p *postgres) Client(data []byte) error {
	limit := func(kind byte) int {
		switch kind {
		case 'Q', 'P':
			return MaxStatement
		case 'd', 'p':
			return 0
		}
		return 256
	}
	return p.client.read(data, func() error {
		types := postgresClientTypes
		if s := &p.client; p.untyped && s.kind == 0 && len(s.kept)+len(s.data) > 0 {
			if p.untyped = len(s.kept) > 0 || s.data[0] == 0; p.untyped {
				types = ""
			}
		}
		return p.client.next(types, limit, p.sent)
	})
}

// postgresName returns the checksum of the name that body begins with, which is never 0, and what follows it.
func postgresName(body []byte) (sum uint32, rest []byte) {
	name, rest := cutAt(body, 0)
	return max(1, crc32.ChecksumIEEE(name)), rest
}

func (p *postgres) sent(kind byte, body []byte) error {
	switch kind {
	case 'U':
		if len(body) > 0 && body[0] == postgresVersion>>16 {
			return p.request(postgresCall{kind: 'U'}, Request{Operation: verbConnect.String(), Auxiliary: true})
		}
		p.encrypting = true
	case 'p': // a password, which the server has asked for
		if call := p.calls.oldest(); call != nil && call.kind == 'U' && !call.open {
			call.open = true
			p.observer.Request(p.calls.ended+1, Request{Operation: verbConnect.String(), Auxiliary: true})
		}
	case 'Q':
		return p.request(postgresCall{kind: 'Q'}, postgresDialect.query(body))
	case 'F':
		return p.request(postgresCall{kind: 'Q'}, Request{Operation: Unnamed})
	case 'P':
		name, text := postgresName(body)
		text, _ = cutAt(text, 0)
		p.statements.add(name, postgresDialect.statement(text))
		p.parsed, p.lastParsed = true, name
	case 'B':
		p.portal, body = postgresName(body)
		p.bound, _ = postgresName(body)
		p.executed = false
	case 'E':
		call := postgresCall{kind: 'E'}
		r := Request{Operation: Unnamed, Auxiliary: true}
		if portal, _ := postgresName(body); portal == p.portal {
			s, known := p.statements[p.bound]
			if !known {
				call.statement = p.bound
			}
			r = s.request()
			r.Auxiliary = p.executed // a second Execute asks for more rows
			p.executed = true
		}
		p.parsed = false
		return p.request(call, r)
	case 'C':
		if len(body) > 0 && body[0] == 'S' {
			name, _ := postgresName(body[1:])
			delete(p.statements, name)
		}
	case 'S':
		if p.parsed {
			p.parsed = false
			return p.request(postgresCall{kind: 'S'}, Request{Operation: verbPrepare.String(), Auxiliary: true})
		}
		_, err := p.calls.push(postgresCall{kind: 'S'})
		return err
	case 'c', 'f': // the server has ignored each Sync since the COPY began
		for q := &p.calls; q.len() > 0 && q.items[len(q.items)-1] == (postgresCall{kind: 'S'}); {
			q.items = q.items[:len(q.items)-1]
		}
	}
	return nil
}

func (p *postgres) request(call postgresCall, r Request) error {
	call.open = true
	id, err := p.calls.push(call)
	if err == nil {
		p.observer.Request(id, r)
	}
	return err
}

func (p *postgres) Server(data []byte) error {
	limit := func(kind byte) int {
		if kind == 'C' || kind == 'E' || kind == 'R' {
			return 128
		}
		return 0
	}
	return p.server.read(data, func() error {
		if !p.encrypting {
			return p.server.next(postgresServerTypes, limit, p.received)
		}
		answer, err := p.server.take(1)
		if err == nil && answer[0] != 'N' {
			return errEncrypted
		}
		p.encrypting = err != nil
		return err
	})
}

func (p *postgres) received(kind byte, body []byte) error {
	switch kind {
	case 'C', 'I', 's':
		p.completed(body)
	case 'R':
		if asksForPassword(body) { // the client need not go on: pg_isready does not
			p.end(Response{Status: "ok"})
		}
	case 'W': // replication
		p.end(Response{Status: "ok", Blocking: true})
	case 'E':
		p.failed(sqlState(body))
	case 'Z':
		p.ready()
	}
	return nil
}

// asksForPassword reports whether a message about authentication makes it the client's turn.
func asksForPassword(body []byte) bool {
	const accepted, lastOfGSS, lastOfSASL = 0, 8, 12
	return len(body) >= 4 && body[3] != accepted && body[3] != lastOfGSS && body[3] != lastOfSASL
}

// end ends the oldest call's request, if it is open.
func (p *postgres) end(r Response) {
	if call := p.calls.oldest(); call != nil && call.open {
		call.open = false
		r.NoRows = call.noRows
		p.observer.Response(p.calls.ended+1, r)
	}
}

// another reports a further statement of a Query. It has no latency: the first one has that of the whole Query.
func (p *postgres) another(v verb, r Response) {
	p.observer.Request(0, Request{Operation: v.String(), Blocking: true})
	p.observer.Response(0, r)
}

func (p *postgres) completed(tag []byte) {
	call := p.calls.oldest()
	if call != nil && !call.complete {
		call.noRows = bytes.HasSuffix(tag, []byte(" 0\x00"))
	}
	switch {
	case call == nil:
		reportStray(p.observer)
	case call.kind == 'Q' && call.open && !call.complete:
		call.complete = true // it ends with the whole Query, for which the client waits
	case call.kind == 'Q':
		p.another(postgresDialect.verb(tag), Response{Status: "ok"})
	case call.kind == 'E' && !call.complete:
		if _, known := p.statements[call.statement]; call.statement != 0 && !known && len(tag) > 0 {
			if v := postgresDialect.verb(tag); v.String() != "ROLLBACK" { // also the tag of a COMMIT after an error
				p.statements.add(call.statement, statement{verb: v, name: UnseenName(v.String())})
			}
		}
		if q := &p.calls; q.len() > 1 && q.items[q.first+1].kind == 'S' {
			call.complete = true
			return
		}
		p.end(Response{Status: "ok"})
		p.calls.pop()
	}
}

// postgresError returns the response for an SQLSTATE. As in MySQL, a duplicate key is no failure.
func postgresError(state string) Response {
	const duplicateKey = "23505"
	return Response{Status: state, Failed: state != duplicateKey}
}

func (p *postgres) failed(state string) {
	p.failure = state
	if call := p.calls.oldest(); call != nil && call.kind == 'Q' && (call.complete || !call.open) {
		p.end(Response{Status: "ok"})
		p.another(verbQuery, postgresError(state))
	} else if call != nil && call.open {
		p.end(postgresError(state))
		p.failure = "skipped"
	}
}

// ready ends all calls up to the one that ReadyForQuery responds to.
func (p *postgres) ready() {
	for call := p.calls.oldest(); call != nil; call = p.calls.oldest() {
		switch {
		case p.failure != "" && (call.kind == 'E' || p.failure != "skipped"):
			p.end(postgresError(p.failure))
		case call.kind == 'E' && !call.complete:
			return // the response to a request that was sent before reading began
		default:
			p.end(Response{Status: "ok"})
		}
		p.calls.pop()
		if call.kind != 'E' {
			break
		}
	}
	p.failure = ""
}

// sqlState returns the code in the fields of an ErrorResponse.
func sqlState(fields []byte) string {
	for field := range bytes.SplitSeq(fields, []byte{0}) {
		if len(field) == 6 && field[0] == 'C' && consistsOf(field[1:], func(c byte) bool { return isDigit(c) || isUpper(c) }) {
			return string(field[1:])
		}
	}
	return "error"
}
