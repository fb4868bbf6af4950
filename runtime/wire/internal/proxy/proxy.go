// Package proxy applies faults on requests to one TCP connection, given as its two ends. It knows nothing of the
// kernel: package takeover provides the ends. Each protocol has one file.
//
// Bytes that no Rule selects are passed on as they arrive, and do not wait for a parser (flow.go). What cannot be
// parsed is passed on unread. A response is replaced or left out only if it is certain whose it is (pairing.go).
package proxy

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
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
	// Protocol is the name of a protocol.Protocol that Speaks accepts. The client's first bytes look like a request.
	Protocol string
	// Joined is true if the two ends have exchanged data before.
	Joined bool
	// Earlier is what is known about that data.
	Earlier Earlier
	// Caller is the name of the client.
	Caller string
	// Rules returns the active rules for this connection, oldest first.
	Rules func() []*Rule
	// Dial opens another connection to the server.
	Dial func(context.Context) (Conn, error)
	// Mark is told about each hit. offset is the number of bytes that the client sent before the request.
	Mark func(offset uint32, action string)
	// UsualType returns the media type with which the server has answered an HTTP operation, or "". It may be nil.
	UsualType func(operation string) string

	latestType atomic.Value // the same for the latest success on this connection, as a string
	altered    atomic.Bool
	retire     atomic.Pointer[func()]
	busy       atomic.Pointer[func() bool]
	// serverDone is closed when nothing more is read from the server.
	serverDone chan struct{}
	// waiting has the requests without a response, if the protocol answers in order.
	waiting *calls
}

// Earlier is what the packets have shown about a connection before the proxy joined it.
type Earlier struct {
	Statements protocol.Statements
	// Boundary is true if the client's first bytes were seen to follow a response, or protocol.IdleTime of silence.
	Boundary bool
	// Waiting is the operation of a blocking request whose response is the first data, or "". Offset is its place.
	Waiting, Name string
	Offset        uint32
}

func (c *Connection) serverEnded() bool {
	select {
	case <-c.serverDone:
		return true
	default:
		return false
	}
}

// directions are the two halves of a protocol. Each returns io.EOF after it has passed on all that its end has sent.
type directions struct {
	requests, responses func() error
	wait                func() // for the protocol's own goroutines; may be nil
}

var protocols = map[string]func(context.Context, *Connection) directions{
	"http": newHTTP1, "http2": newHTTP2, "redis": newRedis, "postgresql": newPostgres, "mysql": newMySQL,
}

// Speaks reports whether a Connection can have this protocol.
func Speaks(name string) bool { return protocols[name] != nil }

var known = protocol.All()

// Compressed is what Recognize returns for the compressed protocol of MySQL, which the proxy does not speak.
const Compressed = "compressed mysql"

// Recognize returns the name of the protocol in which a client's packet begins a request, or "".
func Recognize(packet []byte) string {
	for _, p := range known {
		if p.Starts(packet) {
			return p.Name
		}
	}
	if protocol.IsCompressedMySQL(packet) {
		return Compressed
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
	errSwitched  = errors.New("the connection goes on without requests that can be read")
)

func isEOF(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) }

const (
	// lastWordsTimeout is how long the data of an end that accepts no more is still passed on.
	lastWordsTimeout = time.Second
	// lateEffectTimeout is how long a server may work on a held request before it learns that the caller has left. Many
	// servers cancel the request then, and it would never have its late effect.
	lateEffectTimeout = 3 * time.Second
	// unsizedTimeout is how long a response without a length is awaited if the caller is not to get it. The server may
	// do its work at the end. endlessTimeout is the same for a response that declares itself a stream.
	unsizedTimeout = 10 * time.Second
	endlessTimeout = time.Second
	// pollInterval is the pause between two looks at the other direction of a connection.
	pollInterval = 2 * time.Millisecond
)

// awaitFalse returns when a condition no longer holds, or ctx ends.
func awaitFalse(ctx context.Context, condition func() bool) error {
	for condition() {
		if err := stoppable.Sleep(ctx, pollInterval); err != nil {
			return err
		}
	}
	return nil
}

// isWriteError reports whether an error came from the receiver of the data, and not from its sender.
func isWriteError(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "write"
}

// Serve passes data on until both ends have closed, and then returns nil. After an error, the caller must reset both
// connections. Serve closes the server only if it has replaced it with another connection.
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
		if isWriteError(err) {
			time.AfterFunc(lastWordsTimeout, func() { abort(err) })
		} else {
			abort(err)
		}
	}
	c.serverDone = make(chan struct{})
	d := protocols[c.Protocol](ctx, c)
	var responses sync.WaitGroup
	responses.Go(func() {
		run(func() error {
			defer close(c.serverDone)
			return d.responses()
		}, c.Client)
	})
	run(d.requests, c.Server)
	responses.Wait()
	if d.wait != nil {
		d.wait()
	}
	if c.waiting != nil {
		c.waiting.abandon("the connection has ended before the response")
	}
	if err := failed.Load(); err != nil {
		return *err
	}
	return nil
}

// Altered reports whether an end has received other bytes than the other one has sent. The two can then no longer
// talk to each other directly.
func (c *Connection) Altered() bool { return c.altered.Load() }

// Busy reports whether a request waits for its response, other than a poll.
func (c *Connection) Busy() bool {
	busy := c.busy.Load()
	return busy != nil && (*busy)()
}

// Retire asks the client to use another connection for new requests, if its protocol can say so. It may block.
func (c *Connection) Retire() {
	if retire := c.retire.Swap(nil); retire != nil {
		(*retire)()
	}
}
