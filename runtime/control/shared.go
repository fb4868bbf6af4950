package control

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"sync"
	"time"
)

// This file lets several clients use one stream: the helper's own standard input and output. The engine merges what the
// clients write, sends the helper's output to all of them, and does not tell the helper when one of them has gone.
//
// Each message therefore travels in a frame, a line of the form "SESSION CHECKSUM MESSAGE". A client chooses its
// session at random, and ignores all others. A frame without a message ends the session.

const (
	// idleTimeout is how long a client stays connected after its last message.
	idleTimeout = time.Minute
	// sessionTimeout is how long the helper keeps a session after its last message.
	sessionTimeout = 2 * idleTimeout
	// maxLine has room for the parts of two frames that were written at the same time.
	maxLine = 3 * MaxMessage
	// sessionLength is the length of a session's name.
	sessionLength = 16
)

// errDamaged means that a frame was cut off, or mixed with that of another client.
var errDamaged = errors.New("a message was damaged")

// writeFrame sends a message, which is a line or empty. The first newline ends what a killed client has left.
func writeFrame(out io.Writer, session string, message []byte) error {
	message = bytes.TrimSuffix(message, []byte("\n"))
	_, err := fmt.Fprintf(out, "\n%s %s %s\n", session, checksum(message), message)
	return err
}

// parseFrame returns a line's session and its message, with the newline. The session is "" if the line is no frame.
func parseFrame(line []byte) (session string, message []byte, err error) {
	name, rest, found := bytes.Cut(line, []byte(" "))
	if !found || len(name) != sessionLength {
		return "", nil, errDamaged
	}

	sum, message, _ := bytes.Cut(rest, []byte(" "))
	switch {
	case string(sum) != checksum(message):
		return string(name), nil, errDamaged
	case len(message) == 0:
		return string(name), nil, io.EOF
	}
	return string(name), append(bytes.Clone(message), '\n'), nil
}

func checksum(message []byte) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE(message)) }

func scanLines(in io.Reader) *bufio.Scanner {
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, maxLine)
	return lines
}

// DialShared is like Dial, for a stream that ServeShared serves. The client closes when it has sent nothing for a
// minute, so it suits a few quick calls and no streams.
func DialShared(ctx context.Context, stream io.ReadWriteCloser) *Client {
	s := &clientSession{name: rand.Text()[:sessionLength], stream: stream, lines: scanLines(stream)}
	s.idle = time.AfterFunc(idleTimeout, func() { _ = stream.Close() })
	return Dial(ctx, s)
}

// clientSession is a client's own part of a shared stream.
type clientSession struct {
	name   string
	stream io.ReadWriteCloser
	lines  *bufio.Scanner
	unread []byte
	idle   *time.Timer
}

func (s *clientSession) Read(p []byte) (int, error) {
	for len(s.unread) == 0 {
		if !s.lines.Scan() {
			if err := s.lines.Err(); err != nil {
				return 0, err
			}
			return 0, io.EOF
		}

		session, message, err := parseFrame(s.lines.Bytes())
		if session != s.name {
			continue
		}
		if err != nil {
			return 0, err
		}
		s.unread = message
	}

	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

// Write sends one whole message.
func (s *clientSession) Write(message []byte) (int, error) {
	s.idle.Reset(idleTimeout)
	return len(message), writeFrame(s.stream, s.name, message)
}

func (s *clientSession) Close() error {
	s.idle.Stop()
	return s.stream.Close()
}

// ServeShared serves the clients of DialShared until the stream ends or ctx is done. It closes the stream.
func ServeShared(ctx context.Context, stream io.ReadWriteCloser, handlers Handlers) error {
	ctx, cancel := context.WithCancel(ctx)
	context.AfterFunc(ctx, func() { _ = stream.Close() })
	server := &sharedServer{out: stream, handlers: handlers}
	defer server.running.Wait()
	defer cancel() // before the wait

	lines := scanLines(stream)
	for lines.Scan() {
		name, message, err := parseFrame(lines.Bytes())
		if name == "" {
			continue
		}

		session := server.session(ctx, name)
		if err != nil {
			_ = session.input.CloseWithError(err)
			continue
		}
		session.idle.Reset(sessionTimeout)
		_, _ = session.input.Write(message) // if the session has just ended, its client learns that
	}

	if ctx.Err() != nil {
		return nil
	}
	return lines.Err()
}

type sharedServer struct {
	handlers Handlers
	sessions sync.Map // of *serverSession, by name
	running  sync.WaitGroup

	writing sync.Mutex
	out     io.Writer
}

// session returns the session with a name. It starts one if necessary.
func (s *sharedServer) session(ctx context.Context, name string) *serverSession {
	if known, ok := s.sessions.Load(name); ok {
		return known.(*serverSession)
	}

	reader, writer := io.Pipe()
	session := &serverSession{ReadCloser: reader, input: writer, name: name, server: s}
	session.idle = time.AfterFunc(sessionTimeout, func() { _ = writer.Close() })
	s.sessions.Store(name, session)

	s.running.Go(func() {
		_ = ServeStream(ctx, session, s.handlers)
		_ = session.Close()
		session.idle.Stop()
		_, _ = session.Write(nil)
		s.sessions.Delete(name)
	})
	return session
}

// serverSession is the helper's side of a session.
type serverSession struct {
	io.ReadCloser
	input  *io.PipeWriter
	idle   *time.Timer
	name   string
	server *sharedServer
}

// Write sends one whole message.
func (s *serverSession) Write(message []byte) (int, error) {
	s.server.writing.Lock()
	defer s.server.writing.Unlock()
	return len(message), writeFrame(s.server.out, s.name, message)
}
