package proxy

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// http1 is HTTP/1.0 and HTTP/1.1. It changes no header of a request, so the server sees what it would see without it.
type http1 struct {
	*ordered
	replacement
}

func newHTTP1(ctx context.Context, c *Connection) directions {
	p := &http1{ordered: newOrdered(ctx, c, passRequest)}
	p.reconnected, p.repeated = make(chan struct{}, 1), make(chan struct{}, 1)
	p.upstream.conn = c.Server
	p.requests.to = &p.upstream
	p.answersItself = true
	return directions{
		requests: func() error {
			err := p.passRequests(p.request)
			if isEOF(err) {
				_ = p.upstream.current().CloseWrite() // if it is gone, the other direction notices
			}
			return err
		},
		responses: func() error { return p.passResponses(p.response) },
		wait:      p.upstream.release,
	}
}

// head is the first line and the headers of a message.
type head struct {
	words              [3]string // of the first line
	size               int
	length             int64  // of the body, or -1
	mediaType, accepts string // as protocol.MediaType returns them
	chunked, expects   bool
	events             bool // the body is a stream of events
	own                bool // the request is one of ddsctl's that a proxy has passed on
}

// peekHead reads the next head without passing it.
func peekHead(f *flow) (head, error) {
	h := head{length: -1}
	line, next, err := f.line(0)
	if err != nil {
		return h, err
	}
	h.words[0], h.words[1], _ = strings.Cut(string(line), " ")
	h.words[1], h.words[2], _ = strings.Cut(h.words[1], " ")
	if !strings.HasPrefix(h.words[0], "HTTP/1.") && !strings.HasPrefix(h.words[2], "HTTP/1.") {
		return h, errMalformed
	}
	for {
		if line, next, err = f.line(next); err != nil || len(line) == 0 {
			h.size = next
			return h, err
		}
		name, value, _ := bytes.Cut(line, []byte(":"))
		value = bytes.TrimSpace(value)
		switch {
		case isWord(name, "content-length"):
			if h.length, err = strconv.ParseInt(string(value), 10, 64); err != nil || h.length < 0 {
				return h, errMalformed
			}
		case isWord(name, "transfer-encoding"):
			h.chunked = bytes.HasSuffix(bytes.ToLower(value), []byte("chunked"))
		case isWord(name, "expect"):
			h.expects = true
		case reqkind.IsOwnMark(name, value):
			h.own = true
		case isWord(name, "content-type"):
			h.events = bytes.HasPrefix(value, []byte(eventStream))
			h.mediaType = protocol.MediaType(value)
		case isWord(name, "accept"):
			h.accepts = protocol.MediaType(value)
		}
	}
}

const eventStream = "text/event-stream"

// responseTimeout returns how long a response without a length is awaited if the caller is not to get it.
func responseTimeout(isStream bool) time.Duration {
	if isStream {
		return endlessTimeout
	}
	return unsizedTimeout
}

func isWord(text []byte, word string) bool {
	return len(text) == len(word) && bytes.EqualFold(text, []byte(word))
}

func passRequest(f *flow) error {
	h, err := peekHead(f)
	if err != nil {
		return err
	}
	return h.pass(f)
}

// pass passes the head of a request, and its body.
func (h head) pass(f *flow) error {
	if err := f.pass(int64(h.size)); err != nil {
		return err
	}
	return h.passBody(f)
}

// passBody passes a body that has a length or chunks.
func (h head) passBody(f *flow) error {
	if !h.chunked {
		return f.pass(max(0, h.length))
	}
	for trailers := false; ; {
		line, next, err := f.line(0)
		if err != nil {
			return err
		}
		if trailers && len(line) == 0 {
			return f.pass(int64(next))
		}
		if !trailers {
			digits, _, _ := bytes.Cut(line, []byte(";"))
			size, err := strconv.ParseUint(string(bytes.TrimSpace(digits)), 16, 31)
			if err != nil {
				return errMalformed
			}
			if trailers = size == 0; !trailers {
				next += int(size) + len("\r\n")
			}
		}
		if err := f.pass(int64(next)); err != nil {
			return err
		}
	}
}

// httpRequest describes a request by its method and its path.
func httpRequest(version, method, target string) request {
	q := request{protocol: version}
	if at := strings.IndexByte(target, '?'); at >= 0 {
		target, q.query = target[:at], target[at:]
	}
	if _, address, absolute := strings.Cut(target, "://"); absolute && !strings.HasPrefix(target, "/") {
		_, path, _ := strings.Cut(address, "/")
		target = "/" + path
	}
	q.operation = method + " " + target
	return q
}

// Skip reports whether a whole packet has a single request of HTTP/1, whose operation none of the rules has. The rules
// have then counted it, unless it is ddsctl's own, and it can go past the proxy.
func Skip(packet []byte, rules []*Rule) bool {
	line, rest, _ := bytes.Cut(packet, []byte("\n"))
	words := strings.Fields(string(line))
	if len(words) != 3 || !strings.HasPrefix(words[2], "HTTP/1.") || bytes.Contains(rest, []byte(" HTTP/1.")) {
		return false
	}
	if bytes.Contains(rest, []byte(": "+reqkind.OwnUserAgent+"\r\n")) {
		return true
	}
	q := httpRequest("http", words[0], words[1])
	if slices.ContainsFunc(rules, func(r *Rule) bool { return r.matches(q) }) {
		return false
	}
	for _, r := range rules {
		r.selects(q)
	}
	return true
}

func (p *http1) request() error {
	f := p.requests
	switch first := f.unread()[0]; {
	case first == '\r' || first == '\n':
		return f.pass(1)
	case first < 'A' || first > 'Z':
		return errMalformed
	}
	h, err := peekHead(f)
	if err != nil {
		return err
	}
	method := h.words[0]
	q := httpRequest("http", method, h.words[1])
	q.offset, q.accepts = f.offset, h.accepts
	if h.expects {
		q.refuses = refuseAction(wire.ActionDuplicate, "a request with the header Expect cannot be duplicated")
	}
	var c call
	if !h.own {
		if c.hit, err = p.admit(p.choose(q), true); err != nil {
			return err
		}
	}
	if method == http.MethodHead || method == http.MethodConnect {
		c.method = method
	}
	if c.hit.action() == wire.ActionError {
		return p.answer(c.hit, q, method)
	}
	if err := p.holdOrReconnect(c.hit); err != nil {
		return err
	}
	if err := p.calls.send(c); err != nil {
		return err
	}
	pass := func() error { return h.pass(f) }
	if c.hit.action() == wire.ActionDuplicate {
		return p.duplicate(c.hit, pass)
	}
	return pass()
}

func hasBody(status int) bool {
	return status >= http.StatusOK && status != http.StatusNoContent && status != http.StatusNotModified
}

// answer sends an error, and ends the connection, which can no longer be handed back.
func (p *http1) answer(h *hit, q request, method string) error {
	p.altered.Store(true)
	if err := p.requests.divert(io.Discard); err != nil {
		return err
	}
	status := h.errorStatus()
	body, contentType := h.errorBody(q)
	text := fmt.Sprintf("HTTP/1.1 %d %s\r\nContent-Type: %s\r\nContent-Length: %d\r\n",
		status, http.StatusText(status), contentType, len(body))
	if seconds := h.fault.RetryAfter; seconds > 0 {
		text += fmt.Sprintf("Retry-After: %d\r\n", seconds)
	}
	text += closeHeader + "\r\n"
	if method != http.MethodHead {
		text += body
	}
	h.count()
	if _, err := io.WriteString(p.Client, text); err != nil {
		return err
	}
	if err := p.Client.CloseWrite(); err != nil {
		return err
	}
	return p.requests.passAll()
}

func (p *http1) response() error {
	f := p.responses
	first, c, err := p.nextResponse()
	if p.calls.empty() && (err != nil || p.isFarewell()) && p.holding.CompareAndSwap(true, false) {
		return p.awaitReconnection()
	}
	if err != nil {
		return err
	}
	if first != 'H' {
		return errMalformed
	}
	h, err := peekHead(f)
	if err != nil {
		return err
	}
	status, err := strconv.Atoi(h.words[1])
	if err != nil {
		return errMalformed
	}
	switches := status == http.StatusSwitchingProtocols || c.method == http.MethodConnect && status/100 == 2
	if status < http.StatusOK && !switches {
		return f.pass(int64(h.size))
	}
	p.calls.begin()
	if status < http.StatusMultipleChoices && p.latestType.Load() != h.mediaType {
		p.latestType.Store(h.mediaType)
	}
	pass := func() error {
		if f.to == io.Discard && h.length < 0 { // it may have no end
			_ = f.from.SetReadDeadline(time.Now().Add(responseTimeout(h.events))) // fails only if reading fails, too
		}
		if err := p.passHead(h, switches); err != nil || switches || !hasBody(status) || c.method == http.MethodHead {
			return err
		}
		if small, ok := f.to.(*pieces); ok { // the body begins with small pieces, too
			if err := f.flush(); err != nil {
				return err
			}
			small.size = 0
		}
		if !h.chunked && h.length < 0 {
			return f.passAll()
		}
		return h.passBody(f)
	}
	if p.repeat(c.hit, switches, pass) {
		return nil
	}
	if switches {
		p.unread.Store(true)
	}
	if err = p.respond(c.hit, pass); err == nil {
		err = f.flush()
	}
	p.calls.answer()
	if err == nil && switches {
		return errSwitched
	}
	return err
}
