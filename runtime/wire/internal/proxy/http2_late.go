package proxy

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"golang.org/x/net/http2"
)

// This file delivers a held request of HTTP/2 whose caller has given up, or whose connection is closing.

// holdRequest waits for the end of the hold. If the connection is of no use by then, it delivers the request on another
// one.
func (s *stream) holdRequest() {
	s.hold()
	s.mu.Lock()
	frames, dropped := s.copied, s.over
	needsNewConnection := (s.closing || s.deaf || s.ctx.Err() != nil) && !dropped
	s.holding, s.released = needsNewConnection, time.Now()
	s.mu.Unlock()
	if !needsNewConnection {
		return
	}
	response, delivered := s.deliverOnNewConnection(frames)
	if !delivered {
		s.hit.undelivered(serverClosed)
	}
	if response == nil {
		_ = s.fail() // an error in writing also ends the reading
		return
	}
	for _, f := range response {
		s.owe(s.client, len(f.data))
	}
	_ = s.finish(response...) // as above
}

// toServerLate passes on a frame of a request that was held. The caller's reset waits for the server's work.
func (s *stream) toServerLate(f frame) error {
	if f.kind == http2.FrameRSTStream {
		err := awaitFalse(s.ctx, func() bool {
			s.mu.Lock()
			defer s.mu.Unlock()
			return s.isLate()
		})
		if err != nil {
			return err
		}
	}
	return s.toServer(f)
}

// isLate reports whether the request is held, or the server is working on it after a hold. The caller holds the mutex.
func (s *stream) isLate() bool {
	working := !s.answered && !s.serverGone && time.Since(s.released) < lateEffectTimeout
	return !s.over && (s.holding || working)
}

func (p *h2) hasLateRequest() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.byClient {
		if s.isLate() {
			return true
		}
	}
	return false
}

// apartTimeout limits a call on a connection of its own.
const apartTimeout = 30 * time.Second

// deliverOnNewConnection sends a whole request on a connection of its own. The response is nil if it is too large or
// too slow.
func (s *stream) deliverOnNewConnection(request []frame) (response []frame, delivered bool) {
	if !slices.ContainsFunc(request, func(f frame) bool { return f.last }) {
		return nil, false
	}
	ctx, cancel := context.WithTimeout(s.ctx, apartTimeout)
	defer cancel()
	conn, err := s.dial(ctx)
	if err != nil {
		return nil, false
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now()) })()
	server := newEnd(conn)
	server.other = server // it sends what it has written before it waits
	if err := server.openWith(request); err != nil {
		return nil, false
	}
	response, err = server.readResponse()
	return response, !errors.Is(err, errRefused)
}

// openWith begins a connection to a server, and sends its only request.
func (e *end) openWith(request []frame) error {
	if _, err := io.WriteString(e.out, http2.ClientPreface); err != nil {
		return err
	}
	noPush := http2.Setting{ID: http2.SettingEnablePush}
	if err := e.writer.WriteSettings(noPush); err != nil {
		return err
	}
	if err := e.send(1, request...); err != nil {
		return err
	}
	return e.flush()
}

var errRefused = errors.New("the server has refused the stream")

// readResponse returns the frames of the only response on a connection.
func (e *end) readResponse() (response []frame, _ error) {
	for size := 0; size <= maxCopied; {
		read, err := e.reader.ReadFrame()
		if err != nil {
			return nil, err
		}
		f := frame{kind: read.Header().Type}
		switch read := read.(type) {
		case *http2.SettingsFrame:
			if !read.IsAck() {
				err = e.writer.WriteSettingsAck()
			}
		case *http2.GoAwayFrame:
			if read.LastStreamID == 0 {
				err = errRefused
			}
		case *http2.RSTStreamFrame:
			err = errBroken
			if read.ErrCode == http2.ErrCodeRefusedStream {
				err = errRefused
			}
		case *http2.MetaHeadersFrame:
			f.fields, f.last = read.Fields, read.StreamEnded()
		case *http2.DataFrame:
			f.data, f.last = slices.Clone(read.Data()), read.StreamEnded()
		}
		if err != nil {
			return nil, err
		}
		if f.isMessage() {
			response, size = append(response, f), size+frameHeaderSize+len(f.data)
		}
		if f.last {
			return response, nil
		}
	}
	return nil, errBroken
}
