package protocol

import (
	"bytes"
)

// Limits for the parts of a response other than the body.
const (
	maxHeaderBytes = 256 << 10
	maxInformative = 16  // responses with status 1xx before the final one
	maxAnswerers   = 64  // values of AnsweredBy remembered by a connection
	maxAnswerer    = 200 // length of such a value in bytes
)

// framing describes where a response ends, according to its headers (RFC 9112, section 6.3).
type framing struct {
	length  int64 // -1 if there is no Content-Length
	chunked bool
	coded   bool // a transfer coding other than chunked: the body ends with the connection
	close   bool
	alive   bool // HTTP/1.0 with keep-alive
}

// answer reads one response. It discards the body, unless the keeper wants it.
func (c *http1Conn) answer(head bool, answer *Answer) (int, error) {
	for range maxInformative {
		status, old, err := c.status()
		if err != nil {
			return 0, err
		}
		c.kept.start(status, c.protocol.config.Redirects > 0)
		f, err := c.headers(answer)
		if err != nil {
			return 0, err
		}
		if status >= 100 && status < 200 {
			if status == 101 {
				return 0, garbled("the server switched to another protocol without being asked")
			}
			continue
		}
		c.closing = f.close || old && !f.alive
		if head || status == 204 || status == 304 {
			return status, nil
		}
		if err := c.body(f); err != nil {
			return 0, err
		}
		if c.closing {
			return status, nil
		}
		return status, c.settled()
	}
	return 0, garbled("more than %d informational responses before the final one", maxInformative)
}

// status reads a status line. old reports whether the server uses HTTP/1.0.
func (c *http1Conn) status() (code int, old bool, err error) {
	line, err := c.line()
	if err != nil {
		return 0, false, err
	}
	// HTTP/1.1 200 OK
	if len(line) < 12 || string(line[:7]) != "HTTP/1." || line[8] != ' ' || len(line) > 12 && line[12] != ' ' {
		return 0, false, garbled("not an HTTP/1 status line: %.60q", line)
	}
	n, ok := number(line[9:12])
	if !ok || n < 100 {
		return 0, false, garbled("not an HTTP status: %.60q", line)
	}
	return int(n), line[7] == '0', nil
}

func (c *http1Conn) headers(answer *Answer) (framing, error) {
	f := framing{length: -1}
	for total := 0; ; {
		line, err := c.line()
		if err != nil {
			return f, err
		}
		if len(line) == 0 {
			break
		}
		total += len(line) + 2
		if total > maxHeaderBytes {
			return f, garbled("the response headers are longer than %d bytes", maxHeaderBytes)
		}
		colon := bytes.IndexByte(line, ':')
		if colon <= 0 {
			return f, garbled("not an HTTP header: %.60q", line)
		}
		if c.kept.limit > 0 {
			c.kept.header(line[:colon], line[colon+1:])
		}
		if c.jar != nil && equalFold(line[:colon], "set-cookie") {
			c.jar.Keep(c.path, string(line[colon+1:]))
		}
		if err := c.header(line[:colon], line[colon+1:], &f, answer); err != nil {
			return f, err
		}
	}
	if f.chunked || f.coded {
		f.length = -1 // RFC 9112: the rules for transfer codings
	}
	return f, nil
}

// header evaluates one header. It compares the lengths of names first, which avoids nearly all string comparisons.
func (c *http1Conn) header(name, value []byte, f *framing, answer *Answer) error {
	switch len(name) {
	case len("content-length"):
		if !equalFold(name, "content-length") {
			break
		}
		n, ok := number(bytes.TrimSpace(value))
		if !ok || f.length >= 0 && f.length != n {
			return garbled("not a content-length: %.60q", value)
		}
		f.length = n
	case len("transfer-encoding"):
		if !equalFold(name, "transfer-encoding") {
			break
		}
		if f.chunked || !equalFold(bytes.TrimSpace(value), "chunked") {
			f.coded = true
		}
		f.chunked = true
	case len("location"):
		if c.protocol.config.Redirects > 0 && equalFold(name, "location") {
			c.location = append(c.location[:0], bytes.TrimSpace(value)...)
		}
	case len("connection"):
		if !equalFold(name, "connection") {
			break
		}
		for len(value) > 0 {
			token, rest, _ := bytes.Cut(value, []byte{','})
			token, value = bytes.TrimSpace(token), rest
			f.close = f.close || equalFold(token, "close")
			f.alive = f.alive || equalFold(token, "keep-alive")
		}
	}
	if by := c.protocol.config.AnsweredBy; len(by) == len(name) && by != "" && equalFold(name, by) {
		answer.By = c.intern(bytes.TrimSpace(value))
	}
	return nil
}

func (c *http1Conn) intern(value []byte) string {
	for _, seen := range c.by {
		if seen == string(value) {
			return seen
		}
	}
	by := bounded(string(value))
	if len(c.by) < maxAnswerers {
		c.by = append(c.by, by)
	}
	return by
}

func (c *http1Conn) body(f framing) error {
	switch {
	case f.coded:
		c.closing = true
		return c.toEnd()
	case f.chunked:
		return c.chunks()
	case f.length >= 0:
		return c.pass(f.length)
	default:
		c.closing = true
		return c.toEnd()
	}
}

// pass reads n bytes of the body, and searches them if the operation expects a text.
func (c *http1Conn) pass(n int64) error {
	if c.search.want == nil && c.kept.limit == 0 {
		return c.skip(n)
	}
	for n > 0 {
		if _, err := c.in.Peek(1); err != nil {
			return err
		}
		part, _ := c.in.Peek(int(min(n, int64(c.in.Buffered()))))
		if c.search.want != nil {
			c.search.see(part)
		}
		if c.kept.limit > 0 {
			_, _ = c.kept.Write(part) // cannot fail
		}
		_, _ = c.in.Discard(len(part)) // is buffered, so it cannot fail
		n -= int64(len(part))
	}
	return nil
}

// toEnd reads everything up to the end of the connection.
func (c *http1Conn) toEnd() error {
	for {
		if _, err := c.in.Peek(1); err != nil {
			if isEnd(err) {
				return nil
			}
			return err
		}
		if err := c.pass(int64(c.in.Buffered())); err != nil {
			return err
		}
	}
}

// chunks skips a chunked body and its trailers (RFC 9112, section 7.1).
func (c *http1Conn) chunks() error {
	for {
		line, err := c.line()
		if err != nil {
			return err
		}
		size, ok := chunkSize(line)
		if !ok {
			return garbled("not a chunk size: %.60q", line)
		}
		if size == 0 {
			break
		}
		if err := c.pass(size); err != nil {
			return err
		}
		if end, err := c.line(); err != nil {
			return err
		} else if len(end) != 0 {
			return garbled("a chunk is longer than its declared size")
		}
	}
	for total := 0; ; {
		line, err := c.line()
		if err != nil || len(line) == 0 {
			return err
		}
		total += len(line) + 2
		if total > maxHeaderBytes {
			return garbled("the response trailers are longer than %d bytes", maxHeaderBytes)
		}
	}
}

// chunkSize reads the hexadecimal size of a chunk, up to an extension.
func chunkSize(line []byte) (int64, bool) {
	if i := bytes.IndexByte(line, ';'); i >= 0 {
		line = line[:i]
	}
	line = bytes.TrimSpace(line)
	if len(line) == 0 || len(line) > 15 {
		return 0, false
	}
	var n int64
	for _, b := range line {
		switch {
		case '0' <= b && b <= '9':
			b -= '0'
		case 'a' <= b && b <= 'f':
			b -= 'a' - 10
		case 'A' <= b && b <= 'F':
			b -= 'A' - 10
		default:
			return 0, false
		}
		n = n<<4 | int64(b)
	}
	return n, true
}

// equalFold compares ASCII text, ignoring case and without allocating.
func equalFold(text []byte, word string) bool {
	if len(text) != len(word) {
		return false
	}
	for i := range text {
		a, b := text[i], word[i]
		if 'A' <= a && a <= 'Z' {
			a += 'a' - 'A'
		}
		if 'A' <= b && b <= 'Z' {
			b += 'a' - 'A'
		}
		if a != b {
			return false
		}
	}
	return true
}
