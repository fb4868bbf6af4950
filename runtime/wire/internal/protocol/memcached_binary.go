package protocol

import (
	"encoding/binary"
	"strings"
)

const (
	memcachedHeaderSize = 24
	memcachedRequest    = 0x80
	memcachedResponse   = 0x81
)

// memcachedOpcodes contains the names of the binary protocol's commands. Those that end with Q are quiet.
var memcachedOpcodes = strings.Fields(`GET SET ADD REPLACE DELETE INCR DECR QUIT FLUSH GETQ NOOP VERSION GETK GETKQ APPEND
	PREPEND STAT SETQ ADDQ REPLACEQ DELETEQ INCRQ DECRQ QUITQ FLUSHQ APPENDQ PREPENDQ VERBOSITY TOUCH GAT GATQ (unknown)
	SASL_LIST SASL_AUTH SASL_STEP GATK GATKQ`)

var memcachedBinaryProtocol = Protocol{
	Name: "memcached",
	Starts: func(packet []byte) bool {
		if len(packet) < memcachedHeaderSize {
			return false
		}
		h, ok := parseMemcachedHeader(packet, memcachedRequest)
		next := memcachedHeaderSize + h.body
		return ok && h.operation != unknownOperation && h.status == 0 &&
			(next == int64(len(packet)) || next < int64(len(packet)) && packet[next] == memcachedRequest ||
				next > int64(len(packet)) && h.key > 0 && h.extras == 8) // the beginning of a large value
	},
	New: func(o Observer) Parser { return &memcachedBinary{observer: o} },
}

type memcachedHeader struct {
	opcode            byte
	operation         string
	key, extras, body int64
	status            uint16
}

func parseMemcachedHeader(b []byte, magic byte) (memcachedHeader, bool) {
	h := memcachedHeader{
		opcode: b[1], operation: unknownOperation, key: int64(binary.BigEndian.Uint16(b[2:])), extras: int64(b[4]),
		status: binary.BigEndian.Uint16(b[6:]), body: int64(binary.BigEndian.Uint32(b[8:])),
	}
	if int(h.opcode) < len(memcachedOpcodes) {
		h.operation = memcachedOpcodes[h.opcode]
	}
	return h, b[0] == magic && b[5] == 0 && h.key <= 250 && h.extras <= 20 && h.key+h.extras <= h.body && h.body <= 1<<30
}

// memcachedBinary reads the binary protocol. A quiet command ends at once, as in the text protocol.
type memcachedBinary struct {
	observer       Observer
	client, server input
	open           queue[byte] // opcodes
	ending         Response    // ends the oldest request after the body that is being skipped
}

func (p *memcachedBinary) Client(data []byte) error { return p.client.read(data, p.readRequest) }
func (p *memcachedBinary) Server(data []byte) error { return p.server.read(data, p.readResponse) }

// readMemcachedHeader reads a header and skips its body.
func readMemcachedHeader(in *input, magic byte) (memcachedHeader, error) {
	b, err := in.take(memcachedHeaderSize)
	if err != nil {
		return memcachedHeader{}, err
	}
	h, ok := parseMemcachedHeader(b, magic)
	if !ok {
		return h, errMalformed
	}
	in.skip(h.body)
	return h, nil
}

func (p *memcachedBinary) readRequest() error {
	h, err := readMemcachedHeader(&p.client, memcachedRequest)
	if err != nil {
		return err
	}
	if strings.HasSuffix(h.operation, "Q") {
		reportUnanswerable(p.observer, h.operation)
		return nil
	}
	id, err := p.open.push(h.opcode)
	if err == nil {
		p.observer.Request(id, Request{Operation: h.operation})
	}
	return err
}

func (p *memcachedBinary) readResponse() error {
	if p.ending.Status != "" {
		p.observer.Response(p.open.pop(), p.ending)
		p.ending = Response{}
	}
	h, err := readMemcachedHeader(&p.server, memcachedResponse)
	if err != nil {
		return err
	}
	// Statistics end with a response that has no key.
	if opcode := p.open.oldest(); opcode != nil && *opcode == h.opcode && (h.operation != "STAT" || h.key == 0) {
		p.ending = h.response()
	}
	return nil
}

// response returns the result in the words of the text protocol.
func (h memcachedHeader) response() Response {
	word := "CLIENT_ERROR"
	switch {
	case h.status == 0 && h.operation[0] == 'G':
		return Response{Status: "hit"}
	case h.status == 0, h.status == 0x21: // authentication continues
		word = "OK"
	case h.status == 1:
		word = "NOT_FOUND"
	case h.status == 2:
		word = "EXISTS"
	case h.status == 5:
		word = "NOT_STORED"
	case h.status == 0x81:
		word = "ERROR"
	case h.status > 0x81:
		word = "SERVER_ERROR"
	}
	return memcachedResponses[word]
}
