package series

import (
	"errors"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Condition is a query whose comparison applies to the sum of its numbers, and not to each of them.
type Condition struct{ query Query }

// ParseCondition reads a condition such as `failures{workload=shop} > 20`.
func ParseCondition(text string) (Condition, error) {
	q, err := Parse(text)
	if err == nil && !q.Compares() {
		err = errors.New("a condition needs a comparison, such as failures{workload=shop} > 20")
	}
	return Condition{q}, err
}

// Sum adds up the numbers that the condition selects in a Snapshot. It returns false if they were not measured.
func (c Condition) Sum(s telemetry.Snapshot) (sum float64, measured bool) {
	return Query{metric: c.query.metric, filters: c.query.filters}.Sum(s)
}

// Sum adds up the points of a Snapshot. It returns false if they were not measured.
func (q Query) Sum(s telemetry.Snapshot) (sum float64, measured bool) {
	points := q.Read(s)
	for _, p := range points {
		sum += p.Value
	}
	return sum, len(points) > 0 || q.measuresNone(s)
}

// measuresNone reports whether a Snapshot without points shows that there are none. A workload that has no failures
// was measured, and one that does not run was not.
func (q Query) measuresNone(s telemetry.Snapshot) bool {
	m := q.metric
	if m.subjects == nil {
		return false
	}
	return len(Query{metric: *m.subjects, filters: q.Unsplit().filters}.Read(s)) > 0
}

// MetBy reports whether a sum meets the condition.
func (c Condition) MetBy(sum float64) bool { return c.query.compare(sum) }
