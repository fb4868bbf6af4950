package experiment

import (
	"math"
	"strconv"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// declaredTotal matches the end of a name such as "lost updates, out of 300".
var declaredTotal = lazyre.New(`, (?:out )?of (\d+)$`)

// Name returns the name of a figure without its total, which the rows show.
func Name(figure string) string { return declaredTotal.ReplaceAllString(figure, "") }

// totalIn measures the total that an experiment declares. It returns 0 if there is none, or if it was not measured.
func totalIn(e format.Experiment, window expect.Run) float64 {
	value, isDeclared := valueOf(e.Total)
	if !isDeclared {
		return 0
	}

	total, _ := value.Measure(window)
	return total
}

// total returns the number that a count is a part of, or 0 if there is none. A fixed total ends the figure's name.
// Failed requests are a part of those that were due, unless another total was measured.
func (r Result) total(e format.Experiment) float64 {
	if UnitOf(e) != "" || r.AtLeast {
		return 0
	}

	total := r.Total
	if found := declaredTotal.FindStringSubmatch(e.Figure); found != nil {
		total, _ = strconv.ParseFloat(found[1], 64) // it has only digits
	} else if total == 0 && r.countsFailures(e) {
		total = float64(r.Requests)
	}

	if r.Value < 0 || r.Value > total || r.Value != math.Trunc(r.Value) {
		return 0
	}
	return total
}

func (r Result) countsFailures(e format.Experiment) bool {
	return subjectOf(e).Aspect == expect.AboutFailures && r.Value == float64(r.Failed)
}

// Whole returns the value of a full bar: 1 for a percentage, and the total of a count. It returns 0 if the figure has
// no natural limit.
func (r Result) Whole(e format.Experiment) float64 {
	if UnitOf(e) == "%" {
		return max(r.Value, 1)
	}
	return r.total(e)
}

// ofTotal returns a text such as "187 of 1,129" or "all 64".
func ofTotal(count, total float64) string {
	if count == total && total > 1 {
		return "all " + withCommas(total)
	}
	return withCommas(count) + " of " + withCommas(total)
}

func withCommas(count float64) string {
	digits := strconv.FormatFloat(count, 'f', 0, 64)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}
