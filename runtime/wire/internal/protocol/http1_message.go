package protocol

import (
	"bytes"
	"strconv"
)

// httpPart is the part of a message that comes next.
type httpPart uint8

const (
	httpFirstLine httpPart = iota
	httpHeaders
	httpChunk
	httpTrailers
	httpUntilClose
)

// httpMessage finds the end of a request or response.
type httpMessage struct {
	in                   input
	part                 httpPart
	length               int64 // of the body, or -1
	chunked, events, h2c bool
	mediaType            string
}

func (m *httpMessage) begin() { *m = httpMessage{in: m.in, part: httpHeaders, length: -1} }

// header splits a header line, and notes what it says about the body.
func (m *httpMessage) header(line []byte) (name, value []byte, err error) {
	name, value = cutAt(line, ':')
	value = bytes.TrimSpace(value)
	switch {
	case sameWord(name, "content-length"):
		var ok bool
		if m.length, ok = decimal(value); !ok {
			err = errMalformed
		}
	case sameWord(name, "transfer-encoding"):
		m.chunked = sameWord(value[max(0, len(value)-len("chunked")):], "chunked")
	case sameWord(name, "content-type"):
		m.events, m.mediaType = isStream(value), MediaType(value)
	case sameWord(name, "upgrade"):
		m.h2c = sameWord(value, "h2c")
	}
	return name, value, err
}

func (m *httpMessage) beginBody() {
	if m.chunked {
		m.part = httpChunk
		return
	}
	m.in.skip(max(0, m.length))
	m.part = httpFirstLine
}

func (m *httpMessage) readBody() error {
	if m.part == httpUntilClose {
		return errMore
	}
	line, err := m.in.line(32)
	if err != nil {
		return err
	}
	if m.part == httpTrailers {
		if len(line) == 0 {
			m.part = httpFirstLine
		}
		return nil
	}
	line, _ = cutAt(line, ';')
	size, err := strconv.ParseUint(string(bytes.TrimSpace(line)), 16, 60)
	switch {
	case err != nil:
		return errMalformed
	case size == 0:
		m.part = httpTrailers
	default:
		m.in.skip(int64(size) + 2)
	}
	return nil
}
