package expect

import "github.com/ddsctl/ddsctl/scenarios/judge/hostload"

// quantities contains the metrics that waiting for a processor changes in one direction.
var quantities = map[string]hostload.Quantity{
	"min_latency": hostload.Latency, "mean_latency": hostload.Latency, "p50": hostload.Latency,
	"p90": hostload.TailLatency, "p95": hostload.TailLatency, "p99": hostload.TailLatency, "p999": hostload.TailLatency,
	"max_latency": hostload.TailLatency,
	"achieved":    hostload.Throughput, "succeeded": hostload.Throughput,
	"slower": hostload.SlowShare, "errors": hostload.FailedShare,
}

func (c call) quantity() hostload.Quantity {
	q := quantities[c.metric.name]
	switch {
	case c.function == "count", c.function == "increase":
		return hostload.Other
	case c.function == "max" && q == hostload.Latency:
		return hostload.TailLatency
	}
	return q
}

// Quantity returns how a busy machine changes the value.
func (v Value) Quantity() hostload.Quantity { return v.call.quantity() }

// InDoubt reports whether a disturbance of the measurement can have changed the verdict of a result of Judge.
func (e Expectation) InDoubt(r Result, d hostload.Disturbance) bool {
	q := e.call.quantity()
	exactCount := q == hostload.Other && e.op == "=="
	if r.Verdict == Unknown || r.Value == nil || exactCount {
		return false
	}
	return d.Explains(q, *r.Value, e.bound, func(value float64) bool { return compare(value, e.op, e.bound) })
}
