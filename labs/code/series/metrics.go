package series

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Point is one number with its labels.
type Point struct {
	Labels map[string]string
	Value  float64
}

// Read returns the points of a Snapshot that the query selects, in no particular order. What was not measured has no
// point.
func (q Query) Read(s telemetry.Snapshot) []Point {
	var points []Point
	q.metric.read(s, func(p Point) {
		if slices.ContainsFunc(q.filters, func(f Filter) bool { return !f.passes(p) }) {
			return
		}
		if q.compare != nil {
			holds := q.compare(p.Value)
			p.Value = 0
			if holds {
				p.Value = 1
			}
		}
		points = append(points, p)
	})
	return points
}

type metric struct {
	kind   Kind
	labels []string
	open   bool // a component can add labels of its own
	read   func(s telemetry.Snapshot, found func(Point))
	// subjects has a point for each thing that was measured, if the metric leaves out its zeros. Otherwise it is nil.
	subjects *metric
}

func (m metric) has(label string) error {
	if m.open && label != "" || slices.Contains(m.labels, label) {
		return nil
	}
	return fmt.Errorf("the metric has no label %q: use %s", label, strings.Join(m.labels, ", "))
}

// serviceLabels maps each label whose value is a node to the label with that node's service.
var serviceLabels = map[string]string{"node": "service", "from": "from_service", "to": "to_service"}

// split is a quantity by the value of one label. A metric without such a label has the single key "".
type split = map[string]float64

// metrics declares each metric with its kind.
var metrics = map[string]metric{
	"faults": {kind: Gauge, labels: []string{"kind", "target"}, read: faults, subjects: &wholeLab},

	"state":  ofNodes("state", func(n telemetry.Node) split { return split{StateOf(n): 1} }).as(Gauge),
	"role":   ofNodes("role", role).as(Gauge),
	"cpu":    ofNodes("", func(n telemetry.Node) split { return ifKnown(n.CPU) }).as(Gauge),
	"memory": ofNodes("", func(n telemetry.Node) split { return ifKnown(n.Memory) }).as(Gauge),

	"succeeded": ofTraffic("", func(t telemetry.Traffic) split { return split{"": t.Succeeded} }).as(Rate),
	"in_flight": ofTraffic("", func(t telemetry.Traffic) split { return split{"": float64(t.InFlight)} }).as(Gauge),
	"failures":  ofTraffic("kind", failures).as(Rate),
	"answered":  ofTraffic("by", answered).as(Rate),
	"statuses":  ofTraffic("code", statuses).as(Rate),

	"p50": ofTraffic("", func(t telemetry.Traffic) split { return ifCounted(t.Latency, t.Latency.P50) }).as(Quantile),
	"p99": ofTraffic("", func(t telemetry.Traffic) split { return ifCounted(t.Latency, t.Latency.P99) }).as(Quantile),

	"rate":        ofRequests("", sent).as(Rate),
	"outcomes":    ofRequests("outcome", outcomes).as(Rate),
	"responses":   ofRequests("status", func(r telemetry.Requests) split { return r.Statuses }).as(Rate),
	"operations":  ofRequests("operation", operations).as(Rate),
	"waiting":     ofRequests("", func(r telemetry.Requests) split { return split{"": float64(r.Waiting)} }).as(Gauge),
	"connections": ofRequests("", connections).as(Gauge),
	"opened":      ofRequests("", func(r telemetry.Requests) split { return split{"": r.Opened} }).as(Rate),
	"bytes": ofLinks("direction", func(l telemetry.Link) split {
		if l.Loopback {
			return nil
		}
		return split{"sent": l.Forward.BytesPerSecond, "received": l.Backward.BytesPerSecond}
	}).as(Rate),
	"packets": ofLinks("direction", func(l telemetry.Link) split {
		if l.Loopback {
			return nil
		}
		return split{"sent": l.Forward.PacketsPerSecond, "received": l.Backward.PacketsPerSecond}
	}).as(Rate),
}

func role(n telemetry.Node) split {
	if n.Role == "" || n.Phase != engine.PhaseRunning {
		return nil
	}
	return split{n.Role: 1}
}

func connections(r telemetry.Requests) split { return split{"": float64(r.Connections)} }

// wholeLab has one point in every Snapshot.
var wholeLab = metric{read: func(_ telemetry.Snapshot, found func(Point)) { found(Point{}) }}

func faults(s telemetry.Snapshot, found func(Point)) {
	for _, f := range s.Faults {
		found(Point{map[string]string{"kind": f.Kind, "target": f.Target}, 1})
	}
}

// The values of StateOf that are not those of telemetry.Health.
const (
	Paused  = "paused"
	Running = "running"
)

// StateOf returns the state of a node in one word.
func StateOf(n telemetry.Node) string {
	switch {
	case n.Phase == engine.PhasePaused:
		return Paused
	case n.Health == telemetry.HealthUnknown || n.Health == "":
		return Running
	}
	return string(n.Health)
}

// MaxLabelled is the number of values with labels that are read from a node.
const MaxLabelled = 400

// Truncated reports whether a node may have more values with labels than were read. A query returns the sum of the
// others as one point, which lacks their labels.
func Truncated(n telemetry.Node) bool { return len(n.Series) >= MaxLabelled }

// statMetric reads a component's own statistics. If the name has a *, the label name is the text it matches.
func statMetric(name string) metric {
	pattern := Pattern(name)
	read := func(s telemetry.Snapshot, found func(Point)) {
		for _, n := range s.Nodes {
			add := func(stat string, own map[string]string, value float64) bool {
				if stat != name && !strings.Contains(name, "*") {
					return false
				}
				match := pattern.FindStringSubmatch(stat)
				if match == nil {
					return false
				}
				labels := map[string]string{"node": n.Name, "service": n.Service, "name": match[min(1, len(match)-1)]}
				maps.Copy(labels, own)
				found(Point{labels, value})
				return true
			}
			labelled := map[string]float64{} // Stats has their sums
			for _, one := range n.Series {
				if add(one.Name, one.Labels, one.Value) {
					labelled[one.Name] += one.Value
				}
			}
			for stat, value := range n.Stats {
				if sum, known := labelled[stat]; !known {
					add(stat, nil, value)
				} else if Truncated(n) && value > sum {
					add(stat, nil, value-sum)
				}
			}
		}
	}
	return metric{kind: byUnit, labels: []string{"node", "service", "name"}, open: true, read: read}
}

// over returns a metric of the things that each yields with their labels, which are named by common.
func over(common []string, label string, each func(telemetry.Snapshot, func(split, ...string))) metric {
	m := metric{labels: slices.Clone(common)}
	if label != "" {
		m.labels = append(m.labels, label)
		m.subjects = new(over(common, "", func(s telemetry.Snapshot, yield func(split, ...string)) {
			each(s, func(quantities split, values ...string) {
				if quantities != nil {
					yield(split{"": 1}, values...)
				}
			})
		}))
	}
	m.read = func(s telemetry.Snapshot, found func(Point)) {
		each(s, func(quantities split, values ...string) {
			for part, quantity := range quantities {
				labels := map[string]string{label: part}
				for i, name := range common {
					labels[name] = values[i]
				}
				found(Point{labels, quantity})
			}
		})
	}
	return m
}

func ofNodes(label string, read func(telemetry.Node) split) metric {
	return over([]string{"node", "service"}, label, func(s telemetry.Snapshot, yield func(split, ...string)) {
		for _, n := range s.Nodes {
			yield(read(n), n.Name, n.Service)
		}
	})
}

func ofTraffic(label string, read func(telemetry.Traffic) split) metric {
	return over([]string{"workload"}, label, func(s telemetry.Snapshot, yield func(split, ...string)) {
		for _, t := range s.Traffic {
			yield(read(t), t.Workload)
		}
	})
}

func ofLinks(label string, read func(telemetry.Link) split) metric {
	common := []string{"from", "to", "from_service", "to_service", "port"}
	return over(common, label, func(s telemetry.Snapshot, yield func(split, ...string)) {
		for _, l := range s.Links {
			yield(read(l), l.From, l.To, ServiceOf(s, l.From), ServiceOf(s, l.To), fmt.Sprint(l.Port))
		}
	})
}

func ofRequests(label string, read func(telemetry.Requests) split) metric {
	return ofLinks(label, func(l telemetry.Link) split {
		if l.Requests == nil {
			return nil
		}
		return read(*l.Requests)
	})
}

// ServiceOf returns the service of a node, or its name if the Snapshot has no such node.
func ServiceOf(s telemetry.Snapshot, node string) string {
	if i := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == node }); i >= 0 {
		return s.Nodes[i].Service
	}
	return node
}

func ifKnown[T int64 | float64](value *T) split {
	if value == nil {
		return nil
	}
	return split{"": float64(*value)}
}

func ifCounted(l telemetry.Latency, value float64) split {
	if l.Count == 0 {
		return nil
	}
	return split{"": value}
}

// failures is 0 for a workload without errors, because that is a measurement, too.
func failures(t telemetry.Traffic) split {
	if len(t.Errors) == 0 {
		return split{"": 0}
	}
	return t.Errors
}

func answered(t telemetry.Traffic) split {
	rates := split{}
	for _, target := range t.Targets {
		rates[target.Target] += target.Rate
	}
	return rates
}

func statuses(t telemetry.Traffic) split {
	rates := split{}
	for code, count := range t.Statuses {
		rates[code] = t.Achieved * float64(count) / float64(max(t.Completed, 1))
	}
	return rates
}

// sent and outcomes use the latest counts of a link, because its other figures hold still for many seconds. Those are
// only used if the wire has not reported since the previous Snapshot, so that a view does not flicker.
func sent(r telemetry.Requests) split {
	switch {
	case r.Latest.Period > 0:
		return split{"": float64(r.Latest.Sent) / r.Latest.Period.Seconds()}
	case r.Period > 0:
		return split{"": r.Rate}
	}
	return nil
}

func outcomes(r telemetry.Requests) split {
	var ended, failed, unanswered float64
	switch c := r.Latest; {
	case c.Period > 0:
		seconds := c.Period.Seconds()
		ended, failed, unanswered = float64(c.Ended)/seconds, float64(c.Failed)/seconds, float64(c.Unanswered)/seconds
	case r.Period <= 0:
		return nil
	case r.ErrorRate != nil:
		ended, failed, unanswered = r.Rate, *r.ErrorRate*r.Rate, r.Unanswered
	}
	return split{"ok": max(ended-failed, 0), "failed": max(failed-unanswered, 0), "unanswered": unanswered}
}

func operations(r telemetry.Requests) split {
	rates := split{}
	for _, o := range r.Operations {
		rates[o.Name] = o.Rate
	}
	return rates
}
