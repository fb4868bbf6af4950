// Package protocol finds requests and responses in the bytes of a TCP connection. Each protocol has one file.
//
// The bytes come from programs that ddsctl does not control. A Parser usually keeps a few kilobytes, and at most half a
// megabyte, whatever lengths the bytes claim. It reports no body, header, query string or value, except to a
// TargetObserver. Only HTTP/2 keeps headers in memory: those in the connection's compression table.
package protocol

import "time"

// IdleTime is the silence after which the sender of a connection is taken to be between two messages.
const IdleTime = 500 * time.Millisecond

// Protocol is a protocol that can be read.
type Protocol struct {
	Name string // as in telemetry.Requests
	// Starts reports whether a packet from a client begins with a request, or with the opening of a connection. It is
	// also asked about connections that were opened long before.
	Starts func(packet []byte) bool
	// Ambiguous reports whether a packet that Starts has accepted could also belong to another protocol. Its requests
	// then count only once a response has been found. It may be nil.
	Ambiguous func(packet []byte) bool
	// Shared reports whether another protocol has both this request and its response. The packet is then only read on
	// a link that is known to have this protocol. It may be nil.
	Shared func(packet []byte) bool
	// Greets reports whether the first packet from a server is this protocol's greeting. It is nil if clients speak first.
	Greets func(packet []byte) bool
	// New returns a Parser whose first bytes are a packet that Starts or Greets has accepted. It ignores responses to
	// requests that it has not seen.
	New func(Observer) Parser
}

// Parser reads both directions of one connection, in pieces of any size, in the order in which the client sent and
// received them. It does not keep data. After an error it is not used again, and reading resumes with a new Parser at
// the next packet that Starts accepts.
type Parser interface {
	Client(data []byte) error
	Server(data []byte) error
}

// Observer is told what a Parser finds, and knows the time. It makes all texts short and printable.
type Observer interface {
	// Request reports a request as soon as its operation is known. No other open request of the connection has this id.
	Request(id uint64, r Request)
	// Begun reports that a part of the response has arrived, and how the request ends if the client leaves before the
	// rest. It is not called for every request, and may be called again.
	Begun(id uint64, r Response, rest Rest)
	// Response reports that the request has ended: its response is complete, or it needs none. A stream that has no
	// foreseeable end, such as a WebSocket, ends when it is accepted.
	Response(id uint64, r Response)
	// Messages reports what a broker's client published or received.
	Messages(m Messages)
}

// TargetObserver is an Observer that may also want the targets of HTTP/1 requests, with the values in them, and the
// keys of Redis commands.
type TargetObserver interface {
	WantsTargets() bool
}

// StrayObserver is an Observer that also wants to know about responses for which no request is open.
type StrayObserver interface {
	Stray()
}

func reportStray(o Observer) {
	if s, ok := o.(StrayObserver); ok {
		s.Stray()
	}
}

func wantsTargets(o Observer) bool {
	t, ok := o.(TargetObserver)
	return ok && t.WantsTargets()
}

// Request is the beginning of an exchange.
type Request struct {
	Operation string
	Name      string // as in telemetry.Exchange; in Redis, only if a TargetObserver wants the key
	Protocol  string // if it differs from the Protocol's name: grpc
	Trace     string // the trace's ID in hexadecimal digits, or ""
	Target    string // the path and the query, or the first key; only if a TargetObserver wants it
	Blocking  bool   // it asks the server to wait, or gets no response, so it has no meaningful latency
	// Limit is how long a Blocking request asks the server to wait at most. It is 0 if there is no known limit.
	Limit time.Duration
	// Auxiliary is true for a step that servers do not count as a request, such as preparing a statement. It is seen
	// while it waits, but counts only if it fails or gets no response.
	Auxiliary bool
	// Own is true for a request of ddsctl that a proxy has passed on. It does not count at all.
	Own bool
	// Key and Idempotent are as in telemetry.WriteEffect.
	Key        string
	Idempotent bool
	// Later are the further statements of an SQL query that has several.
	Later []Request
}

// Response is the end of an exchange.
type Response struct {
	Status   string // telemetry.StatusUnanswered if the client has cancelled the request
	Failed   bool
	Blocking bool   // like Request.Blocking, if only the response shows it
	NoRows   bool   // an SQL statement has affected no row
	Type     string // of an HTTP body, as MediaType returns it
}

// Rest is what is missing of a response that has begun.
type Rest uint8

// The kinds of Rest.
const (
	RestSized      Rest = iota + 1 // a body of a known length
	RestOpen                       // a body that marks its own end
	RestUntilClose                 // a body that ends with the connection
	RestTrailers                   // only the status, unless the response turns out to be a stream
	RestStream                     // further messages, at any time
)

// Messages describes one partition of a topic. Offsets are nil unless they were seen.
type Messages struct {
	Topic     string
	Partition int32
	Publishes bool // otherwise the client subscribes
	Count     int
	End       *int64 // the offset after the partition's last message
	Fetched   *int64 // the offset from which the subscriber reads next
	Committed *int64 // the offset that the subscriber has committed
}

// All returns the protocols in the order in which they are tried.
func All() []Protocol {
	return []Protocol{
		http1Protocol,
		postgresProtocol,
		mysqlProtocol,
		kafkaProtocol,
		http2Protocol,
		redisProtocol,
		memcachedProtocol,
		memcachedBinaryProtocol,
	}
}
