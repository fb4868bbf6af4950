package symptom_test

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

const interval = 500 * time.Millisecond

// call describes the requests on a link.
type call struct {
	ends       string // from>to
	operations []telemetry.Operation
	lost       bool    // the failed ones get no response
	stuck      int     // requests that wait from the beginning of the phase
	waited     float64 // seconds that they have waited before
	tail       float64 // the 90th percentile, if it is not that of the busiest operation
	protocol   string
	lag        int64 // is added with each Snapshot
}

func op(name string, rate, errors, seconds float64) telemetry.Operation {
	return telemetry.Operation{Name: name, Rate: rate, ErrorRate: errors, Typical: seconds}
}

func calls(ends string, operations ...telemetry.Operation) call {
	return call{ends: ends, operations: operations}
}

func get(ends string, rate, errors, seconds float64) call {
	return calls(ends, op("GET", rate, errors, seconds))
}

func timeouts(ends string, rate, errors float64) call {
	c := get(ends, rate, errors, 1)
	c.lost = true
	return c
}

func (c call) with(change func(*call)) call {
	change(&c)
	return c
}

func (c call) link(age int) telemetry.Link {
	r := &telemetry.Requests{Protocol: "http", Period: 5 * time.Second, Statuses: map[string]float64{}}
	if c.protocol != "" {
		r.Protocol = c.protocol
	}
	failed := 0.0
	for _, o := range c.operations {
		r.Rate += o.Rate
		failed += o.Rate * o.ErrorRate
	}
	count := func(rate float64) uint64 { return uint64(math.Ceil(rate * interval.Seconds())) }
	r.Latest = telemetry.Counts{Period: interval, Sent: count(r.Rate), Ended: count(r.Rate), Failed: count(failed)}
	r.Operations = c.operations
	if len(c.operations) > 0 {
		usual := c.operations[0].Typical
		r.Latency = telemetry.Latency{P50: usual, P90: max(usual, c.tail), P99: max(usual, c.tail)}
		r.ErrorRate = new(failed / r.Rate)
	}
	if c.lost {
		r.Unanswered = failed
		r.Latest.Unanswered = r.Latest.Failed
	} else {
		r.Statuses["503"] = failed
	}
	r.Waiting = c.stuck
	if c.stuck > 0 {
		r.LongestWait = c.waited + float64(age+1)*interval.Seconds()
	}
	if c.lag != 0 {
		r.Topics = []telemetry.Topic{{Name: "orders", Lag: new(1000 + c.lag*int64(age))}}
	}
	from, to, _ := strings.Cut(c.ends, ">")
	return telemetry.Link{From: from, To: to, Observed: true, Requests: r}
}

// phase is a time in which a lab does not change. The node client has a workload with the figures of its links.
type phase struct {
	seconds float64
	calls   []call
	change  func(*telemetry.Snapshot)
}

func during(seconds float64, calls ...call) phase { return phase{seconds: seconds, calls: calls} }

func (p phase) with(change func(*telemetry.Snapshot)) phase {
	p.change = change
	return p
}

// onNode changes a node in each Snapshot.
func (p phase) onNode(name string, change func(*telemetry.Node)) phase {
	return p.with(func(s *telemetry.Snapshot) {
		change(&s.Nodes[slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name })])
	})
}

func (p phase) snapshot(age int) telemetry.Snapshot {
	var s telemetry.Snapshot
	names := map[string]bool{}
	for _, c := range p.calls {
		l := c.link(age)
		s.Links = append(s.Links, l)
		names[l.From] = true
		names[l.To] = true
		if r := l.Requests; l.From == "client" && r.ErrorRate != nil {
			s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: "users", Client: l.From, Target: "http://" + l.To,
				Achieved: r.Rate, Succeeded: r.Rate * (1 - *r.ErrorRate)})
		}
	}
	delete(names, "host")
	for _, name := range slices.Sorted(maps.Keys(names)) {
		n := telemetry.Node{Name: name, Service: name, Phase: engine.PhaseRunning}
		if role, _, _ := strings.Cut(name, "-"); role == "client" || role == "shard" {
			n.Role = role
		}
		s.Nodes = append(s.Nodes, n)
	}
	if p.change != nil {
		p.change(&s)
	}
	return s
}

func play(phases ...phase) []telemetry.Snapshot {
	var all []telemetry.Snapshot
	for _, p := range phases {
		for age := range int(p.seconds / interval.Seconds()) {
			s := p.snapshot(age)
			s.Time = time.Unix(0, 0).Add(time.Duration(len(all)) * interval)
			all = append(all, s)
		}
	}
	return all
}

// marks returns the marks at the end, and all that were shown at some time, as node, text and reason.
func marks(snapshots []telemetry.Snapshot) (last, ever []string) {
	var tracker symptom.Tracker
	for _, s := range snapshots {
		tracker.Add(s)
		last = nil
		for _, n := range s.Nodes {
			for _, m := range tracker.Of(n.Name) {
				last = append(last, n.Name+" "+m.Text+" | "+m.Reason)
			}
		}
		ever = append(ever, last...)
	}
	return last, ever
}
