package protocol

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"net/http"
	"slices"

	"golang.org/x/net/http2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	maxStreams = 1024 // that wait for their responses on one connection

	statusAnswered = "answered" // the status was sent before the connection was read, and is only referred to
)

var http2Protocol = Protocol{
	Name: "http2",
	Starts: func(packet []byte) bool {
		return bytes.HasPrefix(packet, []byte(http2.ClientPreface)) || hasFrame(packet, http2.FrameHeaders)
	},
	// A server need not wait for the client's preface.
	Greets: func(packet []byte) bool {
		return hasFrame(packet, http2.FrameSettings) && http2.FrameType(packet[3]) == http2.FrameSettings
	},
	New: func(o Observer) Parser { return &http2Parser{observer: o} },
}

// http2Parser reads cleartext HTTP/2, and gRPC in it.
type http2Parser struct {
	observer       Observer
	client, server frameReader
	streams        []http2Stream // the open ones, in ascending order
	lastStream     uint32
	lastID         uint64
	upgraded       bool
	grpc           bool // the latest request was a gRPC call
	outcomes       grpcOutcomes
	operations     recent
}

// http2Stream is an open request.
type http2Stream struct {
	number         uint32
	id             uint64
	held           *heldRequest
	grpc           bool
	endless        bool
	sent           bool   // the request is complete
	rest           Rest   // as last reported
	status         int    // 0 until it is known
	key, mediaType string // as in Request and Response
	// received counts the bytes of the response's body, and message is the size of the first gRPC message in it.
	received, message int64
}

// heldRequest is a POST whose content type is unknown. It is reported with its first data, which shows if it is gRPC.
type heldRequest struct {
	http       Request
	grpcMethod string
}

// upgradedHTTP2 returns a Parser for a connection on which the response to an HTTP/1 request follows as stream 1.
func upgradedHTTP2(o Observer, id uint64) Parser {
	first := http2Stream{number: 1, id: id, sent: true}
	return &http2Parser{observer: o, streams: []http2Stream{first}, lastStream: 1, lastID: id, upgraded: true}
}

func (p *http2Parser) Client(data []byte) error { return p.read(&p.client, data, p.clientFrame) }
func (p *http2Parser) Server(data []byte) error { return p.read(&p.server, data, p.serverFrame) }

func (p *http2Parser) read(r *frameReader, data []byte, handle func() error) error {
	return r.in.read(data, func() error {
		complete, err := r.step(!p.client.preface && !p.upgraded)
		if err != nil || !complete {
			return err
		}
		return handle()
	})
}

// search returns the index of the first open stream whose number is not lower, and whether it is the same.
func (p *http2Parser) search(number uint32) (int, bool) {
	return slices.BinarySearchFunc(p.streams, number, func(s http2Stream, n uint32) int { return cmp.Compare(s.number, n) })
}

func (p *http2Parser) clientFrame() error {
	r := &p.client
	if r.frame.Type == http2.FrameHeaders && r.headers.request && r.frame.StreamID > p.lastStream {
		return p.open(r)
	}
	i, ok := p.search(r.frame.StreamID)
	if !ok {
		return nil
	}
	switch s := &p.streams[i]; r.frame.Type {
	case http2.FrameData, http2.FrameHeaders:
		p.release(s, r.frame.Type == http2.FrameData && looksLikeGRPC(r))
		s.sent = r.endsStream()
	case http2.FrameRSTStream:
		p.end(i, s.cancelled())
	}
	return nil
}

func (p *http2Parser) open(r *frameReader) error {
	if len(p.streams) == maxStreams {
		return errTooManyOpen
	}
	p.lastStream = r.frame.StreamID
	p.lastID++
	opened := http2Stream{number: p.lastStream, id: p.lastID, sent: r.endsStream(), key: r.headers.key}
	p.streams = append(p.streams, opened)
	switch s, h := &p.streams[len(p.streams)-1], &r.headers.headerBlock; {
	case h.isGRPC():
		p.report(s, grpcRequest(grpcMethod(h.path), h.trace))
	case h.method == http.MethodPost && h.contentType == "" && h.unknowns > 0 && !s.sent:
		s.held = &heldRequest{p.httpRequest(h), grpcMethod(h.path)}
	default:
		s.endless = h.method == http.MethodConnect
		p.report(s, p.httpRequest(h))
	}
	return nil
}

func (p *http2Parser) httpRequest(h *headerBlock) Request {
	r := Request{Operation: p.operation(h), Trace: h.trace}
	r.Blocking, r.Limit = longPoll([]byte(h.path))
	r.Blocking = r.Blocking || h.wantsStream
	if p.upgraded {
		r.Protocol = "http2"
	}
	return r
}

func (p *http2Parser) operation(h *headerBlock) string {
	operation := make([]byte, 0, 256)
	switch {
	case !isMethod([]byte(h.method)):
		return unknownOperation
	case h.path == "" && h.method != http.MethodConnect:
		operation = append(append(operation, h.method...), " "+unknownOperation...)
	default:
		operation = appendOperation(operation, []byte(h.method), []byte(h.path))
	}
	return p.operations.text(operation)
}

// release reports the stream's request if it was held.
func (p *http2Parser) release(s *http2Stream, grpc bool) {
	if held := s.held; held != nil && grpc {
		p.report(s, grpcRequest(held.grpcMethod, held.http.Trace))
	} else if held != nil {
		p.report(s, held.http)
	}
}

func (p *http2Parser) report(s *http2Stream, request Request) {
	s.held = nil
	request.Key = s.key
	s.grpc = request.Protocol == grpcName
	if s.grpc {
		_, s.endless = grpcWaits(request.Operation)
	}
	p.grpc = s.grpc
	p.observer.Request(s.id, request)
}

func (p *http2Parser) end(i int, response Response) {
	p.release(&p.streams[i], p.grpc)
	p.observer.Response(p.streams[i].id, response)
	p.streams = slices.Delete(p.streams, i, i+1)
}

func (p *http2Parser) serverFrame() error {
	r := &p.server
	field := binary.BigEndian.Uint32(r.start[:])
	if r.frame.Type == http2.FrameGoAway { // the server will not process the streams after the one that it names
		for i, _ := p.search(field&(1<<31-1) + 1); i < len(p.streams); {
			p.end(len(p.streams)-1, resetResponse(http2.ErrCodeRefusedStream))
		}
	}
	i, ok := p.search(r.frame.StreamID)
	if !ok {
		return nil
	}
	switch r.frame.Type {
	case http2.FrameHeaders:
		p.responseHeaders(i, r)
	case http2.FrameData:
		p.responseData(i, r)
	case http2.FrameRSTStream:
		p.end(i, resetResponse(http2.ErrCode(field)))
	}
	return nil
}

func resetResponse(code http2.ErrCode) Response {
	if code == http2.ErrCodeNo || code > http2.ErrCodeHTTP11Required {
		return Response{Status: "RST_STREAM", Failed: true}
	}
	return Response{Status: code.String(), Failed: true}
}

func (p *http2Parser) responseHeaders(i int, r *frameReader) {
	s, h := &p.streams[i], &r.headers.headerBlock
	p.release(s, p.grpc || h.isGRPC())
	if status, ok := httpStatus([]byte(h.status)); ok && status >= 200 {
		s.status, s.mediaType = status, MediaType([]byte(h.contentType))
	}
	switch {
	case r.endsStream() && s.grpc && (s.status == http.StatusOK || h.grpcStatus != ""):
		p.end(i, p.outcomes.response(h, s.received > 0))
	case r.endsStream(), !s.grpc && (s.endless || isStream([]byte(h.contentType))):
		p.end(i, s.response())
	case s.status != 0:
		p.begun(s)
	}
}

func (p *http2Parser) responseData(i int, r *frameReader) {
	s := &p.streams[i]
	if s.received == 0 {
		s.message = grpcMessageSize(r)
	}
	s.received += int64(r.size)
	// A call is a stream if the server sends a second message, or one before the client has finished.
	s.endless = s.endless || s.grpc && s.message > 0 && (s.received > s.message || !s.sent)
	if r.endsStream() {
		p.end(i, s.response())
	} else {
		p.release(s, p.grpc)
		p.begun(s)
	}
}

// begun reports what is missing of a response, if that has changed.
func (p *http2Parser) begun(s *http2Stream) {
	rest := RestOpen
	switch {
	case s.endless:
		rest = RestStream
	case s.grpc && s.received == 0:
		return // the headers of a call do not show whether the server has done anything
	case s.grpc && s.received == s.message:
		rest = RestTrailers
	}
	if rest != s.rest {
		s.rest = rest
		p.observer.Begun(s.id, s.cancelled(), rest)
	}
}

// cancelled returns the result of a stream that the client leaves now.
func (s *http2Stream) cancelled() Response {
	switch {
	case s.rest == 0:
		return Response{Status: telemetry.StatusUnanswered, Failed: true}
	case s.grpc && s.status <= http.StatusOK:
		return Response{Status: grpcStatuses[grpcCancelled], Blocking: true}
	}
	r := s.response()
	r.Blocking = true
	return r
}

// response returns the result of a stream that ends without the trailers of gRPC.
func (s *http2Stream) response() Response {
	switch {
	case s.status == 0:
		return Response{Status: statusAnswered}
	case s.grpc && s.status != http.StatusOK: // a proxy has responded
		return Response{Status: httpStatuses[s.status], Failed: true}
	}
	return httpResponse(s.status, s.mediaType)
}
