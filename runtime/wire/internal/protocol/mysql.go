package protocol

import (
	"bytes"
	"encoding/binary"
	"maps"
	"slices"
	"strconv"
)

// mysqlProtocol is the protocol of MySQL and MariaDB. It needs none of the capabilities that a connection has
// negotiated: the sizes of the packets show them.
var mysqlProtocol = Protocol{
	Name:   "mysql",
	Starts: startsMySQL,
	Greets: greetsMySQL,
	New:    func(o Observer) Parser { return &mysql{observer: o, statements: prepared{}} },
}

// The commands that need special treatment. mysqlConnect stands for the authentication.
const (
	mysqlQuit, mysqlQuery, mysqlFieldList, mysqlProcesses, mysqlConnect, mysqlPing = 1, 3, 4, 10, 11, 14
	mysqlChangeUser, mysqlDump, mysqlPrepare, mysqlExecute, mysqlLongData          = 17, 18, 22, 23, 24
	mysqlClose, mysqlReset, mysqlFetch, mysqlDumpGTID, mysqlBulk                   = 25, 26, 28, 30, 250
)

// mysqlCommands names the other commands that get a response.
var mysqlCommands = map[byte]string{
	2: "USE", mysqlFieldList: "FIELD LIST", 7: "REFRESH", 8: "SHUTDOWN", 9: "STATISTICS", mysqlProcesses: "PROCESS INFO",
	12: "KILL", 13: "DEBUG", mysqlPing: "PING", mysqlChangeUser: "CHANGE USER", mysqlDump: "BINLOG DUMP",
	21: "REGISTER REPLICA", mysqlReset: "RESET STATEMENT", 27: "SET OPTION", mysqlFetch: "FETCH", mysqlDumpGTID: "BINLOG DUMP",
	31: "RESET CONNECTION",
}

const (
	mysqlOK, mysqlInfile, mysqlEOF, mysqlError = 0, 0xfb, 0xfe, 0xff  // the first bytes of the server's packets
	mysqlMoreResults, mysqlCursor              = 0x08, 0x40           // the server's status flags
	mysqlOpaque                                = 0x800 | 0x20 | 1<<26 // the capabilities for TLS and compression
	mysqlMaxPacket                             = 1<<24 - 1            // a packet of this size is continued by the next one
	mysqlLastPrepared                          = 1<<32 - 1            // with this ID, MariaDB executes what it has just prepared
)

func mysqlSize(header []byte) int { return int(binary.LittleEndian.Uint32(header) & mysqlMaxPacket) }

func startsMySQL(packet []byte) bool {
	if len(packet) < 5 || packet[3] != 0 {
		return false
	}
	size, body := mysqlSize(packet), packet[4:]
	if size == 0 || size > len(body) && len(packet) < fullPacket || size < len(body) && !startsMySQL(body[size:]) {
		return false
	}
	body = body[:min(size, len(body))]
	switch body[0] {
	case mysqlQuery, mysqlPrepare:
		return looksLikeSQL(mysqlStatement(body))
	case mysqlExecute:
		return len(body) >= 10 && body[5] < 16 && binary.LittleEndian.Uint32(body[6:]) == 1
	case mysqlBulk:
		return len(body) >= 7 && body[5]&0x3f == 0 && body[6] == 0
	case mysqlClose:
		return size == 5
	}
	return body[0] == mysqlPing && size == 1
}

// greetsMySQL accepts the greeting, and the error that a server sends instead, such as "too many connections".
func greetsMySQL(packet []byte) bool {
	if len(packet) < 12 || packet[3] != 0 || mysqlSize(packet) != len(packet)-4 {
		return false
	}
	version, rest := cutAt(packet[5:], 0)
	return packet[4] == 10 && isDigit(packet[5]) && looksLikeSQL(version) && len(rest) >= 15 ||
		packet[4] == mysqlError && looksLikeSQL(packet[7:])
}

// IsCompressedMySQL reports whether a client's packet begins a command in the compressed protocol. Its header has three
// more bytes, the size before compression. That is 0 if the command was too short to be compressed.
func IsCompressedMySQL(packet []byte) bool {
	const header, shortest = 7, 5
	if len(packet) < header || packet[3] != 0 || mysqlSize(packet) < shortest {
		return false
	}
	body := packet[header:]
	if len(body) == 0 { // mysql2 writes the header separately
		return true
	}
	if string(packet[4:header]) == "\x00\x00\x00" {
		return len(body) >= shortest && body[3] == 0 && mysqlSize(body) > 0 && mysqlSize(body) < mysqlSize(packet)
	}
	return slices.ContainsFunc(compressionMarks, func(mark string) bool { return bytes.HasPrefix(body, []byte(mark)) })
}

// compressionMarks begin the data of zlib at its four levels, and of zstd.
var compressionMarks = []string{"\x78\x01", "\x78\x5e", "\x78\x9c", "\x78\xda", "\x28\xb5\x2f\xfd"}

// mysqlStream splits one direction into packets.
type mysqlStream struct {
	input
	inside    bool // the header has been read
	continues bool // the packet is the rest of the previous one
	size      int
	sequence  byte
}

// next calls handle with at most limit bytes of each packet.
func (s *mysqlStream) next(limit int, handle func(body []byte) error) error {
	if !s.inside {
		header, err := s.take(4)
		if err == nil {
			s.inside, s.continues = true, s.size == mysqlMaxPacket
			s.size, s.sequence = mysqlSize(header), header[3]
		}
		return err
	}
	body, err := s.take(min(s.size, limit))
	if err != nil {
		return err
	}
	s.inside = false
	s.skip(int64(s.size - len(body)))
	if s.continues {
		return nil
	}
	return handle(body)
}

type mysqlCall struct {
	command   byte
	statement statement // that is being prepared
}

// mysqlPhase is the part of the oldest command's response that the server sends next.
type mysqlPhase uint8

const (
	mysqlFirst   mysqlPhase = iota // the first packet
	mysqlResult                    // the first packet of a further result
	mysqlColumns                   // columns; also rows if no EOF packet separates them
	mysqlRows
)

type mysql struct {
	observer       Observer
	client, server mysqlStream
	calls          queue[mysqlCall]
	newest         mysqlCall
	phase          mysqlPhase
	begun          bool // the first packet has passed
	greeted        bool // the client's next packet contains its capabilities
	uploading      bool // the client sends a file
	statements     prepared
	lastPrepared   uint32 // the ID for which mysqlLastPrepared stands
}

// MySQLParser is the Parser of MySQL.
type MySQLParser interface {
	Parser
	Preparer
	Rejoiner
	// Prepared returns the ID that the server has given a statement, and the number of its parameters. The IDs differ
	// only if the client refers to "the last one". known is false if it was prepared before reading began.
	Prepared(id uint32) (own uint32, parameters int, known bool)
}

func (m *mysql) Statements() Statements { return Statements{maps.Clone(m.statements)} }
func (m *mysql) Learn(s Statements)     { maps.Copy(m.statements, s.known) }

func (m *mysql) Rejoin() {
	m.calls.keepNewest(0)
	if m.newest.command != 0 { // an earlier response may have been taken for its own
		_, _ = m.calls.push(m.newest) // there is room
	}
	m.begun, m.phase, m.server, m.uploading = true, mysqlFirst, mysqlStream{}, false
}

func (m *mysql) Prepared(id uint32) (own uint32, parameters int, known bool) {
	s, known := m.statements[id]
	if id == mysqlLastPrepared {
		id = m.lastPrepared
		s = m.statements[id]
	}
	return id, int(s.parameters), known
}

func (m *mysql) Client(data []byte) error {
	return m.client.read(data, func() error { return m.client.next(MaxStatement, m.sent) })
}

func (m *mysql) sent(body []byte) error {
	m.begun = true
	switch {
	case m.greeted:
		m.greeted = false
		if len(body) < 4 || binary.LittleEndian.Uint32(body)&mysqlOpaque != 0 {
			return errEncrypted // or compressed
		}
		return m.request(mysqlCall{command: mysqlConnect}, Request{Operation: verbConnect.String(), Auxiliary: true})
	case m.uploading:
		m.uploading = len(body) > 0
		return nil
	case m.client.sequence != 0:
		if call := m.calls.oldest(); call != nil && (call.command == mysqlConnect || call.command == mysqlChangeUser) {
			return nil
		}
		return errMalformed
	case len(body) == 0:
		return errMalformed
	}
	call, statement := mysqlCall{command: body[0]}, uint32(0)
	if len(body) >= 5 {
		statement = binary.LittleEndian.Uint32(body[1:])
	}
	switch call.command {
	case mysqlQuit, mysqlLongData:
		return nil
	case mysqlClose:
		delete(m.statements, statement)
		return nil
	case mysqlQuery:
		return m.request(call, mysqlDialect.query(mysqlStatement(body)))
	case mysqlPrepare:
		call.statement = mysqlDialect.statement(body[1:])
		m.statements.add(mysqlLastPrepared, call.statement)
		return m.request(call, Request{Operation: verbPrepare.String(), Auxiliary: true})
	case mysqlExecute, mysqlBulk:
		return m.request(call, m.statements[statement].request())
	}
	name, ok := mysqlCommands[call.command]
	if !ok {
		return errMalformed
	}
	return m.request(call, Request{
		Operation: name,
		Blocking:  call.command == mysqlDump || call.command == mysqlDumpGTID,
		Auxiliary: call.command == mysqlFetch || call.command == mysqlReset,
	})
}

func (m *mysql) request(call mysqlCall, r Request) error {
	m.newest = call
	id, err := m.calls.push(call)
	if err == nil {
		m.observer.Request(id, r)
	}
	return err
}

func (m *mysql) Server(data []byte) error {
	return m.server.read(data, func() error { return m.server.next(32, m.received) })
}

func (m *mysql) received(body []byte) error {
	if len(body) == 0 {
		return nil
	}
	if !m.begun {
		if m.begun, m.greeted = true, body[0] != mysqlError; !m.greeted {
			m.observer.Request(0, Request{Operation: verbConnect.String(), Auxiliary: true, Blocking: true})
			m.observer.Response(0, mysqlFailure(body))
		}
		return nil
	}
	call := m.calls.oldest()
	definition := beginsWith(body, "\x03def")
	switch {
	case call == nil:
	case body[0] == mysqlError:
		if !beginsWith(body, "\xff\xff\xff") { // MariaDB's report of progress
			m.end(mysqlFailure(body))
		}
	case call.command == mysqlConnect || call.command == mysqlChangeUser:
		if body[0] == mysqlOK {
			m.end(Response{Status: "ok"})
		}
	case m.phase >= mysqlColumns || call.command == mysqlFetch || call.command == mysqlFieldList:
		m.row(call, body)
	case m.phase == mysqlFirst && (definition || body[0] == mysqlEOF && m.server.sequence != 1):
		// The rest of the response to PREPARE, or to a command that was sent before reading began.
	default:
		return m.result(call, body)
	}
	return nil
}

// result handles the first packet of a result.
func (m *mysql) result(call *mysqlCall, body []byte) error {
	switch {
	case call.command == mysqlPrepare && len(body) >= 5:
		if len(body) >= 9 {
			call.statement.parameters = binary.LittleEndian.Uint16(body[7:])
		}
		m.lastPrepared = binary.LittleEndian.Uint32(body[1:])
		m.statements.add(m.lastPrepared, call.statement)
		m.end(Response{Status: "ok"})
	case call.command != mysqlQuery && call.command != mysqlExecute && call.command != mysqlBulk && call.command != mysqlProcesses:
		m.end(Response{Status: "ok"})
	case body[0] == mysqlOK:
		m.endResult(mysqlStatus(body), m.phase == mysqlFirst && beginsWith(body, "\x00\x00"))
	case body[0] == mysqlInfile:
		m.uploading = true
	case m.server.size > 4: // not a number of columns
		return errMalformed
	default:
		m.phase = mysqlColumns
	}
	return nil
}

// row handles a packet of a result set. An EOF packet has five bytes, and the OK packet that replaces it has more.
func (m *mysql) row(call *mysqlCall, body []byte) {
	if body[0] != mysqlEOF || m.server.size == mysqlMaxPacket {
		return
	}
	status := mysqlStatus(body)
	if len(body) == 5 && m.phase == mysqlColumns && (status&mysqlCursor == 0 || call.command == mysqlQuery) {
		m.phase = mysqlRows
		return
	}
	m.endResult(status, false)
}

func (m *mysql) endResult(status byte, noRows bool) {
	m.phase = mysqlResult
	if status&mysqlMoreResults == 0 {
		m.end(Response{Status: "ok", NoRows: noRows})
	}
}

func (m *mysql) end(r Response) {
	m.phase = mysqlFirst
	m.observer.Response(m.calls.pop(), r)
}

// mysqlStatus returns the lower byte of the status flags in an OK or EOF packet.
func mysqlStatus(body []byte) byte {
	at := 1
	for range 2 { // the affected rows and the last ID, or the two bytes of an EOF packet's warnings
		if at < len(body) && len(body) > 5 && body[at] >= 0xfc {
			at += [4]int{2, 3, 8}[body[at]-0xfc]
		}
		at++
	}
	if at >= len(body) {
		return 0
	}
	return body[at]
}

func mysqlFailure(body []byte) Response {
	if len(body) < 3 {
		return Response{Status: "error", Failed: true}
	}
	const duplicateKey = 1062 // like HTTP's 409: clients rely on it to do something only once
	code := int(binary.LittleEndian.Uint16(body[1:]))
	return Response{Status: strconv.Itoa(code), Failed: code != duplicateKey}
}
