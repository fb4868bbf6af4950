package protocol

import (
	"bufio"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"github.com/ddsctl/ddsctl/lib/network"
)

// stream is a connection with its buffers and deadline, for the protocols that are implemented here.
type stream struct {
	conn     net.Conn
	in       *bufio.Reader
	out      []byte // the request; reused
	timeout  time.Duration
	deadline time.Time // as set on conn
	opened   time.Time
	used     time.Time // time of the last request; zero before the first
	idled    bool      // the connection was idle for long before the current request
	early    bool      // data had arrived before the first request was sent
	from     *source
	quick    *exchange // writes together with the first read of the response; nil if conn does not support it
}

// source reads responses, and records whether any data has arrived.
type source struct {
	io.Reader
	heard bool
}

func (s *source) Read(p []byte) (int, error) {
	n, err := s.Reader.Read(p)
	s.heard = s.heard || n > 0
	return n, err
}

const (
	// inputBuffer is also the maximum length of a line from the server.
	inputBuffer = 16 << 10
	// idle is how long a connection must be unused before it is worth a system call to check whether the server has
	// closed it.
	idle = 50 * time.Millisecond
	// tolerance is how much later than its timeout a request may end.
	tolerance = 10 * time.Millisecond
)

func newStream(ctx context.Context, config Config) (*stream, error) {
	conn, err := config.dial(ctx)
	if err != nil {
		return nil, err
	}
	return streamOver(conn, config.Timeout), nil
}

func streamOver(conn net.Conn, timeout time.Duration) *stream {
	s := &stream{conn: conn, timeout: timeout, opened: time.Now(), quick: newExchange(conn), from: &source{Reader: conn}}
	if s.quick != nil {
		s.from.Reader = s.quick
	}
	s.in = bufio.NewReaderSize(s.from, inputBuffer)
	return s
}

// waiting reports whether an idle connection has been closed or has received data without a request. It does not block.
func (s *stream) waiting() (ended, unasked bool) { return network.Peek(s.conn) }

// send writes the contents of out. Setting a deadline costs a lock and a timer. So send sets it a little later than
// needed, and does not change it as long as it leaves a request its whole timeout.
func (s *stream) send(now time.Time) error {
	first, last := s.used.IsZero(), s.used
	if first {
		last = s.opened
	}
	if s.idled = now.Sub(last) > idle; s.idled {
		// Data that the server sends before the first request is not the end of a response. It is read and rejected
		// below.
		ended, unasked := s.waiting()
		if ended || unasked && !first {
			return ErrStale
		}
		_, secured := s.conn.(*tls.Conn)
		s.early = unasked && !secured // with TLS, the data can be a part of the handshake
	}
	s.used, s.from.heard = now, false
	if s.deadline.Sub(now) < s.timeout {
		s.deadline = now.Add(s.timeout + min(s.timeout/8, tolerance))
		if err := s.conn.SetDeadline(s.deadline); err != nil {
			return err
		}
	}
	// The first request uses the normal way, to notice a server that sends data before any request.
	if s.quick != nil && !first { // written when the response is awaited, which also returns errors
		s.quick.out = s.out
		return nil
	}
	_, err := s.conn.Write(s.out)
	return err
}

// told returns the error of a request. It is ErrUnanswered if an idle connection ended instead of returning a response
// and the request may be sent again: most probably the server closed the connection just before the request arrived.
func (s *stream) told(err error, again bool) error {
	if err == nil || !again || !s.idled || s.from.heard {
		return err
	}
	switch KindOf(err) {
	case KindEOF, KindReset:
		if !errors.Is(err, ErrStale) {
			return fmt.Errorf("%w: %w", ErrUnanswered, err)
		}
	}
	return err
}

// line reads a line without its end, \r\n or \n. It is valid until the next read.
func (s *stream) line() ([]byte, error) {
	line, err := s.in.ReadSlice('\n')
	if err != nil {
		if errors.Is(err, bufio.ErrBufferFull) {
			return nil, garbled("a line of the response is longer than %d bytes", inputBuffer)
		}
		return nil, err
	}
	line = line[:len(line)-1]
	if n := len(line); n > 0 && line[n-1] == '\r' {
		line = line[:n-1]
	}
	return line, nil
}

// skip discards n bytes of the response.
func (s *stream) skip(n int64) error {
	for n > 0 {
		step := min(n, 1<<30)
		if _, err := s.in.Discard(int(step)); err != nil {
			return err
		}
		n -= step
	}
	return nil
}

// settled returns an error if the server has sent data after the response, for protocols in which the server never
// starts a message.
func (s *stream) settled() error {
	if n := s.in.Buffered(); n > 0 {
		return garbled("the server sent %d bytes after the end of the response", n)
	}
	return nil
}

func (s *stream) Close() error         { return s.conn.Close() }
func (s *stream) RemoteAddr() net.Addr { return s.conn.RemoteAddr() }

// number parses a decimal number without a sign and with at most 18 digits.
func number(text []byte) (int64, bool) {
	if len(text) == 0 || len(text) > 18 {
		return 0, false
	}
	var n int64
	for _, c := range text {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = n*10 + int64(c-'0')
	}
	return n, true
}

// isEnd reports whether the peer closed the connection normally.
func isEnd(err error) bool { return errors.Is(err, io.EOF) }

// greet runs the requests that a new connection starts with, and cancels them when ctx ends.
func greet(ctx context.Context, conn net.Conn, do func(*Request) error) error {
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	err := do(&Request{Now: time.Now()})
	if !stop() && err == nil {
		err = ctx.Err()
	}
	return err
}
