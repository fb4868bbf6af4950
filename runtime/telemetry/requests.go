package telemetry

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// The values of Requests.Protocol for connections whose content cannot be read. Such a link has Requests only while
// TCP proves a failure, or after it has shown that its server answers what its client sends. A request is then whatever
// the caller sends before a reply, and its latency is the time until the first reply.
const (
	ProtocolTLS     = reqkind.TLS
	ProtocolUnknown = reqkind.UnknownProtocol
)

// Requests describes the requests on a link, as the caller sees them. The wire reads them from the packets. Rates are
// per second, and latencies in seconds.
type Requests struct {
	// Protocol is http, http2, grpc, redis, memcached, postgresql, mysql, kafka, ProtocolTLS or ProtocolUnknown.
	Protocol string `json:"protocol"`
	// Period is the time that the rates, shares and percentiles cover. It is long while nothing changes, so that they
	// hold still, and starts over at a change.
	Period time.Duration `json:"period_ns"`
	// Rate counts the requests that were sent, answered or not.
	Rate float64 `json:"rate"`
	// ErrorRate is the share of the ended requests that failed or were not answered, 0 to 1. It is nil if none ended,
	// or if the responses cannot be read and none failed. Health checks count only on a link without other work.
	ErrorRate *float64 `json:"error_rate,omitempty"`
	// Latency leaves out requests that ask the server to wait, such as Kafka's Fetch.
	Latency Latency `json:"latency"`
	// Unanswered is the rate of requests whose connection ended first, or could not be opened.
	Unanswered float64 `json:"unanswered"`
	// Waiting is the number of requests that have no response yet, and LongestWait the age of the oldest one. A
	// request that asks the server to wait ages only from its own limit on.
	Waiting     int     `json:"waiting"`
	LongestWait float64 `json:"longest_wait,omitempty"`
	// Connections is the number of open connections that carried a packet while the link was read. Opened and Resets
	// are rates of connections.
	Connections int     `json:"connections"`
	Opened      float64 `json:"opened"`
	Resets      float64 `json:"resets"`
	// Sampled is the share of the connections that is read under heavy load. The figures are then estimates for all
	// connections. 0 means that all are read.
	Sampled    float64            `json:"sampled,omitempty"`
	Operations []Operation        `json:"operations,omitempty"` // the most frequent ones, in descending order
	Statuses   map[string]float64 `json:"statuses,omitempty"`   // rates by Exchange.Status
	Topics     []Topic            `json:"topics,omitempty"`     // of a broker, sorted by Name
	// Total counts the requests that were sent since the link has been read.
	Total uint64 `json:"total"`
	// Latest contains what happened since the previous Snapshot, so that it can be added up over any period.
	Latest Counts `json:"latest"`
	// Due groups these requests by the time at which they were sent. Older recordings do not have it.
	Due *due.Report `json:"due,omitempty"`
}

// Counts are the numbers of requests in a period.
type Counts struct {
	Period     time.Duration `json:"period_ns"`
	Sent       uint64        `json:"sent,omitempty"`
	Ended      uint64        `json:"ended,omitempty"`  // answered or not; without health checks, like ErrorRate
	Failed     uint64        `json:"failed,omitempty"` // including Unanswered
	Unanswered uint64        `json:"unanswered,omitempty"`
	Histogram  []Bucket      `json:"histogram,omitempty"` // of the latencies, without empty buckets
}

// Operation is one kind of request on a link.
type Operation struct {
	Name      string  `json:"name"` // GET /pages/{id}, SET, SELECT, ...
	Rate      float64 `json:"rate"`
	ErrorRate float64 `json:"error_rate"`
	// Typical is the geometric mean of its latencies, which a few outliers hardly change. It is 0 if the operation asks
	// the server to wait, and in older recordings.
	Typical float64 `json:"typical,omitempty"`
}

// Topic is the flow of messages between a node and one topic of a broker, in messages per second.
type Topic struct {
	Name string `json:"name"`
	// Published is nil unless the node publishes to the topic, and Received unless it subscribes to it.
	Published *float64 `json:"published,omitempty"`
	Received  *float64 `json:"received,omitempty"`
	// Lag is the number of messages in the subscriber's partitions that it has not processed yet, or nil if unknown.
	Lag *int64 `json:"lag,omitempty"`
}

// The values of Exchange.Status for a request without a response.
const (
	StatusUnanswered = "unanswered" // the connection ended first, or no response came within a time limit
	StatusRefused    = "refused"    // the server has refused the connection; the operation is "connect"
)

// Exchange is one request with its response. It contains no bodies, headers or query strings, and no values except
// for the words in a path. Its texts contain only printable characters.
type Exchange struct {
	Time      time.Time     `json:"time"` // when the request was sent
	Duration  time.Duration `json:"duration_ns"`
	From      string        `json:"from"`
	To        string        `json:"to"`
	Port      uint16        `json:"port"`
	Protocol  string        `json:"protocol"` // like Requests.Protocol
	Operation string        `json:"operation"`
	Status    string        `json:"status"` // in the protocol's terms: 503, ok, miss, WRONGTYPE, 23505, UNAVAILABLE, ...
	Failed    bool          `json:"failed"`
	// Begun is the status of a response that never ended. The request then counts as unanswered.
	Begun string `json:"begun,omitempty"`
	// Blocking is true for a request that asks the server to wait, so its Duration does not measure the server.
	Blocking bool `json:"blocking,omitempty"`
	// Trace is the ID of the trace that the request names, in hexadecimal digits. Nothing else relates two requests.
	Trace string `json:"trace,omitempty"`
	// Fault is the action of the fault on requests that hit this one, such as lose-response.
	Fault string `json:"fault,omitempty"`
	// Target is the path and the query of an HTTP request as they were sent, or the first key of a Redis command, if
	// the Tap asks for Targets.
	Target string `json:"target,omitempty"`
	// Name is the Operation with the table of an SQL statement or the shape of a Redis key, such as "SELECT orders" or
	// "GET user:<id>", if the Tap asks for Names. It is "" if there is nothing to add. A fault can select by it.
	Name string `json:"name,omitempty"`
	// Write is set if the Tap asks for Names.
	Write WriteEffect `json:"write,omitzero"`
}

// WriteEffect is what a request and its response show about their effect on data.
type WriteEffect struct {
	// Key is a hash of the request's header Idempotency-Key, or "".
	Key string `json:"key,omitempty"`
	// Idempotent is true for an UPDATE or an upsert that computes no column from its old value.
	Idempotent bool `json:"idempotent,omitempty"`
	// NoRows is true if an SQL statement has affected no row.
	NoRows bool `json:"no_rows,omitempty"`
}

// Tap selects the Exchanges that Snapshots contain. All conditions must be true.
type Tap struct {
	// From and To are the nodes at the ends of a link, and Nodes those at either end. An empty list allows all.
	From  []string `json:"from,omitempty"`
	To    []string `json:"to,omitempty"`
	Nodes []string `json:"nodes,omitempty"`
	// Failed selects failed requests, and Slower those that took at least this long and are not Blocking.
	Failed bool          `json:"failed,omitempty"`
	Slower time.Duration `json:"slower_ns,omitempty"`
	// Limit is the maximum number of Exchanges per second. Beyond it, each interval keeps its first requests, and a
	// few of each link and of the failed ones.
	Limit int `json:"limit"`
	// Targets adds the Target to each Exchange. Unlike anything else that the wire reports, it can contain values.
	Targets bool `json:"targets,omitempty"`
	// Names adds the Name to each Exchange.
	Names bool `json:"names,omitempty"`
}

// Selects reports whether an exchange meets the conditions.
func (t Tap) Selects(e Exchange) bool {
	among := func(names []string, name string) bool { return len(names) == 0 || slices.Contains(names, name) }
	return among(t.From, e.From) && among(t.To, e.To) && (among(t.Nodes, e.From) || among(t.Nodes, e.To)) &&
		(e.Failed || !t.Failed) && (t.Slower == 0 || e.Duration >= t.Slower && !e.Blocking)
}

// Route is what a project declares about some of its requests.
type Route struct {
	// To are the services that receive them. An empty list means all.
	To []string `json:"to,omitempty"`
	// Operation is a pattern for Exchange.Operation: * stands for any text, and {id} for one segment of a path. A path
	// alone stands for all methods.
	Operation string `json:"operation"`
	// Waits means that they are Blocking, and Limit for how long at most. 0 means no limit.
	Waits bool          `json:"waits,omitempty"`
	Limit time.Duration `json:"limit_ns,omitempty"`
	// Expected are values of Exchange.Status that are no failures.
	Expected []string `json:"expected,omitempty"`
}

// Reaches reports whether a node is one of the services in To, or a replica of one.
func (r Route) Reaches(node string) bool {
	service, numbered := strings.CutSuffix(strings.TrimRight(node, "0123456789"), "-")
	return len(r.To) == 0 || slices.Contains(r.To, node) || numbered && slices.Contains(r.To, service)
}

// SourceRequests is the name of the Sources of Requests and Exchanges.
const SourceRequests = "requests"

// RequestsMissing explains why Exchanges lacks requests: they cannot be read, or only a sample is. It returns "" if there is
// no such reason. ExchangesOmitted counts those that were read, but are beyond the Tap's Limit.
func (s Snapshot) RequestsMissing() string {
	for _, source := range s.Sources {
		if source.Name != SourceRequests || source.Text == "" {
			continue
		}
		what := "requests"
		if source.Node != "" {
			what += " inside " + source.Node
		}
		if source.State == SourceAbsent {
			return what + " cannot be read: " + source.Text
		}
		return what + " are sampled: " + source.Text
	}
	return ""
}

// Steady contains a workload's figures over a period that is long enough for them to mean something. The period starts
// over at a change. The fields mean the same as those of Traffic.
type Steady struct {
	Period    time.Duration      `json:"period_ns"`
	Completed uint64             `json:"completed"`
	Asked     float64            `json:"asked"`
	Achieved  float64            `json:"achieved"`
	Succeeded float64            `json:"succeeded"`
	Dropped   float64            `json:"dropped"`
	Queued    float64            `json:"queued,omitempty"`
	Latency   Latency            `json:"latency"`
	Errors    map[string]float64 `json:"errors,omitempty"`
	Targets   []TargetTraffic    `json:"targets,omitempty"`
	Stats     map[string]float64 `json:"stats,omitempty"`
}

// Steadied returns the traffic with the figures of Steady in place of those of the last report. It is what people
// should be shown. Without Steady, as in older recordings, it returns t.
func (t Traffic) Steadied() Traffic {
	if s := t.Steady; s != nil {
		t.Completed, t.Asked, t.Achieved, t.Succeeded, t.Dropped = s.Completed, s.Asked, s.Achieved, s.Succeeded, s.Dropped
		t.Queued, t.Latency, t.Errors, t.Targets, t.Stats = s.Queued, s.Latency, s.Errors, s.Targets, s.Stats
	}
	return t
}
