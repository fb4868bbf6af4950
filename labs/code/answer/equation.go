package answer

import (
	"fmt"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// equation matches a calculation with its result.
var equation = lazyre.New(`^(.*[\d½⅓⅔¼¾].*?) ?[=≈] ?(.+)$`)

// roundingError is the part of a result by which people round it.
const roundingError = 0.05

// readings returns every value that a text can mean in the unit of a question, the largest first. Of an equation, it
// returns those of the right side that the left side agrees with.
func readings(ex format.Exercise, text string) ([]float64, error) {
	sides := equation.FindStringSubmatch(text)
	if sides == nil {
		return quantities(ex, text)
	}

	results, err := quantities(ex, sides[2])
	if err != nil {
		return nil, err
	}
	left, err := readings(ex, sides[1])
	if err != nil {
		return nil, err
	}
	withUnit, _ := readings(ex, sides[1]+" "+quantityIn(sides[2])[5]) // only the result may have one

	results = slices.DeleteFunc(results, func(result float64) bool {
		agrees := func(v float64) bool { return math.Abs(v-result) <= roundingError*math.Abs(result) }
		return !slices.ContainsFunc(slices.Concat(left, withUnit), agrees)
	})
	if len(results) == 0 {
		return nil, fmt.Errorf("the two sides of %q differ: give only the result", text)
	}
	return results, nil
}
