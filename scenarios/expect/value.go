package expect

import (
	"fmt"
	"slices"
)

// Value is a compiled expression without a comparison, such as errors{workload=shop} or max(p99).
type Value struct {
	text   string
	call   call
	window window
}

// CompileValue compiles an expression with an optional window.
func CompileValue(text string) (Value, error) {
	fail := func(err error) (Value, error) { return Value{}, fmt.Errorf("value %q: %w", text, err) }
	if len(text) > maxText {
		return fail(fmt.Errorf("longer than %d bytes", maxText))
	}
	p := &parser{tokens: lex(text)}
	c, err := p.call()
	if err != nil {
		return fail(err)
	}
	w, err := p.window(false)
	if err != nil {
		return fail(err)
	}
	if p.peek() != "" {
		return fail(fmt.Errorf("unexpected %s at the end", shown(p.peek())))
	}
	return Value{text: text, call: c, window: w}, nil
}

// String returns the source text.
func (v Value) String() string { return v.text }

// Dimension returns the dimension of the value. Numbers are in its base unit.
func (v Value) Dimension() Dimension { return v.call.dimension() }

// Subject returns what the value is about.
func (v Value) Subject() Subject {
	s := Subject{Workload: v.call.labels["workload"], Final: v.call.function == "last"}
	s.Peak = v.call.function == "max"
	if !v.call.metric.ofLinks {
		s.Percentile = percentiles[v.call.metric.name]
	}

	switch name := v.call.metric.name; {
	case !slices.Contains(v.call.metric.labels, "workload"):
		s.Aspect = AboutLab
	case name == "failed", name == "errors" && v.call.labels["by"] == "":
		s.Aspect = AboutFailures
	case name == "succeeded":
		s.Aspect = AboutSuccesses
	case name == "status":
		s.Aspect = AboutStatuses
	case name == "misses":
		s.Aspect = AboutMisses
	case name == "share":
		s.Aspect = AboutServers
	case v.call.ofLatencies():
		s.Aspect = AboutLatency
	default:
		s.Aspect = AboutTraffic
	}
	return s
}

// Measure returns the value over a run, and false if there was no measurement. A request belongs to the window in which
// it was due. Until that is Settled, the value describes the requests that ended in it, like a live display.
func (v Value) Measure(run Run) (float64, bool) {
	from, to, err := v.window.bounds(run)
	if err != nil || v.window.within > 0 {
		return 0, false
	}
	if value, _, ok := v.call.total(run, v.window); ok {
		return value, true
	}
	c, samples := v.call, v.call.samples(run, from, to)
	if p, ok := c.period(run, v.window); ok && p.Settled && !p.Incomplete {
		c, samples = c.over(p, nil)
	}
	value, _, ok := c.sumUp(samples)
	return value, ok
}

// Windowed reports whether the text has its own window.
func (v Value) Windowed() bool { return v.window.kind != wholeRun }
