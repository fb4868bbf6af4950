// Package linkreport defines what a wire reports about the requests that it reads on a lab's links. The wire reads
// packets only while a stream of Method is open.
package linkreport

import (
	"math"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Method streams a Report at every interval. Its argument is an Ask. It fails with the reason if packets cannot be read.
const Method = "wire.requests"

// Ask is the argument of Method.
type Ask struct {
	Interval time.Duration     `json:"interval_ns"`
	Tap      *telemetry.Tap    `json:"tap,omitempty"` // nil means no Exchanges
	Routes   []telemetry.Route `json:"routes,omitempty"`
}

// Report contains what happened since the previous Report of the stream.
type Report struct {
	Time   time.Time     `json:"time"`
	Period time.Duration `json:"period_ns"`
	// Links are those with packets in the period, or with open connections or waiting requests.
	Links     []Link               `json:"links"`
	Exchanges []telemetry.Exchange `json:"exchanges,omitempty"` // in the order of their ends
	Omitted   uint64               `json:"omitted,omitempty"`   // selected Exchanges beyond the Tap's Limit
	// Ahead is how far the receiver's clock is ahead of the wire's.
	Ahead time.Duration `json:"-"`
}

// Link contains the counts of one link. The fields mean the same as those of telemetry.Requests. If Sampled is not 0,
// all counts are already scaled up to all connections.
type Link struct {
	Link        wire.Link            `json:"link"`
	Protocol    string               `json:"protocol"`
	Counts      telemetry.Counts     `json:"counts"`            // the limits of the buckets come from BucketLimit
	Seconds     float64              `json:"seconds,omitempty"` // the sum of the latencies in the histogram
	Waiting     int                  `json:"waiting,omitempty"`
	LongestWait float64              `json:"longest_wait,omitempty"`
	Connections int                  `json:"connections,omitempty"`
	Opened      uint64               `json:"opened,omitempty"`
	Resets      uint64               `json:"resets,omitempty"`
	Sampled     float64              `json:"sampled,omitempty"`
	Operations  map[string]Operation `json:"operations,omitempty"`
	Statuses    map[string]uint64    `json:"statuses,omitempty"`
	Topics      map[string]Topic     `json:"topics,omitempty"`
	// Uncounted is true if the link has carried data that could be neither read nor counted as requests.
	Uncounted bool `json:"uncounted,omitempty"`
	// Ended, Timed and Open are those of a due.Report, with times in Unix milliseconds.
	Ended []due.Group `json:"ended,omitempty"`
	Timed []due.Group `json:"timed,omitempty"`
	Open  []due.Group `json:"open,omitempty"`
}

// Operation counts the ended requests of one kind.
type Operation struct {
	Ended  uint64 `json:"ended"`
	Failed uint64 `json:"failed,omitempty"`
	// Timed counts those with a latency, and Logs is the sum of the logarithms of their microseconds.
	Timed uint64  `json:"timed,omitempty"`
	Logs  float64 `json:"logs,omitempty"`
}

// Time adds the latency of a request.
func (o *Operation) Time(latency time.Duration) {
	o.Timed++
	o.Logs += math.Log(max(1, float64(latency)/float64(time.Microsecond)))
}

// Plus returns the sum of two counts.
func (o Operation) Plus(p Operation) Operation {
	o.Ended += p.Ended
	o.Failed += p.Failed
	o.Timed += p.Timed
	o.Logs += p.Logs
	return o
}

// Topic counts the messages that a node has exchanged with one topic.
type Topic struct {
	Publishes  bool   `json:"publishes,omitempty"`
	Subscribes bool   `json:"subscribes,omitempty"` // also if no message arrived
	Published  uint64 `json:"published,omitempty"`
	Received   uint64 `json:"received,omitempty"`
	Lag        *int64 `json:"lag,omitempty"` // at the end of the period
}

// bucketGrowth is the ratio of the limits of neighbouring buckets.
const bucketGrowth = 1.02

// BucketLimit returns the upper limit, in seconds, of the bucket that a latency belongs to. It is a whole number of
// microseconds, and at most 2 % and a microsecond above the latency.
func BucketLimit(latency time.Duration) float64 {
	micros := max(1, float64(latency)/float64(time.Microsecond))
	return math.Ceil(math.Pow(bucketGrowth, math.Ceil(math.Log(micros)/math.Log(bucketGrowth)))) / 1e6
}
