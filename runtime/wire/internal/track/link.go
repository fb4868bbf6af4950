package track

import (
	"cmp"
	"math"
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// maxVotes is the number of requests in another protocol after which a link's protocol changes at the latest.
const maxVotes = 16

// link counts the requests of all connections from one node to a port of another.
type link struct {
	name wire.Link
	// The times of its last connection, its last request, and the last response that a parser found.
	used, asked, answered time.Time
	leader                string    // the protocol of most of the latest requests
	votes                 int       // and its lead
	worked                time.Time // its last request that was neither a health check nor blocking
	dialogue              dialogue

	counts    linkreport.Link // since the last report
	latencies map[float64]uint64
	book      due.Book
	open      due.Counter
	topics    map[string]*topic
	routes    protocol.Routes
	sampling
}

func newLink(name wire.Link) *link {
	return &link{name: name, latencies: map[float64]uint64{}, chosen: Buckets, reading: Buckets}
}

// suggest names the protocol of a link that has had no request yet.
func (l *link) suggest(protocol string) {
	if l.votes == 0 {
		l.leader = protocol
	}
}

func (l *link) protocol() string { return cmp.Or(l.leader, telemetry.ProtocolUnknown) }

// readable reports whether a parser has recently found a response.
func (l *link) readable(now time.Time) bool { return now.Sub(l.answered) < readableFor }

func (l *link) sent(protocol string, now time.Time) {
	l.counts.Counts.Sent++
	l.requests++
	l.asked = now
	switch {
	case protocol == l.leader:
		l.votes = min(l.votes+1, maxVotes)
	case l.votes > 1:
		l.votes--
	default:
		l.leader, l.votes = protocol, 1
	}
}

// isBesideWork reports whether a health check is left out of the link's share of errors, because users' requests are
// there to be counted. Failed checks count again sooner: they are why a balancer has stopped sending work.
func (l *link) isBesideWork(check *telemetry.Exchange) bool {
	const afterFailure, afterSuccess = 5 * time.Second, 30 * time.Second
	if check.Failed {
		return check.Time.Sub(l.worked) < afterFailure
	}
	return check.Time.Sub(l.worked) < afterSuccess
}

func (l *link) ended(e *telemetry.Exchange, o outcome, check bool) {
	c := &l.counts
	if c.Operations == nil {
		c.Operations, c.Statuses = map[string]linkreport.Operation{}, map[string]uint64{}
	}
	name := linkreport.Name(c.Operations, e.Operation)
	operation := c.Operations[name]
	operation.Ended++
	if o.failed {
		operation.Failed++
	}
	if !check || !l.isBesideWork(e) {
		l.judge(e.Time, o)
	}
	c.Statuses[linkreport.Name(c.Statuses, e.Status)]++
	if !e.Blocking && !o.untimed {
		l.book.Time(sinceEpoch(e.Time), e.Duration)
		l.latencies[linkreport.BucketLimit(e.Duration)]++
		c.Seconds += e.Duration.Seconds()
		operation.Time(e.Duration)
	}
	c.Operations[name] = operation
}

// judge counts a request for the link's share of errors.
func (l *link) judge(sent time.Time, o outcome) {
	c := &l.counts.Counts
	c.Ended++
	var result due.Outcome
	if o.failed {
		result.Error = "failed"
		c.Failed++
	}
	if o.unanswered {
		c.Unanswered++
	}
	l.book.End(sinceEpoch(sent), result)
}

func sinceEpoch(t time.Time) time.Duration { return time.Duration(t.UnixNano()) }

// active reports whether the link has something to report.
func (l *link) active() bool {
	c := &l.counts
	return l.read+l.unread > 0 || c.Connections > 0 || c.Waiting > 0 || len(c.Operations) > 0 || l.sampled()
}

// report returns the counts and starts them again.
func (l *link) report() linkreport.Link {
	r := l.counts
	r.Counts.Histogram = linkreport.Histogram(l.latencies)
	l.counts = linkreport.Link{}
	clear(l.latencies)
	r = l.estimate(r)
	r.Link, r.Protocol, r.Topics = l.name, l.protocol(), l.reportTopics(r.Topics)
	read := l.book.Report(time.Time{}, 0)
	r.Ended = estimated(read.Ended, r.Sampled)
	r.Timed = estimated(read.Timed, r.Sampled)
	r.Open = estimated(l.open.Take(), r.Sampled)
	return r
}

// estimated scales the counts up from the share of the connections that was read, in place.
func estimated(groups []due.Group, sampled float64) []due.Group {
	for i, g := range groups {
		groups[i].Count = uint64(math.Round(float64(g.Count) / cmp.Or(sampled, 1)))
	}
	return groups
}

// scaled returns a copy of r whose counts are multiplied by a factor.
func scaled(r linkreport.Link, factor float64) linkreport.Link {
	times := func(n uint64) uint64 { return uint64(math.Round(float64(n) * factor)) }
	c := r.Counts
	r.Counts = telemetry.Counts{Sent: times(c.Sent), Ended: times(c.Ended), Failed: times(c.Failed), Unanswered: times(c.Unanswered)}
	var sum uint64 // rounding each bucket by itself would add up the errors
	for _, b := range c.Histogram {
		if count := times(sum+b.Count) - times(sum); count > 0 {
			r.Counts.Histogram = append(r.Counts.Histogram, telemetry.Bucket{UpTo: b.UpTo, Count: count})
		}
		sum += b.Count
	}
	r.Seconds, r.Opened, r.Resets = r.Seconds*factor, times(r.Opened), times(r.Resets)
	r.Statuses = mapped(r.Statuses, times)
	r.Operations = mapped(r.Operations, func(o linkreport.Operation) linkreport.Operation {
		timed := times(o.Timed)
		logs := o.Logs / float64(max(o.Timed, 1)) * float64(timed)
		return linkreport.Operation{Ended: times(o.Ended), Failed: times(o.Failed), Timed: timed, Logs: logs}
	})
	r.Topics = mapped(r.Topics, func(t linkreport.Topic) linkreport.Topic {
		return linkreport.Topic{Published: times(t.Published), Received: times(t.Received)}
	})
	return r
}

func mapped[V any](values map[string]V, f func(V) V) map[string]V {
	result := make(map[string]V, len(values))
	for name, value := range values {
		result[name] = f(value)
	}
	return result
}
