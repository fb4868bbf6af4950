// Package expect implements the small, typed language for the expectations of a scenario, and evaluates them over the
// Snapshots of a run:
//
//	p99 < 50ms during steady
//	errors < 0.1% after heal within 5s
//	max(cpu{node=twemproxy}) < 0.9
//	increase(commands{service=redis-1}) > 1000 between cut and heal
//	leader_changes == 1
//
// A step can wait for a condition, such as `errors > 5% for 3s`.
//
// An expression is a metric, with optional labels and an optional function that summarizes it. Each metric has a
// dimension (duration, ratio, rate, bytes, cores, count). Comparing it with a value of another dimension is an error at
// compile time. If a window contains no data, the verdict is Unknown, never Holds.
package expect

import (
	"fmt"
	"slices"
	"time"
)

// Verdict is the result of an expectation. Without a measurement, it is Unknown.
type Verdict string

// The verdicts.
const (
	Holds   Verdict = "holds"
	Fails   Verdict = "fails"
	Unknown Verdict = "unknown"
)

// Expectation is a compiled expectation.
type Expectation struct {
	text   string
	call   call
	op     string
	bound  float64
	window window
}

// String returns the source text.
func (e Expectation) String() string { return e.text }

// Dimension returns the dimension of the expectation's metric.
func (e Expectation) Dimension() Dimension { return e.call.dimension() }

// Bound returns the comparison, such as "<", and the value that it compares with, with its unit.
func (e Expectation) Bound() (operator, value string) { return e.op, e.Dimension().format(e.bound) }

// OfTraffic reports whether the expectation is about traffic, and not about a lab's nodes, links or faults.
func (e Expectation) OfTraffic() bool { return slices.Contains(e.call.metric.labels, "workload") }

// call is a metric with its labels and the function that summarizes the window. If the function is "", the metric's
// default applies.
type call struct {
	function string
	metric   metric
	labels   map[string]string
}

// windowKind is the kind of a window, which selects a part of the run.
type windowKind int

const (
	wholeRun  windowKind = iota
	during               // a named phase
	after                // starts at a mark; with within, the expectation must become true in that time and stay true
	between              // lies between two marks
	sustained            // a condition: it has been true for this long
)

type window struct {
	kind     windowKind
	from, to string // phase or marks
	within   time.Duration
}

// Span is a named part of a run.
type Span struct {
	Start time.Time
	End   time.Time // zero until it ends
}

// Result is the result of one expectation.
type Result struct {
	Text    string  `json:"expectation"`
	Verdict Verdict `json:"verdict"`
	// Expected and Measured are formatted values with units. Measured is "" if there was no measurement.
	Expected string `json:"expected"`
	Measured string `json:"measured"`
	// Value is the measured value in the dimension's base unit.
	Value *float64 `json:"value,omitempty"`
	// From and To are the bounds of the evaluated window, since the start of the run.
	From time.Duration `json:"from_ns"`
	To   time.Duration `json:"to_ns"`
	// When is the time of the decisive sample since the start of the run, if there is one.
	When *time.Duration `json:"when_ns,omitempty"`
	Why  string         `json:"why,omitempty"` // the reason if the verdict is Unknown or a recovery took too long
	// Busy reports whether the verdict is Unknown because the machine was busy.
	Busy bool `json:"-"`
}

// Compile compiles an expectation.
func Compile(text string) (Expectation, error) {
	e, err := parse(text, false)
	if err != nil {
		return Expectation{}, fmt.Errorf("expectation %q: %w", text, err)
	}
	return e, nil
}

// CompileCondition compiles a condition such as `errors > 5% for 3s`, which is evaluated during the run.
func CompileCondition(text string) (Expectation, error) {
	e, err := parse(text, true)
	if err != nil {
		return Expectation{}, fmt.Errorf("condition %q: %w", text, err)
	}
	return e, nil
}

// compare evaluates value OP bound.
func compare(value float64, op string, bound float64) bool {
	switch op {
	case "<":
		return value < bound
	case "<=":
		return value <= bound
	case ">":
		return value > bound
	case ">=":
		return value >= bound
	case "==":
		return value == bound
	case "!=":
		return value != bound
	}
	return false
}
