package topology

import (
	"cmp"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// load describes the requests on one link, or on several together. Rates are per second, and times in seconds.
type load struct {
	neutral bool // errors and waiting requests are drawn without a warning

	known   bool
	rate    float64
	chatter float64 // the part of rate that only checks on the server
	judged  float64 // the part of rate whose responses can be read
	failed  float64 // the part of judged that fails
	lost    float64 // the part of failed that gets no response
	// cancelled is the part of rate that its caller no longer needed. It is not a part of failed.
	cancelled float64
	rejected  bool // the server turns the failed ones away on purpose
	period    float64
	p50, p99  float64 // of the slowest link
	merged    bool    // several links have latencies, so those of all requests together are at most p50 and p99
	waiting   int     // requests on links that have stopped answering
	wait      float64 // the age of the oldest one
	opaque    string  // telemetry.ProtocolTLS or ProtocolUnknown
	http      bool    // its requests are plain HTTP
	sampled   bool
	messages  bool // rate counts the messages of a topic
}

func loadOf(r *telemetry.Requests) load {
	l := load{known: true, rate: r.Rate, period: r.Period.Seconds(), p50: r.Latency.P50, p99: r.Latency.P99, sampled: r.Sampled > 0}
	l.http = r.Protocol == "http"
	if reqkind.IsOpaque(r.Protocol) {
		l.opaque = r.Protocol
	}
	if r.ErrorRate != nil {
		l.judged = max(r.Rate, r.Unanswered)
		l.failed, l.lost = l.judged**r.ErrorRate, r.Unanswered
	}
	work := 0.0
	for _, o := range r.Operations {
		if IsChatter(o.Name) {
			l.chatter += o.Rate
			continue
		}
		work += o.Rate
	}
	if l.chatter > 0 && work == 0 {
		l.chatter = l.rate
	}
	return l
}

// IsChatter reports whether an operation checks on a server or keeps a session alive, instead of asking for work.
func IsChatter(operation string) bool { return reqkind.IsBackground(operation) }

// background reports whether there is nothing but chatter.
func (l load) background() bool { return l.chatter > 0 && l.chatter >= l.rate }

// errors returns the share of the requests that fail.
func (l load) errors() float64 {
	if l.judged <= 0 {
		return 0
	}
	return l.failed / l.judged
}

// add adds the requests of another link. Percentiles cannot be added, so the sum has those of the slowest link that
// carries work.
func (l *load) add(o load) {
	l.neutral = l.neutral || o.neutral
	switch {
	case !o.known:
		return
	case !l.known:
		o.neutral = l.neutral
		*l = o
		return
	case l.background() == o.background() || l.rate == 0:
		l.merged = l.merged || o.merged || l.p99 > 0 && o.p99 > 0
		l.p50, l.p99 = max(l.p50, o.p50), max(l.p99, o.p99)
	case l.background() && o.rate > 0:
		l.p50, l.p99 = o.p50, o.p99
		l.merged = o.merged
	}
	l.rejected = (l.rejected || l.failed == 0) && (o.rejected || o.failed == 0)
	if o.rate > l.rate {
		l.opaque, l.period = o.opaque, o.period
	}
	l.rate, l.chatter, l.judged, l.failed = l.rate+o.rate, l.chatter+o.chatter, l.judged+o.judged, l.failed+o.failed
	l.lost, l.waiting, l.wait = l.lost+o.lost, l.waiting+o.waiting, max(l.wait, o.wait)
	l.cancelled += o.cancelled
	l.sampled, l.period = l.sampled || o.sampled, cmp.Or(l.period, o.period)
}

// habit is what a link is normally like.
type habit struct {
	unanswered uint64  // requests that were sent since the last response
	silence    float64 // seconds since then
}

const (
	minStall   = 1    // seconds without any response after which waiting requests are shown
	minWaiting = 3    // requests from which their line stands out
	minShown   = 0.01 // the fraction of failed requests from which they are shown
	minErrors  = 0.05 // the fraction of failed requests from which it does
)

// listen processes the requests on all ports of a link. Requests that wait are only reported while the link does not
// answer at all: a busy link always has some, and so does one with a long poll.
func (l *link) listen(latest telemetry.Counts, waiting int, wait float64) {
	h := &l.habit
	if latest.Ended > latest.Unanswered || waiting == 0 {
		h.unanswered, h.silence = 0, 0
	} else {
		h.unanswered, h.silence = h.unanswered+latest.Sent, h.silence+latest.Period.Seconds()
	}
	if h.silence >= minStall && wait >= minStall && (h.unanswered > 0 || waiting >= minWaiting) {
		l.load.waiting, l.load.wait = waiting, wait
	}
}
