package protocol

import (
	"bytes"
	"cmp"
	"net/http"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
)

// maxHTTPLine is the number of bytes of a line that are read. A longer request line loses its version.
const maxHTTPLine = 1024

var http1Protocol = Protocol{
	Name: "http",
	Starts: func(packet []byte) bool {
		line, _ := cutAt(packet[:min(len(packet), maxHTTPLine)], '\n')
		_, _, ok := requestLine(bytes.TrimSuffix(line, []byte("\r")))
		return ok
	},
	New: func(o Observer) Parser { return &http1{observer: o} },
}

// http1 reads HTTP/1.0 and HTTP/1.1.
type http1 struct {
	observer       Observer
	client, server httpMessage
	open           queue[httpCall]
	operations     recent

	request    Request // the request whose headers are being read
	call       httpCall
	unreported bool

	status  int    // of the response that is being read
	pending bool   // that response belongs to the oldest open request, and ends it
	rest    Rest   // its body, until the Observer has been told of it
	next    Parser // reads the connection after an upgrade
}

// httpCall is what a request says about its response.
type httpCall struct{ head, connect, endless bool }

func (p *http1) Client(data []byte) error {
	if p.next != nil {
		return p.next.Client(data)
	}
	return p.client.in.read(data, p.readRequest)
}

func (p *http1) Server(data []byte) error {
	if p.next != nil {
		return p.next.Server(data)
	}
	err := p.server.in.read(data, p.readResponse)
	if p.pending && p.rest != 0 { // most responses end in their first packet
		p.observer.Begun(p.open.ended+1, httpResponse(p.status, p.server.mediaType), p.rest)
	}
	p.rest = 0
	return err
}

// requestLine returns the method and the target of a request's first line.
func requestLine(line []byte) (method, target []byte, ok bool) {
	method, rest := cutAt(line, ' ')
	target, version := cutAt(rest, ' ')
	if len(line) >= maxHTTPLine-1 {
		ok = bytes.HasPrefix([]byte("HTTP/1."), version[:min(len(version), 7)]) &&
			(beginsWith(target, "/") || beginsWith(target, "http://"))
	} else {
		ok = len(target) > 0 && (string(version) == "HTTP/1.1" || string(version) == "HTTP/1.0")
	}
	return method, target, ok && isMethod(method)
}

func (p *http1) readRequest() error {
	m := &p.client
	if m.part > httpHeaders {
		return m.readBody()
	}
	line, err := m.in.line(maxHTTPLine)
	switch {
	case err != nil:
		return err
	case m.part == httpFirstLine:
		return p.beginRequest(line)
	case len(line) > 0:
		name, value, err := m.header(line)
		p.request.Trace = cmp.Or(p.request.Trace, traceID(name, value))
		p.request.Key = cmp.Or(p.request.Key, idempotencyKey(name, value))
		p.request.Blocking = p.request.Blocking || asksForStream(name, value)
		p.request.Own = p.request.Own || reqkind.IsOwnMark(name, value)
		return err
	}
	m.beginBody()
	return p.reportRequest()
}

func (p *http1) beginRequest(line []byte) error {
	if len(line) == 0 {
		return nil
	}
	method, target, ok := requestLine(line)
	if !ok {
		return errMalformed
	}
	p.request = Request{Operation: p.operations.text(appendOperation(make([]byte, 0, 256), method, target))}
	p.request.Blocking, p.request.Limit = longPoll(target)
	if wantsTargets(p.observer) {
		p.request.Target = string(target)
	}
	p.call = httpCall{
		head:    string(method) == http.MethodHead,
		connect: string(method) == http.MethodConnect,
		// The streams between etcd's members and the watches of Kubernetes look like any other chunked response.
		endless: beginsWith(target, "/raft/stream/") || bytes.Contains(target, []byte("watch=true")),
	}
	p.unreported = true
	p.client.begin()
	return nil
}

func (p *http1) reportRequest() error {
	if !p.unreported {
		return nil
	}
	p.unreported = false
	id, err := p.open.push(p.call)
	if err == nil {
		p.observer.Request(id, p.request)
	}
	return err
}

func (p *http1) readResponse() error {
	m := &p.server
	if m.part > httpHeaders {
		return m.readBody()
	}
	if m.part == httpFirstLine {
		p.reportResponse()
	}
	line, err := m.in.line(maxHTTPLine)
	switch {
	case err != nil:
		return err
	case m.part == httpFirstLine:
		return p.beginResponse(line)
	case len(line) > 0:
		_, _, err := m.header(line)
		return err
	}
	return p.endHeaders()
}

func (p *http1) beginResponse(line []byte) error {
	if len(line) == 0 {
		return nil
	}
	version, rest := cutAt(line, ' ')
	code, _ := cutAt(rest, ' ')
	status, ok := httpStatus(code)
	if !ok || !beginsWith(version, "HTTP/1.") {
		return errMalformed
	}
	p.status = status
	p.server.begin()
	if p.open.len() == 0 {
		return p.reportRequest() // the server may refuse a request before the end of its headers
	}
	return nil
}

// endHeaders decides where the response ends.
func (p *http1) endHeaders() error {
	m := &p.server
	var call httpCall
	if oldest := p.open.oldest(); oldest != nil {
		call = *oldest
		p.pending = p.status >= 200 || p.status == http.StatusSwitchingProtocols
	}
	switch {
	case p.status == http.StatusSwitchingProtocols && m.h2c && p.open.len() == 1:
		p.next = upgradedHTTP2(p.observer, p.open.pop())
		if err := p.next.Server(m.in.data); err != nil {
			return err
		}
		return errMore
	case p.status == http.StatusSwitchingProtocols, call.connect && p.status/100 == 2:
		p.reportResponse()
		p.next = tunnel{}
		return errMore
	case p.status < 200, p.status == http.StatusNoContent, p.status == http.StatusNotModified, call.head:
		m.part = httpFirstLine
	case !m.chunked && m.length >= 0:
		p.rest = RestSized
		m.beginBody()
	default:
		if m.events || call.endless {
			p.reportResponse()
		}
		p.rest, m.part = RestUntilClose, httpUntilClose
		if m.chunked {
			p.rest, m.part = RestOpen, httpChunk
		}
	}
	return nil
}

func (p *http1) reportResponse() {
	if p.pending {
		p.pending = false
		p.observer.Response(p.open.pop(), httpResponse(p.status, p.server.mediaType))
	}
}

// tunnel ignores a connection that carries no more requests.
type tunnel struct{}

func (tunnel) Client([]byte) error { return nil }
func (tunnel) Server([]byte) error { return nil }
