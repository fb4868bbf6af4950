package series

import "strings"

// Kind says how the values of a metric in several Snapshots become one.
type Kind int

const (
	// Gauge is an amount at one moment. Its mean would be a number that the lab never had.
	Gauge Kind = iota
	// Rate is counted per second, and can be averaged.
	Rate
	// Quantile is read from the histograms of all requests, and never averaged.
	Quantile

	// byUnit is the kind of a component's own statistics: a lab declares a rate with a unit that ends in /s.
	byUnit
)

// Kind returns the kind of the query's values. unit is the one that the lab has declared for them.
func (q Query) Kind(unit string) Kind {
	switch {
	case q.compare != nil:
		return Gauge
	case q.sides != nil && q.sides[0].Kind(unit) == q.sides[1].Kind(unit):
		return q.sides[0].Kind(unit)
	case q.metric.kind != byUnit:
		return q.metric.kind
	case strings.HasSuffix(unit, "/s"):
		return Rate
	}
	return Gauge
}

// IsQuantile reports whether a condition compares a quantile.
func (c Condition) IsQuantile() bool { return c.query.metric.kind == Quantile }

func (m metric) as(kind Kind) metric {
	m.kind = kind
	return m
}
