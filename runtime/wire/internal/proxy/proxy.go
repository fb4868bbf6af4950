// Package proxy applies faults on requests to one TCP connection, given as its two ends. It knows nothing of the
// kernel: package takeover provides the ends. Each protocol has one file.
//
// Bytes that no Rule selects are passed on as they arrive, so memory does not depend on the size of a body. What cannot
// be parsed is passed on unread.
package proxy

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// Conn is one end of a connection. *net.TCPConn implements it.
type Conn interface {
	net.Conn
	CloseWrite() error
}

// Connection is a connection between a caller and a server.
type Connection struct {
	Client, Server Conn
	// Protocol is the name of a protocol.Protocol that Speaks accepts. The client's first byte begins a request.
	Protocol string
	// Joined is true if the two ends have exchanged data before.
	Joined bool
	// Caller is the name of the client.
	Caller string
	// Rules returns the active rules for this connection, oldest first.
	Rules func() []*Rule
	// Dial opens another connection to the server.
	Dial func(context.Context) (net.Conn, error)
	// Mark is told about each hit. offset is the number of bytes that the client sent before the request.
	Mark func(offset uint32, action string)

	altered atomic.Bool
	retire  atomic.Pointer[func()]
}

// directions are the two halves of a protocol. Each returns io.EOF after it has passed on all that its end has sent.
type directions struct {
	requests, responses func() error
	wait                func() // for the protocol's own goroutines; may be nil
}

var protocols = map[string]func(context.Context, *Connection) directions{
	"http": newHTTP1, "http2": newHTTP2, "redis": newRedis, "postgresql": newPostgres,
}

// Speaks reports whether a Connection can have this protocol.
func Speaks(name string) bool { return protocols[name] != nil }

var known = protocol.All()

// Recognize returns the name of the protocol in which a client's packet begins a request, or "".
func Recognize(packet []byte) string {
	for _, p := range known {
		if p.Starts(packet) {
			return p.Name
		}
	}
	return ""
}

// Greeting returns the name of the protocol whose greeting a server's first packet is, or "".
func Greeting(packet []byte) string {
	for _, p := range known {
		if p.Greets != nil && p.Greets(packet) {
			return p.Name
		}
	}
	return ""
}

var (
	errBroken    = errors.New("a fault has broken the connection")
	errMalformed = errors.New("the bytes do not follow the protocol")
)

func isEOF(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) }

// injected is the message of an error without a body.
const injected = "injected by ddsctl"

// lastWordsTimeout is how long the data of an end that accepts no more is still passed on.
const lastWordsTimeout = time.Second

// Serve passes data on until both ends have closed, and then returns nil. After an error, the caller must reset both
// connections. Serve closes neither.
func (c *Connection) Serve(ctx context.Context) error {
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	stop := context.AfterFunc(ctx, func() {
		_ = c.Client.SetDeadline(time.Now())
		_ = c.Server.SetDeadline(time.Now())
	})
	defer stop()
	var failed atomic.Pointer[error]
	run := func(pump func() error, to Conn) {
		err := pump()
		if isEOF(err) {
			_ = to.CloseWrite() // if that end is gone, the other direction notices
			return
		}
		failed.CompareAndSwap(nil, &err)
		if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "write" {
			time.AfterFunc(lastWordsTimeout, func() { abort(err) })
		} else {
			abort(err)
		}
	}
	d := protocols[c.Protocol](ctx, c)
	var responses sync.WaitGroup
	responses.Go(func() { run(d.responses, c.Client) })
	run(d.requests, c.Server)
	responses.Wait()
	if d.wait != nil {
		d.wait()
	}
	if err := failed.Load(); err != nil {
		return *err
	}
	return nil
}

// Altered reports whether an end has received other bytes than the other one has sent. The two can then no longer
// talk to each other directly.
func (c *Connection) Altered() bool { return c.altered.Load() }

// Retire asks the client to use another connection for new requests, if its protocol can say so. It may block.
func (c *Connection) Retire() {
	if retire := c.retire.Swap(nil); retire != nil {
		(*retire)()
	}
}
