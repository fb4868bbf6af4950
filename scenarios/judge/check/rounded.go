package check

import (
	"strconv"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

var leadingDecimal = lazyre.New(`^\d+\.\d+`)

// Rounded returns what was measured, rounded like the number of a prediction.
func Rounded(r Result) string {
	if r.Value == nil {
		return r.Measured
	}
	return leadingDecimal.ReplaceAllStringFunc(r.Measured, func(digits string) string {
		v, _ := strconv.ParseFloat(digits, 64) // the pattern is a number
		return numfmt.PreciseCount(numfmt.Rounded(v))
	})
}
