package experiment

import (
	"math"
	"regexp"
	"strconv"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// declaredTotal matches the end of a name such as "lost updates, out of 300".
var declaredTotal = regexp.MustCompile(`, (?:out )?of (\d+)$`)

// Name returns the name of a figure without its total, which the rows show.
func Name(figure string) string { return declaredTotal.ReplaceAllString(figure, "") }

// total returns the number that a count is a part of, or 0 if there is none. For failed requests, it is the number of
// requests that were due. Any other figure declares it in its name.
func (r Result) total(e format.Experiment) float64 {
	if UnitOf(e) != "" || r.AtLeast {
		return 0
	}

	var total float64
	if found := declaredTotal.FindStringSubmatch(e.Figure); found != nil {
		total, _ = strconv.ParseFloat(found[1], 64) // it has only digits
	} else if subjectOf(e).Aspect == expect.AboutFailures && r.Value == float64(r.Failed) {
		total = float64(r.Requests)
	}

	if r.Value < 0 || r.Value > total || r.Value != math.Trunc(r.Value) {
		return 0
	}
	return total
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
