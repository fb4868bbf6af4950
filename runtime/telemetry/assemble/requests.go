package assemble

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/steady"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// maxOperations is the number of operations that are listed for a link.
const maxOperations = 8

// The kinds of a link's counts.
const (
	countUnanswered = "unanswered"
	countOpened     = "opened"
	countResets     = "resets"
	countStatus     = "status"
	countOperation  = "operation"
	countFailed     = "failed" // of an operation
	countTimed      = "timed"  // likewise
	countLogs       = "logs"   // the sum of the logarithms of their latencies
	countPublished  = "published"
	countReceived   = "received"
)

// readLink contains what one stream has reported about the requests on a link.
type readLink struct {
	stream string
	window steady.Window
	now    linkreport.Link // the last report
	topics map[string]linkreport.Topic
	total  uint64
	latest telemetry.Counts // since the previous Snapshot
	due    due.Report       // likewise
	origin time.Time        // of its times, by the wire's clock
	// uncounted is true while the link's data is not counted as requests, so that any figure would be wrong.
	uncounted bool
}

// read adds the reports of all streams to the links, and their Exchanges to the Snapshot.
func (a *Assembler) read(streams map[string][]linkreport.Report, s *telemetry.Snapshot) {
	for key, l := range a.requests {
		if _, open := streams[l.stream]; !open {
			delete(a.requests, key)
		}
	}
	for _, stream := range slices.Sorted(maps.Keys(streams)) {
		for _, report := range streams[stream] {
			report = a.topics.named(report)
			a.report(stream, report)
			s.Exchanges = append(s.Exchanges, report.Exchanges...)
			s.ExchangesOmitted += report.Omitted
		}
	}
	linkreport.SortByEnd(s.Exchanges)
	if slices.ContainsFunc(s.Events, func(e telemetry.Event) bool { return e.Kind == kindFault }) {
		for _, l := range a.requests {
			l.window.Announce(0)
		}
	}
}

// report adds one interval to each link of a stream. If several streams report a link, only the first one counts.
func (a *Assembler) report(stream string, r linkreport.Report) {
	reported := make(map[wire.Link]linkreport.Link, len(r.Links))
	for _, l := range r.Links {
		reported[l.Link] = l
		if a.requests[l.Link] == nil {
			a.requests[l.Link] = &readLink{stream: stream, topics: map[string]linkreport.Topic{},
				origin: r.Time.Add(-r.Period).Truncate(time.Millisecond)}
		}
	}
	for key, l := range a.requests {
		if l.stream == stream {
			now := reported[key] // a link without packets has counts of 0
			now.Counts.Period = r.Period
			l.add(now)
			l.addDue(now, r)
		}
	}
}

// addDue adds the requests of a link by the time at which they were sent.
func (l *readLink) addDue(link linkreport.Link, r linkreport.Report) {
	sinceOrigin := func(all, groups []due.Group) []due.Group {
		for _, g := range groups {
			g.First -= l.origin.UnixMilli()
			g.Last -= l.origin.UnixMilli()
			all = append(all, g)
		}
		return all
	}
	l.due = due.Report{Start: l.origin.Add(r.Ahead), From: l.due.From, To: r.Time.Sub(l.origin).Milliseconds(),
		Ended: sinceOrigin(l.due.Ended, link.Ended), Timed: sinceOrigin(l.due.Timed, link.Timed),
		Open: sinceOrigin(nil, link.Open)}
}

func (l *readLink) add(r linkreport.Link) {
	c := r.Counts
	unnamed := r.Protocol == "" || r.Protocol == telemetry.ProtocolUnknown && c.Ended == 0 && !r.Uncounted
	if l.now.Protocol != "" && unnamed {
		r.Protocol = l.now.Protocol // an idle link, or one that refuses connections, keeps its protocol
	}
	l.uncounted = reqkind.IsOpaque(r.Protocol) && c.Ended == 0 && (l.uncounted || r.Uncounted)
	l.now, l.total = r, l.total+c.Sent
	l.latest = linkreport.Sum(l.latest, c)

	slot := steady.Slot{Period: c.Period, Requests: float64(c.Sent), Ended: float64(c.Ended), Failed: float64(c.Failed),
		Counts: map[steady.Key]float64{}}
	count := func(kind, name string, n uint64) {
		if n > 0 {
			slot.Counts[steady.Key{Kind: kind, Name: name}] = float64(n)
		}
	}
	count(countUnanswered, "", c.Unanswered)
	count(countOpened, "", r.Opened)
	count(countResets, "", r.Resets)
	for status, n := range r.Statuses {
		count(countStatus, status, n)
	}
	for name, o := range r.Operations {
		count(countOperation, name, o.Ended)
		count(countFailed, name, o.Failed)
		count(countTimed, name, o.Timed)
		if o.Timed > 0 {
			slot.Counts[steady.Key{Kind: countLogs, Name: name}] = o.Logs
		}
	}
	for name, t := range r.Topics {
		count(countPublished, name, t.Published)
		count(countReceived, name, t.Received)
		known := l.topics[name]
		l.topics[name] = linkreport.Topic{Publishes: t.Publishes || known.Publishes, Subscribes: t.Subscribes || known.Subscribes,
			Lag: cmp.Or(t.Lag, known.Lag)}
	}
	if r.Connections == 0 && len(r.Topics) == 0 {
		for name, t := range l.topics {
			t.Lag = nil // nothing measures it now
			l.topics[name] = t
		}
	}
	slot.Latency.Seconds = r.Seconds
	for _, b := range c.Histogram {
		slot.Latency.Add(b.UpTo, b.Count)
	}
	l.window.Add(slot)
	if l.uncounted {
		l.window = steady.Window{} // the figures start when counting does
	}
}

// take returns the link's figures for the next Snapshot, or nil if it has none.
func (l *readLink) take(names topicNames) *telemetry.Requests {
	sum := l.window.Sum()
	sum.Counts = names.counts(sum.Counts)
	rate := func(kind, name string) float64 { return sum.Rate(sum.Counts[steady.Key{Kind: kind, Name: name}]) }
	r := &telemetry.Requests{Protocol: cmp.Or(l.now.Protocol, telemetry.ProtocolUnknown), Period: sum.Period, Rate: sum.Rate(sum.Requests),
		Latency: telemetry.Latency(sum.Latency()), Unanswered: rate(countUnanswered, ""), Waiting: l.now.Waiting, LongestWait: l.now.LongestWait,
		Connections: l.now.Connections, Opened: rate(countOpened, ""), Resets: rate(countResets, ""), Sampled: l.now.Sampled,
		Statuses: sum.Rates(countStatus), Total: l.total, Latest: l.latest}
	l.latest = telemetry.Counts{}
	r.Due = new(l.due)
	l.due = due.Report{Start: l.due.Start, From: l.due.To, To: l.due.To, Open: l.due.Open}
	if l.uncounted && r.LongestWait < 1 {
		return nil
	}
	// A reply that cannot be read may be an error, so a share of 0 would not be measured.
	if sum.Ended > 0 && (!reqkind.IsOpaque(r.Protocol) || sum.Failed > 0) {
		r.ErrorRate = new(sum.Failed / sum.Ended)
	}
	for name, ended := range sum.Rates(countOperation) {
		o := telemetry.Operation{Name: name, Rate: ended, ErrorRate: rate(countFailed, name) / ended}
		if timed := rate(countTimed, name); timed > 0 {
			o.Typical = math.Round(math.Exp(rate(countLogs, name)/timed)) / 1e6
		}
		r.Operations = append(r.Operations, o)
	}
	slices.SortFunc(r.Operations, func(x, y telemetry.Operation) int {
		return cmp.Or(cmp.Compare(y.Rate, x.Rate), cmp.Compare(x.Name, y.Name))
	})
	r.Operations = r.Operations[:min(len(r.Operations), maxOperations)]
	for _, name := range slices.Sorted(maps.Keys(l.topics)) {
		known := l.topics[name]
		topic := telemetry.Topic{Name: name, Lag: known.Lag}
		if known.Publishes {
			topic.Published = new(rate(countPublished, name))
		}
		if known.Subscribes {
			topic.Received = new(rate(countReceived, name))
		}
		r.Topics = append(r.Topics, topic)
	}
	return r
}

// withRequests adds the requests to the links. It adds the links that only the reports know, such as those between
// nodes that share a network namespace.
func (a *Assembler) withRequests(links []telemetry.Link, exists func(node string) bool) []telemetry.Link {
	index := make(map[wire.Link]int, len(links))
	for i, l := range links {
		index[wire.Link{From: l.From, To: l.To, Port: l.Port, Protocol: l.Protocol}] = i
	}
	for key, l := range a.requests {
		i, counted := index[key]
		switch {
		case !exists(key.From) || !exists(key.To):
			delete(a.requests, key)
		case counted:
			links[i].Requests = l.take(a.topics)
		default:
			links = append(links, telemetry.Link{From: key.From, To: key.To, Port: key.Port, Protocol: key.Protocol, Observed: true, Requests: l.take(a.topics)})
		}
	}
	return links
}
