package proxy

import (
	"context"
	"encoding/binary"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// mysql is the protocol of MySQL and MariaDB. A request is a command, and its response has all of its results.
type mysql struct {
	*ordered
	observer
	parser protocol.MySQLParser

	// Only the direction of the requests uses these fields.
	greets     bool // the client's next packet has its capabilities
	continued  bool // its next packet is the rest of the last one
	compressed bool // as the answer to the probe has shown
	attributes queryAttributes
	uploaded   map[uint32]bool   // the statements for which the server has the data of a parameter
	owedTypes  map[uint32][]byte // by statement: the types of parameters in an execution that the server has not got

	// Only the direction of the responses uses these.
	continuedRow bool
	responding   bool // a part of the oldest call's response has passed

	// outcomes gets whether the server has accepted a command of the proxy's own.
	outcomes chan bool
}

const (
	mysqlHeader    = 4         // the length and the sequence number
	mysqlMaxPacket = 1<<24 - 1 // a packet of this size is continued by the next one
	mysqlShown     = 32        // the bytes of a server's packet that the parser needs
)

// The first bytes of the client's commands.
const (
	mysqlQuery, mysqlPing, mysqlChangeUser, mysqlExecute = 3, 14, 17, 23
	mysqlLongData, mysqlClose, mysqlReset, mysqlBulk     = 24, 25, 26, 250
)

// The first bytes of the server's packets.
const mysqlOK, mysqlInfile, mysqlError = 0, 0xfb, 0xff

// The client's capabilities that make a connection unreadable.
const mysqlTLS, mysqlCompression = 0x800, 0x20 | 1<<26

// queryAttributes is whether the client's queries begin with a list of attributes, as they can since MySQL 8.0.23.
type queryAttributes uint8

const (
	attributesUnknown queryAttributes = iota
	attributesAbsent
	attributesPresent
)

func newMySQL(ctx context.Context, c *Connection) directions {
	p := &mysql{
		ordered: newOrdered(ctx, c, passMySQLPacket), greets: !c.Joined, outcomes: make(chan bool, 1),
		uploaded: map[uint32]bool{}, owedTypes: map[uint32][]byte{},
	}
	p.parser = p.newParser(c).(protocol.MySQLParser)
	p.answersItself = true
	p.probe = &probe{measure: measureStatistics, paired: p.afterStatistics}
	return p.directions(p.request, p.response)
}

// mysqlPacket is the beginning of a packet. Its bytes are valid until its flow reads again.
type mysqlPacket struct {
	beginning []byte // with the header
	length    int    // of the whole body
}

func (k mysqlPacket) body() []byte   { return k.beginning[mysqlHeader:] }
func (k mysqlPacket) sequence() byte { return k.beginning[mysqlHeader-1] }
func (k mysqlPacket) size() int64    { return int64(mysqlHeader + k.length) }

func (k mysqlPacket) is(kind byte) bool { return k.length > 0 && k.body()[0] == kind }

// statement returns the ID in a command for a prepared statement.
func (k mysqlPacket) statement() uint32 {
	if len(k.body()) < 5 {
		return 0
	}
	return binary.LittleEndian.Uint32(k.body()[1:])
}

// peekPacket returns the next packet with at most limit bytes of its body.
func peekPacket(f *flow, limit int) (mysqlPacket, error) {
	header, err := f.peek(mysqlHeader)
	if err != nil {
		return mysqlPacket{}, err
	}
	length := int(binary.LittleEndian.Uint32(header) & mysqlMaxPacket)
	beginning, err := f.peek(mysqlHeader + min(length, limit))
	return mysqlPacket{beginning, length}, err
}

func passMySQLPacket(f *flow) error {
	k, err := peekPacket(f, 0)
	if err != nil {
		return err
	}
	return f.pass(k.size())
}

func mysqlPacketHeader(length int, sequence byte) []byte {
	return binary.LittleEndian.AppendUint32(nil, uint32(length)|uint32(sequence)<<24)
}

// parse shows the parser a packet as if it ended after its beginning.
func (p *mysql) parse(beginning []byte, read func([]byte) error) (asked protocol.Request, answered bool, _ error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.show(beginning)
	binary.LittleEndian.PutUint32(p.message, uint32(len(beginning)-mysqlHeader)|uint32(beginning[mysqlHeader-1])<<24)
	if read(p.message) != nil {
		return protocol.Request{}, false, errMalformed
	}
	return p.asked, p.answered, nil
}

func (p *mysql) request() error {
	f := p.requests
	if len(p.owedTypes) > 0 { // an execution may have to be changed
		f.patience = unlimited
	}
	k, err := peekPacket(f, protocol.MaxStatement)
	if err != nil {
		return err
	}
	continued := p.continued
	p.continued = k.length == mysqlMaxPacket
	if continued {
		return f.pass(k.size())
	}
	if err := p.checkReadable(k); err != nil {
		return err
	}
	asked, _, err := p.parse(k.beginning, p.parser.Client)
	if err != nil {
		return err
	}
	if k.sequence() == 0 {
		p.note(k)
	}
	if asked.Operation == "" {
		return f.pass(k.size())
	}
	var h *hit
	if !asked.Auxiliary && !asked.Blocking && !k.is(mysqlChangeUser) {
		if h, err = p.admit(p.statement(k, asked), k); err != nil {
			return err
		}
	}
	if h.isError() {
		return p.fail(h, k, asked.Operation)
	}
	if err := p.holdRequest(h); err != nil {
		return err
	}
	if err := p.calls.send(call{hit: h}); err != nil {
		return err
	}
	if k.is(mysqlExecute) {
		return p.passExecution(k)
	}
	return f.pass(k.size())
}

// checkReadable stops the reading if a packet of the client shows TLS or compression.
func (p *mysql) checkReadable(k mysqlPacket) error {
	var capabilities uint32
	if p.greets && len(k.body()) >= 4 {
		capabilities = binary.LittleEndian.Uint32(k.body())
	}
	p.greets = false
	switch {
	case capabilities&mysqlTLS != 0:
		return p.stopReading(func(r *Rule) { r.Unreadable(reqkind.TLS, reqkind.MySQLPort) })
	case capabilities&mysqlCompression != 0:
		return p.stopReading(func(r *Rule) { r.Unreadable(Compressed, 0) })
	case !p.sure.Load() && protocol.IsCompressedMySQL(k.beginning):
		return p.stopAtCompression()
	}
	return nil
}

// note keeps what an error must know about the commands before it.
func (p *mysql) note(k mysqlPacket) {
	switch body := k.body(); {
	case k.is(mysqlQuery) && len(body) > 2 && body[2] == 1: // the number of sets of attributes; no text has this byte
		p.attributes = attributesPresent
	case k.is(mysqlQuery):
		p.attributes = attributesAbsent
	case k.is(mysqlLongData) && len(p.uploaded) < maxStatements:
		p.uploaded[k.statement()] = true
	case k.is(mysqlReset):
		delete(p.uploaded, k.statement())
	case k.is(mysqlClose):
		delete(p.uploaded, k.statement())
		delete(p.owedTypes, k.statement())
	}
}

// maxStatements limits the prepared statements of a connection about which something is noted.
const maxStatements = 1024

// statement shows a command to the rules, and returns its hit.
func (p *mysql) statement(k mysqlPacket, asked protocol.Request) *hit {
	q := p.sqlRequest(asked)
	if k.is(mysqlBulk) {
		q.refuses = refuseAction(wire.ActionError, "a bulk execution cannot get an error")
	} else if k.is(mysqlExecute) {
		if _, _, known := p.prepared(k.statement()); !known {
			q.unnamed = "the statements were prepared before ddsctl was watching, so their names are unknown: " +
				"restart the caller while `ddsctl tap` runs"
			q.refuses = refuseAction(wire.ActionError, q.unnamed)
		}
	}
	p.refuseLater(asked)
	return p.choose(q)
}

func (p *mysql) prepared(id uint32) (own uint32, parameters int, known bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.parser.Prepared(id)
}

func (p *mysql) response() error {
	_, c, err := p.nextResponse()
	if err != nil {
		return err
	}
	k, err := peekPacket(p.responses, mysqlShown)
	if err != nil {
		return err
	}
	if k.sequence() == 1 {
		p.calls.begin()
	}
	begins := k.sequence() == 1 || p.responding // otherwise it is the rest of the response to a PREPARE
	switch {
	case c.discard && k.sequence() == 1:
		return p.dropOwnResponse(k)
	case c.hit != nil && begins && !k.is(mysqlInfile): // the client must get the invitation to send a file
		p.calls.forgetOldest()
		return p.respond(c.hit, p.passResponse)
	case c.hit != nil && begins:
		p.responding = true
	}
	_, err = p.passPacket()
	return err
}

// passResponse passes the packets up to the end of a response.
func (p *mysql) passResponse() error {
	for {
		answered, err := p.passPacket()
		if answered || err != nil {
			return err
		}
	}
}

// passPacket passes one packet of the server, and reports whether it ends a response.
func (p *mysql) passPacket() (answered bool, _ error) {
	k, err := peekPacket(p.responses, mysqlShown)
	if err != nil {
		return false, err
	}
	continued := p.continuedRow
	p.continuedRow = k.length == mysqlMaxPacket
	if !continued && !p.continuedRow { // only a row is that large
		if _, answered, err = p.parse(k.beginning, p.parser.Server); err != nil {
			return false, err
		}
	}
	if err := p.responses.pass(k.size()); err != nil || !answered {
		return false, err
	}
	p.responding = false
	return true, p.endResponse()
}
