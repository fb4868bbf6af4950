package expect

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// functions lists the functions that reduce a window to one value.
var functions = []string{"avg", "max", "min", "first", "last", "increase", "count"}

// metric is one metric of a Snapshot.
type metric struct {
	name      string
	dimension Dimension
	labels    []string
	counter   bool // never decreases
	// fold is the default function for a window.
	fold fold
	// sampled metrics are read from Snapshots even if the totals of the run are known: they describe a moment, or need
	// exact histograms.
	sampled bool
	ofLinks bool     // it counts the requests on links
	needs   []string // required labels
	// check validates the values of labels. It may be nil.
	check func(labels map[string]string) error
	// of counts the requests if the metric is a fraction of them.
	of ofRequests
	// read returns the value, and false if this Snapshot does not have it.
	read func(s telemetry.Snapshot, labels map[string]string) (float64, bool)
}

// fold is how a metric is summarized over a window if the text names no function.
type fold string

const (
	foldMean     fold = "avg"
	foldLast     fold = "last"
	foldIncrease fold = "increase"
	foldMin      fold = "min"
	// foldRequests weights each sample by its number of requests. The result is the fraction of all requests in the
	// window.
	foldRequests fold = "requests"
	// foldHistogram merges the window's histograms, so that p99 covers all requests and is not an average of
	// percentiles.
	foldHistogram fold = "histogram"
)

func (c call) dimension() Dimension {
	if c.function == "count" {
		return Count
	}
	return c.metric.dimension
}

// neededExamples contains example values for required labels.
var neededExamples = map[string]string{"by": "v2", "than": "100ms", "code": "5xx"}

var (
	trafficLabels = []string{"workload"}
	answerLabels  = []string{"workload", "by"}
	nodeLabels    = []string{"node", "service"}
	linkLabels    = []string{"from", "to"}
)

// percentiles maps names of metrics to percentiles of a latency.
var percentiles = map[string]float64{"p50": 0.50, "p90": 0.90, "p95": 0.95, "p99": 0.99, "p999": 0.999}

// usualNames maps the names of other tools to those of metrics.
var usualNames = map[string]string{"mean": "mean_latency", "average": "mean_latency", "avg": "mean_latency", "min": "min_latency", "max": "max_latency",
	"median": "p50", "med": "p50", "latency": "p50", "throughput": "succeeded", "success": "errors", "error_rate": "errors"}

func lookupMetric(name string) (metric, error) {
	if m, known := metricsByName()[name]; known {
		return m, nil
	}
	if stat, ok := strings.CutPrefix(name, "stat:"); ok && stat != "" {
		return statMetric(name, stat), nil
	}
	if name == "" {
		return metric{}, fmt.Errorf("expected a metric, found the end of the text")
	}
	if guess := spelling.Nearest(name, slices.Concat(MetricNames(), slices.Collect(maps.Keys(usualNames)))); guess != "" || usualNames[name] != "" {
		return metric{}, fmt.Errorf("unknown metric %q: did you mean %s?", name, cmp.Or(usualNames[name], usualNames[guess], guess))
	}
	return metric{}, fmt.Errorf("unknown metric %q: use %s, or stat:NAME for a component's own statistics", name, strings.Join(MetricNames(), ", "))
}

// MetricNames returns the sorted names of the available metrics.
func MetricNames() []string { return slices.Sorted(maps.Keys(metricsByName())) }

var metricsByName = sync.OnceValue(func() map[string]metric {
	byName := map[string]metric{}
	for _, m := range metrics() {
		byName[m.name] = m
	}
	return byName
})

func metrics() []metric {
	traffic := func(name string, d Dimension, f fold, read func(telemetry.Traffic) float64) metric {
		return metric{name: name, dimension: d, labels: trafficLabels, fold: f, read: overTraffic(read)}
	}
	node := func(name string, d Dimension, f fold, read func(telemetry.Node) (float64, bool)) metric {
		return metric{name: name, dimension: d, labels: nodeLabels, fold: f, read: overNodes(read)}
	}
	list := []metric{
		traffic("asked", Rate, foldMean, func(t telemetry.Traffic) float64 { return t.Asked }),
		traffic("achieved", Rate, foldMean, func(t telemetry.Traffic) float64 { return t.Achieved }),
		traffic("succeeded", Rate, foldMean, func(t telemetry.Traffic) float64 { return t.Succeeded }),
		traffic("dropped", Rate, foldMean, func(t telemetry.Traffic) float64 { return t.Dropped }),
		sampled(traffic("in_flight", Count, foldMean, func(t telemetry.Traffic) float64 { return float64(t.InFlight) })),
		{name: "errors", dimension: Ratio, labels: slices.Concat(answerLabels, linkLabels), fold: foldRequests, of: failedRequests, read: ofRequests(failedRequests).read},
		{name: "share", dimension: Ratio, labels: answerLabels, needs: []string{"by"}, fold: foldRequests, of: answeredBy, read: ofRequests(answeredBy).read},
		sampled(metric{name: "slower", dimension: Ratio, labels: []string{"workload", "than"}, needs: []string{"than"}, check: checkSlower, fold: foldRequests, of: slowerThan, read: ofRequests(slowerThan).read}),
		{name: "status", dimension: Ratio, labels: []string{"workload", "code"}, needs: []string{"code"}, check: checkStatus, fold: foldRequests, of: withStatus, read: ofRequests(withStatus).read},
		{
			name: "misses", dimension: Ratio, labels: trafficLabels,
			fold: foldRequests, of: missedReads, read: ofRequests(missedReads).read,
		},
		{name: "mean_latency", dimension: Duration, labels: trafficLabels, fold: foldRequests, of: meanLatency, read: ofRequests(meanLatency).read},
		{name: "min_latency", dimension: Duration, labels: trafficLabels, fold: foldMin, read: minLatency},
		counter(traffic("sent", Count, foldIncrease, func(t telemetry.Traffic) float64 { return float64(t.TotalSent) })),
		counter(traffic("failed", Count, foldIncrease, func(t telemetry.Traffic) float64 { return float64(t.TotalFailed) })),
		node("cpu", Cores, foldMean, func(n telemetry.Node) (float64, bool) { return known(n.CPU) }),
		node("memory", Bytes, foldMean, func(n telemetry.Node) (float64, bool) { return knownInt(n.Memory) }),
		node("received", ByteRate, foldMean, func(n telemetry.Node) (float64, bool) { return known(n.Received) }),
		node("nodes_ready", Count, foldLast, func(n telemetry.Node) (float64, bool) { return truth(n.Health == telemetry.HealthReady), true }),
		node("nodes_down", Count, foldLast, func(n telemetry.Node) (float64, bool) { return truth(n.Health == telemetry.HealthDown), true }),
		node("leaders", Count, foldLast, func(n telemetry.Node) (float64, bool) { return truth(n.Role == "leader"), true }),
		{name: "leader_changes", dimension: Count, labels: nodeLabels, fold: foldIncrease, counter: true, read: leaderChanges},
		{name: "rate", dimension: Rate, labels: linkLabels, ofLinks: true, sampled: true, fold: foldRequests, of: sentOnLinks, read: ofRequests(sentOnLinks).read,
			check: func(labels map[string]string) error {
				if len(labels) == 0 {
					return fmt.Errorf("rate needs a link, such as rate{to=web}; for a workload, did you mean achieved?")
				}
				return nil
			}},
		{name: "link_bytes", dimension: ByteRate, labels: linkLabels, fold: foldMean, read: overLinks(func(l telemetry.Link) float64 {
			return l.Forward.BytesPerSecond + l.Backward.BytesPerSecond
		})},
		{name: "link_packets", dimension: Rate, labels: linkLabels, fold: foldMean, read: overLinks(func(l telemetry.Link) float64 {
			return l.Forward.PacketsPerSecond + l.Backward.PacketsPerSecond
		})},
		{name: "faults", dimension: Count, fold: foldLast, read: func(s telemetry.Snapshot, _ map[string]string) (float64, bool) {
			return float64(len(s.Faults)), true
		}},
	}
	for _, name := range []string{"p50", "p90", "p95", "p99", "p999", "max_latency"} {
		labels := trafficLabels
		if _, ok := percentiles[name]; ok {
			labels = slices.Concat(labels, linkLabels)
		}
		list = append(list, metric{name: name, dimension: Duration, labels: labels, fold: foldHistogram, read: latency(name)})
	}
	return list
}

func sampled(m metric) metric {
	m.sampled = true
	return m
}

func counter(m metric) metric {
	m.counter = true
	return m
}

func known(v *float64) (float64, bool) {
	if v == nil {
		return 0, false
	}
	return *v, true
}

func knownInt(v *int64) (float64, bool) {
	if v == nil {
		return 0, false
	}
	return float64(*v), true
}

func truth(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

// selected returns the workloads that match the labels.
func selected(s telemetry.Snapshot, labels map[string]string) []telemetry.Traffic {
	return slices.DeleteFunc(slices.Clone(s.Traffic), func(t telemetry.Traffic) bool {
		want, ok := labels["workload"]
		return ok && want != t.Workload
	})
}

// overTraffic adds up a value over the selected workloads.
func overTraffic(read func(telemetry.Traffic) float64) func(telemetry.Snapshot, map[string]string) (float64, bool) {
	return func(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
		chosen := selected(s, labels)
		var sum float64
		for _, t := range chosen {
			sum += read(t)
		}
		return sum, len(chosen) > 0
	}
}

// latency returns a percentile of one Snapshot. If there are several workloads, it is that of the slowest.
func latency(name string) func(telemetry.Snapshot, map[string]string) (float64, bool) {
	pick := map[string]func(telemetry.Latency) float64{
		"p50": func(l telemetry.Latency) float64 { return l.P50 }, "p90": func(l telemetry.Latency) float64 { return l.P90 },
		"p95": func(l telemetry.Latency) float64 { return l.P95 }, "p99": func(l telemetry.Latency) float64 { return l.P99 }, "p999": func(l telemetry.Latency) float64 { return l.P999 },
		"max_latency": func(l telemetry.Latency) float64 { return l.Max },
	}[name]
	return func(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
		worst, found := 0.0, false
		for _, t := range selected(s, labels) {
			if t.Latency.Count == 0 {
				continue
			}
			value := pick(t.Latency)
			if value == 0 && name == "p95" { // an older recording
				value, _ = period.Percentile(t.Histogram, percentiles[name])
			}
			worst, found = max(worst, value), true
		}
		return worst, found
	}
}

// minLatency returns the lowest latency of one Snapshot. Older recordings do not have it.
func minLatency(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
	best, found := 0.0, false
	for _, t := range selected(s, labels) {
		if lowest := t.Latency.Min; lowest > 0 && (!found || lowest < best) {
			best, found = lowest, true
		}
	}
	return best, found
}

func chosenNode(n telemetry.Node, labels map[string]string) bool {
	node, byNode := labels["node"]
	service, byService := labels["service"]
	return (!byNode || node == n.Name) && (!byService || service == n.Service)
}

// overNodes adds up a value over the selected nodes that have it.
func overNodes(read func(telemetry.Node) (float64, bool)) func(telemetry.Snapshot, map[string]string) (float64, bool) {
	return func(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
		var sum float64
		found := false
		for _, n := range s.Nodes {
			if !chosenNode(n, labels) {
				continue
			}
			if v, ok := read(n); ok {
				sum, found = sum+v, true
			}
		}
		return sum, found
	}
}

// leaderChanges returns the maximum number of changes that any selected member saw, because all members see the same
// changes.
func leaderChanges(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
	most, found := 0.0, false
	for _, n := range s.Nodes {
		if v, ok := n.Stats["leader_changes"]; ok && chosenNode(n, labels) {
			most, found = max(most, v), true
		}
	}
	return most, found
}

func statMetric(name, stat string) metric {
	return metric{name: name, dimension: Count, labels: nodeLabels, fold: foldMean, counter: true,
		read: overNodes(func(n telemetry.Node) (float64, bool) {
			v, ok := n.Stats[stat]
			return v, ok
		})}
}

// linkEnd returns the node for which a node's packets are counted: another one if it uses that one's network.
func linkEnd(s telemetry.Snapshot, name string) string {
	for _, n := range s.Nodes {
		if n.Name == name && n.NetworkOf != "" {
			return n.NetworkOf
		}
	}
	return name
}

func overLinks(read func(telemetry.Link) float64) func(telemetry.Snapshot, map[string]string) (float64, bool) {
	return func(s telemetry.Snapshot, labels map[string]string) (float64, bool) {
		var sum float64
		found := false
		from, byFrom := labels["from"]
		to, byTo := labels["to"]
		from, to = linkEnd(s, from), linkEnd(s, to)
		for _, l := range s.Links {
			if (byFrom && from != l.From) || (byTo && to != linkEnd(s, l.To)) || l.Loopback {
				continue
			}
			sum, found = sum+read(l), true
		}
		return sum, found
	}
}
