// Package protocol sends requests to targets. Each protocol is one file that implements the two small interfaces
// Protocol and Conn. To add a protocol, add its file and its line in Builtin.
//
//	table, err := protocol.Builtin()
//	spoken, err := table.New(protocol.Config{Target: target, Timeout: time.Second})
//	op, err := spoken.Compile(workload.Operation{Operation: workload.Read, Weight: 1})
//	conn, err := spoken.Open(ctx)
//	err = conn.Do(ctx, &protocol.Request{Op: op, Key: []byte("key:1"), Now: time.Now()}, &answer)
//
// HTTP/1.1, Redis, memcached and TCP are implemented here, so that they can load a server harder than a general client
// can: a request takes one write, one or two reads, and no allocation. Responses are not trusted: lengths, nesting and
// counts are limited, and every request ends with its timeout.
package protocol

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Protocol creates requests and connections for one target.
type Protocol interface {
	// Compile prepares an operation of a mix. Pass the result in Request.Op.
	Compile(op workload.Operation) (any, error)
	// Open opens a new connection. It resolves the target's name again each time.
	Open(ctx context.Context) (Conn, error)
}

// Conn is one connection. Only one goroutine may use it at a time, unless the protocol lets requests share a connection
// (HTTP/2, etcd).
type Conn interface {
	// Do sends one request and reads the whole response. It returns at most 10 ms after the timeout. If Broken
	// reports true for the error, the connection cannot be used again. ErrStale means that nothing was sent, and
	// ErrUnanswered that the request may be sent again. ctx should last as long as the run: the topology of a Redis
	// Cluster is followed until it ends.
	Do(ctx context.Context, request *Request, answer *Answer) error
	// Close closes the connection. It may be called while Do is running, which then fails.
	Close() error
}

// Addressed is a Conn that knows the address of its peer.
type Addressed interface{ RemoteAddr() net.Addr }

// Request is one request. The caller may reuse Key and Value after Do has returned.
type Request struct {
	Op     any // the result of Compile
	Key    []byte
	Number uint64 // number of the key
	Value  []byte
	Now    time.Time // the current time, which the caller already knows
	// Named are the values of the placeholders in Config.Names.
	Named [][]byte
	// Address replaces the named placeholder at the start of an HTTP path. It is a result of Response.Resolve.
	Address string
	// Keep asks for Answer.Response.
	Keep bool
}

// Found is whether a read found its key.
type Found uint8

// The results of a read.
const (
	FoundUnknown Found = iota // not a read, or unknown
	FoundHit
	FoundMiss
)

// Answer is what Do reports about a response. The caller clears it before each request.
type Answer struct {
	Found Found
	By    string // the server that answered, if the response names it
	// Status is the HTTP status, or 0 if there was no HTTP response.
	Status int
	// Response is the HTTP response if the request asks for it, or if its status or its body is not the expected one. It
	// is valid until the next request on the connection.
	Response *Response
}

// ErrStale means that the server had closed the idle connection, and that nothing was sent.
var ErrStale = errors.New("connection was closed while idle")

// ErrUnanswered means that a connection ended after it had been idle and before any of the response arrived. The
// request may be sent again over another connection, because it changes nothing or is idempotent. The error wraps the
// network's error.
var ErrUnanswered = errors.New("connection was closed while idle, or before the response")

// ErrLeaving means that the server closes the connection after the requests that are in progress on it. It accepts no new
// ones.
var ErrLeaving = errors.New("the server is closing the connection")

// Config describes the target to a protocol.
type Config struct {
	Target     workload.Target
	Timeout    time.Duration
	TLS        *tls.Config // set for targets with TLS, with ServerName
	Streams    int         // requests that share a connection
	Redirects  int         // how many redirects of an HTTP request are followed
	AnsweredBy string      // name of an HTTP response header, or ""
	// Names are the placeholders that operations can use besides key, number and value.
	Names []string
	// Dial opens connections. Default: the standard library's dialer, which resolves names at each call.
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
}

// dial opens a connection to the target, with TLS if the target uses it.
func (c Config) dial(ctx context.Context) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, c.Timeout)
	defer cancel()
	dial := c.Dial
	if dial == nil {
		dial = systemDialer.dial
	}
	conn, err := dial(ctx, "tcp", c.Target.Address())
	if err != nil {
		return nil, err
	}
	if !c.Target.TLS {
		return conn, nil
	}
	secured := tls.Client(conn, c.TLS)
	if err := secured.HandshakeContext(ctx); err != nil {
		_ = conn.Close()
		return nil, &handshakeError{err}
	}
	return secured, nil
}

// handshakeError marks an error after connecting and before the connection is ready.
type handshakeError struct{ err error }

func (e *handshakeError) Error() string { return "tls: " + strings.TrimPrefix(e.err.Error(), "tls: ") }
func (e *handshakeError) Unwrap() error { return e.err }

// New creates the Protocol for a target.
type New func(Config) (Protocol, error)

// Table maps names to protocols.
type Table struct{ known map[workload.Protocol]New }

// Register adds a protocol. It returns an error if the name is already registered.
func (t *Table) Register(name workload.Protocol, make New) error {
	if _, taken := t.known[name]; taken {
		return fmt.Errorf("protocol %s is registered twice", name)
	}
	if t.known == nil {
		t.known = map[workload.Protocol]New{}
	}
	t.known[name] = make
	return nil
}

// New returns the Protocol for the target.
func (t *Table) New(config Config) (Protocol, error) {
	make, ok := t.known[config.Target.Protocol]
	if !ok {
		return nil, fmt.Errorf("no protocol %q", config.Target.Protocol)
	}
	return make(config)
}

// Builtin returns a Table with every protocol of this package.
func Builtin() (*Table, error) {
	table := &Table{}
	for _, entry := range []struct {
		name workload.Protocol
		make New
	}{
		{workload.HTTP, newHTTP1},
		{workload.HTTP2, newHTTP2},
		{workload.Redis, newRedis},
		{workload.Memcached, newMemcached},
		{workload.MySQL, newMySQL},
		{workload.Postgres, newPostgres},
		{workload.Etcd, newEtcd},
		{workload.Kafka, newKafka},
		{workload.TCP, newTCP},
	} {
		if err := table.Register(entry.name, entry.make); err != nil {
			return nil, err
		}
	}
	return table, nil
}

func unknownOperation(protocol workload.Protocol, op workload.Operation) error {
	return fmt.Errorf("unknown operation %q for %s", op.Operation, protocol)
}
