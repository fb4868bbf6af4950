package proxy

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// stream is one request of an HTTP/2 connection.
type stream struct {
	*h2
	clientID   uint32
	grpc, head bool
	asked      request
	hit        *hit

	// h2.mu guards these fields.
	serverID       uint32 // 0 until the server has seen the request
	sent, answered bool   // the last frame of the request, or of the response, was passed on
	over           bool
	copied         []frame // the request, while it can be duplicated or is held
	copiedSize     int
	holding        bool      // the request is held, or is being delivered on another connection
	released       time.Time // when it went on after a hold

	up, down lane
	// leaving guards down and the fields below if the stream has a hit, because a timer can end its response.
	leaving    sync.Mutex
	timer      *time.Timer
	stopOnHeal func() bool
}

// lane is one direction of a stream. Only the goroutine that reads this direction uses it.
type lane struct {
	begun  bool
	action string
	detour *detour // nil if frames are passed on at once
}

func reset(code http2.ErrCode) frame {
	return frame{kind: http2.FrameRSTStream, value: uint32(code), last: true}
}

func headers(last bool, pairs ...string) frame {
	f := frame{kind: http2.FrameHeaders, last: last}
	for i := 0; i < len(pairs); i += 2 {
		f.fields = append(f.fields, hpack.HeaderField{Name: pairs[i], Value: pairs[i+1]})
	}
	return f
}

// grpcError returns a response that consists of a gRPC status.
func grpcError(status, message string) frame {
	code, _ := protocol.GRPCCode(status)
	return headers(true, ":status", "200", "content-type", "application/grpc",
		"grpc-status", strconv.Itoa(code), "grpc-message", url.PathEscape(message))
}

// maxCopied limits a request that is duplicated. The client does not know that the copy uses up its window.
const maxCopied = 16 << 10

// request handles a frame from the client.
func (s *stream) request(f frame) error {
	if !s.up.begun {
		s.up.begun = true
		if s.hit != nil {
			if err := s.awaitGreeting(); err != nil {
				return err
			}
		}
		s.up.action = s.hit.action()
		switch s.up.action {
		case wire.ActionError:
			return s.answer(f.last)
		case wire.ActionHoldRequest:
			s.mu.Lock()
			s.holding = true
			s.mu.Unlock()
			s.up.detour = newDetour(s.server, s.holdRequest, s.toServerLate)
		}
	}
	copies := s.up.action == wire.ActionDuplicate || s.up.action == wire.ActionHoldRequest
	if copies && f.isMessage() {
		s.copy(f)
	}
	if s.up.detour != nil {
		return s.up.detour.push(s.ctx, f)
	}
	return s.toServer(f)
}

func (s *stream) copy(f frame) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.copiedSize += frameHeaderSize + len(f.data)
	if s.copiedSize > maxCopied {
		s.copied = nil
		return
	}
	f.data = bytes.Clone(f.data)
	s.copied = append(s.copied, f)
}

// answer sends an error instead of passing the request on.
func (s *stream) answer(complete bool) error {
	s.hit.count()
	fault := s.hit.fault
	var frames []frame
	if _, isGRPC := protocol.GRPCCode(fault.Status); s.grpc && (isGRPC || fault.Status == "") {
		frames = append(frames, grpcError(cmp.Or(fault.Status, "UNAVAILABLE"), s.hit.errorText("")))
	} else {
		body, contentType := s.hit.errorBody(s.asked)
		bare := body == "" || s.head
		status := strconv.Itoa(s.hit.errorStatus())
		pairs := []string{":status", status, "content-type", contentType}
		if fault.RetryAfter > 0 {
			pairs = append(pairs, "retry-after", strconv.Itoa(fault.RetryAfter))
		}
		frames = append(frames, headers(bare, pairs...))
		if !bare {
			frames = append(frames, frame{kind: http2.FrameData, data: []byte(body), last: true})
			s.owe(s.client, len(body))
		}
	}
	if !complete {
		frames = append(frames, reset(http2.ErrCodeNo))
	}
	return s.finish(frames...)
}

func (s *stream) owe(to *end, size int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.debt[to] += uint32(size)
}

// response handles a frame from the server, which has this number for the stream.
func (s *stream) response(id uint32, f frame) error {
	if s.hit == nil {
		return s.toClient(f)
	}
	s.leaving.Lock()
	defer s.leaving.Unlock()
	s.mu.Lock()
	current := s.serverID == id
	s.mu.Unlock()
	if !current { // the request was repeated meanwhile
		return s.server.refund(len(f.data), 0)
	}
	if !s.down.begun && f.kind == http2.FrameHeaders && !isInterim(f) {
		s.down.begun = true
		s.beginResponse()
	}
	switch {
	case s.down.detour != nil:
		return s.down.detour.push(s.ctx, f)
	case f.kind == http2.FrameWindowUpdate, s.down.action == "":
		return s.toClient(f)
	case !f.last:
		s.limitWait(f)
		return s.server.refund(len(f.data), 0, id)
	}
	if err := s.server.refund(len(f.data), 0); err != nil {
		return err
	}
	return s.afterResponse(true)
}

// limitWait ends the wait for a response that is left out and may have no end: when the fault is healed, or after
// responseTimeout. In gRPC, that time begins with the first message, because headers can precede the server's work.
func (s *stream) limitWait(f frame) {
	giveUp := func() {
		s.leaving.Lock()
		defer s.leaving.Unlock()
		_ = s.afterResponse(false) // an error in writing also ends the reading
	}
	if s.stopOnHeal == nil {
		s.stopOnHeal = context.AfterFunc(s.hit.active, giveUp)
	}
	if s.timer == nil && (!s.grpc || f.kind == http2.FrameData) {
		s.timer = time.AfterFunc(responseTimeout(s.grpc || slices.ContainsFunc(f.fields, declaresEvents)), giveUp)
	}
}

func declaresEvents(f hpack.HeaderField) bool {
	return f.Name == "content-type" && strings.HasPrefix(f.Value, eventStream)
}

// afterResponse carries out the action for which the response was left out. The caller holds leaving.
func (s *stream) afterResponse(ended bool) error {
	if s.stopOnHeal != nil {
		s.stopOnHeal()
	}
	if s.timer != nil {
		s.timer.Stop()
	}
	s.mu.Lock()
	over := s.over
	s.mu.Unlock()
	action := s.down.action
	s.down.action = ""
	if over || action == "" || s.ctx.Err() != nil {
		return nil
	}
	if action == wire.ActionDuplicate {
		s.hit.countDuplicate(ended)
		return s.repeat(ended)
	}
	s.hit.count()
	return s.fail()
}

func isInterim(f frame) bool {
	return len(f.fields) > 0 && f.fields[0].Name == ":status" && f.fields[0].Value < "200"
}

// beginResponse decides what becomes of the response. If it sets an action, the response is left out.
func (s *stream) beginResponse() {
	switch action := s.hit.action(); action {
	case wire.ActionHoldResponse:
		s.down.detour = newDetour(s.client, s.hold, s.toClient)
	case wire.ActionPieces:
		s.hit.count()
		s.down.detour = newDetour(s.client, func() {}, s.inPieces())
	case wire.ActionLoseResponse:
		s.down.action = action
	case wire.ActionDuplicate:
		s.mu.Lock()
		defer s.mu.Unlock()
		switch {
		case s.copied == nil:
			s.hit.refuse(tooLarge)
		case !s.sent:
			s.hit.refuse("a request that is answered before it ends, such as a stream, cannot be duplicated")
		default:
			s.down.action = action
		}
	}
}

// hold waits for the end of the hit's hold, and breaks the call if the fault says so.
func (s *stream) hold() {
	if errors.Is(s.hit.hold(s.ctx), errBroken) {
		_ = s.fail() // an error in writing also ends the reading
	}
}

// inPieces returns a function that sends the frames of the response, and its data in pieces.
func (s *stream) inPieces() func(frame) error {
	small := &pieces{hit: s.hit, ctx: s.ctx, write: func(piece []byte) error {
		if err := s.toClient(frame{kind: http2.FrameData, data: piece}); err != nil {
			return err
		}
		return s.client.flush()
	}}
	return func(f frame) error {
		if _, err := small.Write(f.data); err != nil || f.kind == http2.FrameData && !f.last {
			return err
		}
		f.data = nil
		return s.toClient(f)
	}
}

// repeat sends the request again in a new stream, whose response the client gets.
func (s *stream) repeat(ended bool) error {
	s.mu.Lock()
	frames, first := s.copied, s.serverID
	delete(s.byServer, first)
	s.serverID, s.sent = 0, false
	s.mu.Unlock()
	if !ended {
		if err := s.server.send(first, reset(http2.ErrCodeCancel)); err != nil {
			return err
		}
	}
	for _, f := range frames {
		s.owe(s.server, len(f.data))
		if err := s.toServer(f); err != nil {
			return err
		}
	}
	return s.server.flush()
}

// fail breaks the call as a proxy does that has lost its connection to the server. Other streams go on.
func (s *stream) fail() error {
	if s.grpc {
		return s.finish(grpcError("UNAVAILABLE", "connection lost: "+injected), reset(http2.ErrCodeNo))
	}
	return s.finish(reset(http2.ErrCodeInternal))
}

// finish sends the client the stream's last frames, and cancels the stream at the server.
func (s *stream) finish(frames ...frame) error {
	s.mu.Lock()
	wasOver, serverID := s.over, s.serverID
	s.forget()
	s.mu.Unlock()
	if wasOver {
		return nil
	}
	if serverID != 0 {
		if err := s.server.send(serverID, reset(http2.ErrCodeCancel)); err != nil {
			return err
		}
		if err := s.server.flush(); err != nil {
			return err
		}
	}
	if err := s.client.send(s.clientID, frames...); err != nil {
		return err
	}
	return s.client.flush()
}

// forget removes the stream. The caller holds the mutex.
func (s *stream) forget() {
	s.over = true
	delete(s.byClient, s.clientID)
	delete(s.byServer, s.serverID)
}

// passing notes that a frame is passed on, and reports whether the stream still takes it. The caller holds the mutex.
func (s *stream) passing(f frame, ended *bool) bool {
	if s.over {
		return false
	}
	*ended = *ended || f.last
	if f.kind == http2.FrameRSTStream || s.sent && s.answered {
		s.forget()
	}
	return true
}

func (s *stream) toServer(f frame) error {
	open := false
	err := s.server.write(func(*http2.Framer) error { // streams must begin in the order of their numbers
		s.mu.Lock()
		if s.serverID == 0 && !s.over && f.kind == http2.FrameHeaders {
			s.lastServer = (s.lastServer + 1) | 1
			s.serverID = s.lastServer
			s.byServer[s.serverID] = s
		}
		id := s.serverID
		open = s.passing(f, &s.sent) && id != 0
		s.mu.Unlock()
		if !open {
			return nil
		}
		return s.server.encode(id, f)
	})
	if !open {
		return s.client.refund(len(f.data), 0)
	}
	return err
}

func (s *stream) toClient(f frame) error {
	s.mu.Lock()
	open := s.passing(f, &s.answered)
	s.mu.Unlock()
	if !open {
		return s.server.refund(len(f.data), 0)
	}
	return s.client.send(s.clientID, f)
}
