package series

import (
	"errors"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// arithmetic matches a metric with its filters, an operator between spaces, and the rest of a query.
var arithmetic = lazyre.New(`^\s*([^\s{}<>=!]+\s*(?:\{.*?\})?)\s+([-+*/])\s+(.+)$`)

// difference returns a query with one number: the sum of the left side, minus that of the right one. If a side was not
// measured, it has no number. A comparison after the right side applies to the result.
func difference(left, operator, right string) (Query, error) {
	if operator != "-" || arithmetic.MatchString(right) {
		return Query{}, errors.New("the only arithmetic is the difference of two metrics: stat:sent - stat:done")
	}
	a, err := Parse(left)
	if err != nil {
		return Query{}, err
	}
	b, err := Parse(right)
	if err != nil {
		return Query{}, err
	}
	read := func(s telemetry.Snapshot, found func(Point)) {
		whole, hasWhole := a.Sum(s)
		part, hasPart := Condition{b}.Sum(s)
		if hasWhole && hasPart {
			found(Point{Value: whole - part})
		}
	}
	return Query{metric: metric{kind: byUnit, read: read}, compare: b.compare, sides: []Query{a, b}}, nil
}
