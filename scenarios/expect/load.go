package expect

import "github.com/ddsctl/ddsctl/internal/judge/load"

// quantities contains the metrics that waiting for a processor changes in one direction.
var quantities = map[string]load.Quantity{
	"min_latency": load.Latency, "mean_latency": load.Latency, "p50": load.Latency,
	"p90": load.TailLatency, "p95": load.TailLatency, "p99": load.TailLatency, "p999": load.TailLatency,
	"max_latency": load.TailLatency,
	"achieved":    load.Throughput, "succeeded": load.Throughput,
	"slower": load.SlowShare, "errors": load.FailedShare,
}

func (c call) quantity() load.Quantity {
	q := quantities[c.metric.name]
	switch {
	case c.function == "count", c.function == "increase":
		return load.Other
	case c.function == "max" && q == load.Latency:
		return load.TailLatency
	}
	return q
}

// Quantity returns how a busy machine changes the value.
func (v Value) Quantity() load.Quantity { return v.call.quantity() }

// InDoubt reports whether a disturbance of the measurement can have changed the verdict of a result of Judge.
func (e Expectation) InDoubt(r Result, d load.Disturbance) bool {
	q := e.call.quantity()
	exactCount := q == load.Other && e.op == "=="
	if r.Verdict == Unknown || r.Value == nil || exactCount {
		return false
	}
	return d.Explains(q, *r.Value, e.bound, func(value float64) bool { return compare(value, e.op, e.bound) })
}
