package traffic

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Report is the result of a run. Counts are numbers of requests. A request that became due was sent, dropped, failed
// without being sent, canceled, or is still in flight. Latencies are in seconds.
type Report struct {
	Workload    string   `json:"workload"`
	State       State    `json:"state"`
	Targets     []string `json:"targets"` // without secrets
	Protocol    string   `json:"protocol"`
	Loop        string   `json:"loop"`
	Process     string   `json:"process,omitempty"` // arrival process of an open loop
	Connections int      `json:"connections"`       // per target; if they follow the demand, the highest number
	// MaxConnections is how many connections per target were allowed.
	MaxConnections int    `json:"max_connections"`
	Streams        int    `json:"streams"` // concurrent requests per connection
	Seed           uint64 `json:"seed"`
	// Started is when the first request could become due. It is zero before that.
	Started time.Time `json:"started"`
	// Elapsed is how long requests became due. Drained is how long the run then waited for the last responses.
	Elapsed time.Duration `json:"elapsed_ns"`
	Drained time.Duration `json:"drained_ns"`
	// Asked, Achieved and Succeeded are requests per second of Elapsed: those that became due (0 in a closed loop),
	// those that ended, and those that succeeded. If requests queued up, the last two also cover Drained.
	Asked     float64 `json:"asked"`
	Achieved  float64 `json:"achieved"`
	Succeeded float64 `json:"succeeded"`

	// Bottleneck is what kept requests waiting or made them fail, or "" if nothing did.
	Bottleneck Bottleneck `json:"bottleneck"`
	// NoPortsTo is the address to which no more connections can be opened, if Bottleneck is BottleneckPorts.
	NoPortsTo string `json:"no_ports_to,omitempty"`
	// Prompt is the mean service time, in seconds, of the requests that hardly waited for a connection.
	Prompt float64 `json:"prompt_service"`

	Scheduled      uint64 `json:"total_scheduled"`
	Dropped        uint64 `json:"total_dropped"` // were due but not sent, because too many were in flight
	Queued         uint64 `json:"total_queued"`  // had to wait, because of the limit of connections
	Sent           uint64 `json:"total_sent"`
	TotalSucceeded uint64 `json:"total_succeeded"`
	TotalFailed    uint64 `json:"total_failed"`
	Canceled       uint64 `json:"total_canceled"` // by the end of the run
	// Resent counts the requests that were sent a second time, because the server had closed an idle connection.
	Resent   uint64 `json:"total_resent"`
	InFlight int    `json:"in_flight"`

	// Latency is measured from the time a request was due, Service from the time it was sent.
	Latency telemetry.Latency `json:"latency"`
	Service telemetry.Latency `json:"service"`
	// Delay is the time between a request being due and being sent: the wait for a free connection, plus Lateness, the
	// client's own part. If Lateness is not small compared with Latency, the client's machine was too busy for reliable
	// measurements.
	Delay     telemetry.Latency  `json:"delay"`
	Lateness  telemetry.Latency  `json:"lateness"`
	Histogram []telemetry.Bucket `json:"histogram,omitempty"` // of Latency
	Errors    []ErrorCount       `json:"errors"`              // most frequent first
	Parts     []Part             `json:"parts,omitempty"`     // by answering server or by target, if there are several
	// Operations are the results by operation of the mix, if there are several.
	Operations []Part `json:"operations,omitempty"`
	// Statuses counts the responses by HTTP status.
	Statuses map[string]uint64 `json:"statuses,omitempty"`
	Hits     uint64            `json:"hits"` // reads that found their key
	Misses   uint64            `json:"misses"`
	Series   []Point           `json:"series,omitempty"` // one point per second
}

// ErrorCount is the count of one kind of error.
type ErrorCount struct {
	Kind    string `json:"kind"`
	Count   uint64 `json:"count"`
	Example string `json:"example,omitempty"` // the message of one of them
}

// Part is the share of one target or answering server.
type Part struct {
	Name    string            `json:"name"`
	Count   uint64            `json:"count"`
	Failed  uint64            `json:"failed"`
	Share   float64           `json:"share"` // fraction of all finished requests, 0 to 1
	Latency telemetry.Latency `json:"latency"`
}

// Point covers about one second of a run.
type Point struct {
	At        time.Duration     `json:"at_ns"` // its start, since the start of the run
	Seconds   float64           `json:"seconds"`
	Scheduled uint64            `json:"scheduled"`
	Dropped   uint64            `json:"dropped"`
	Sent      uint64            `json:"sent"`
	Succeeded uint64            `json:"succeeded"`
	Failed    uint64            `json:"failed"`
	InFlight  int               `json:"in_flight"`
	Latency   telemetry.Latency `json:"latency"`
	Errors    map[string]uint64 `json:"errors,omitempty"`
}

// ErrorRate returns the fraction of finished requests that failed, 0 to 1.
func (r Report) ErrorRate() float64 { return share(r.TotalFailed, r.TotalSucceeded+r.TotalFailed) }

// HitRate returns the fraction of reads that found their key, and false if there were no reads.
func (r Report) HitRate() (float64, bool) { return share(r.Hits, r.Hits+r.Misses), r.Hits+r.Misses > 0 }

// report returns the results up to the last window.
func (e *engine) report() Report { return e.reportOf(&period{tally: e.collector.whole}) }

// reportOf returns the results from the start of a period up to the last window.
func (e *engine) reportOf(p *period) Report {
	e.mu.Lock()
	spec, is, began, names := e.spec, e.is, e.began, slices.Clone(e.labels.all)
	e.mu.Unlock()
	c := e.collector
	c.mu.Lock()
	defer c.mu.Unlock()
	t := p.tally
	known := c.latest
	r := Report{
		Workload: spec.Name, State: is, Protocol: known.Protocol, Loop: string(spec.Loop), MaxConnections: spec.ConnectionLimit(), Streams: spec.Streams, Seed: spec.Seed, Started: began.Add(p.from),
		Scheduled: c.seen.scheduled - p.before.scheduled, Dropped: c.seen.dropped - p.before.dropped, Sent: t.sent, TotalSucceeded: t.succeeded, TotalFailed: t.failed, Canceled: t.canceled,
		InFlight: int(e.inFlight.Load()), Queued: c.seen.queued - p.before.queued,
		Latency: latencyOf(t.latency), Service: latencyOf(t.service), Delay: latencyOf(t.delay),
		Lateness: latencyOf(t.lateness), Histogram: buckets(t.latency),
		Errors: []ErrorCount{}, Hits: t.hits, Misses: t.misses,
		Series: slices.DeleteFunc(slices.Clone(c.series), func(second Point) bool { return second.At < p.from }),
	}
	if e.open {
		r.Process = string(spec.Arrival.Process)
	}
	for _, target := range e.targets {
		r.Targets = append(r.Targets, target.name)
		r.Connections = max(r.Connections, int(target.size.Load()))
	}
	r.Elapsed = c.until - p.from
	if ended := time.Duration(e.arrivalsEnded.Load()); ended > 0 {
		r.Elapsed, r.Drained = max(ended-p.from, 0), max(c.until-ended, 0)
	}
	if seconds := r.Elapsed.Seconds(); seconds > 0 && e.open {
		r.Asked = float64(r.Scheduled) / seconds
	}
	for kind, f := range t.errors {
		if f.count > 0 {
			r.Errors = append(r.Errors, ErrorCount{Kind: kind, Count: f.count, Example: workload.Hide(f.example, spec)})
		}
	}
	slices.SortFunc(r.Errors, func(a, b ErrorCount) int {
		if a.Count != b.Count {
			return int(int64(b.Count) - int64(a.Count))
		}
		if a.Kind < b.Kind {
			return -1
		}
		return 1
	})
	for _, part := range t.splits(e.targets) {
		r.Parts = append(r.Parts, t.part(part))
	}
	for _, part := range t.byOperation(names) {
		r.Operations = append(r.Operations, t.part(part))
	}
	r.Resent, r.Statuses = t.resent, t.responses()
	r.Prompt = t.prompt.mean().Seconds()
	r.Bottleneck = r.bottleneck(spec)
	if r.TotalFailed > 0 && is == Ended {
		if r.NoPortsTo = noPortsTo(); r.NoPortsTo != "" {
			r.Bottleneck = BottleneckPorts
		}
	}
	r.Achieved, r.Succeeded = r.rates()
	return r
}

// rates returns the requests per second that ended, and that succeeded. Responses that arrive after the last request was
// due belong to the time before it, unless requests had queued up: then, the time until the queue was empty counts, too.
func (r Report) rates() (achieved, succeeded float64) {
	took := r.Elapsed
	if r.Bottleneck == BottleneckServer || r.Bottleneck == BottleneckConnections || r.Bottleneck == BottleneckPorts {
		took += r.Drained
	}
	if took <= 0 {
		return 0, 0
	}
	return float64(r.TotalSucceeded+r.TotalFailed) / took.Seconds(), float64(r.TotalSucceeded) / took.Seconds()
}

func (t *tally) part(s namedSplit) Part {
	return Part{Name: s.name, Count: s.count, Failed: s.failed, Share: share(s.count, t.succeeded+t.failed), Latency: latencyOf(s.latency)}
}

// Traffic returns the whole run as one window, so that expectations are judged by the figures of the report.
func (r Report) Traffic() telemetry.Traffic {
	t := telemetry.Traffic{
		Since: r.Started, Workload: r.Workload, Protocol: r.Protocol, Loop: r.Loop, Asked: r.Asked, Achieved: r.Achieved, Succeeded: r.Succeeded, InFlight: r.InFlight,
		Latency: r.Latency, Service: r.Service, Histogram: r.Histogram, Completed: r.TotalSucceeded + r.TotalFailed, Failed: r.TotalFailed, Statuses: r.Statuses,
		TotalSent: r.Sent, TotalSucceeded: r.TotalSucceeded, TotalFailed: r.TotalFailed,
	}
	if seconds := r.Elapsed.Seconds(); seconds > 0 {
		t.Dropped, t.Queued = float64(r.Dropped)/seconds, float64(r.Queued)/seconds
	}
	if len(r.Targets) > 0 {
		t.Target, t.OtherTargets = r.Targets[0], len(r.Targets)-1
	}
	for _, p := range r.Parts {
		t.Targets = append(t.Targets, telemetry.TargetTraffic{Target: p.Name, Rate: p.Share * r.Achieved, ErrorRate: share(p.Failed, p.Count), P99: p.Latency.P99,
			Completed: p.Count, Failed: p.Failed})
	}
	return t
}

func kindCounts(errors map[string]*failures) map[string]uint64 {
	counts := map[string]uint64{}
	for kind, f := range errors {
		if f.count > 0 {
			counts[kind] = f.count
		}
	}
	if len(counts) == 0 {
		return nil
	}
	return counts
}
