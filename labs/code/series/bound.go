package series

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Bound is a comparison with a number, such as "> 5%".
type Bound struct {
	// Operator is one of <, <=, >, >=, == and !=.
	Operator string
	// Limit is a fraction for a percentage, and in seconds for a duration.
	Limit float64
}

var boundSyntax = lazyre.New(`^\s*([<>]=?|[=!]=)\s*(\S+?)\s*(%?)\s*$`)

// ParseBound reads a comparison with a number, a percentage or a duration.
func ParseBound(text string) (Bound, error) {
	wrong := fmt.Errorf(`%q is not a comparison such as "> 0", "> 5%%" or ">= 250ms"`, text)
	parts := boundSyntax.FindStringSubmatch(text)
	if parts == nil {
		return Bound{}, wrong
	}

	b := Bound{Operator: parts[1]}
	if number, err := strconv.ParseFloat(parts[2], 64); err == nil && !math.IsNaN(number) && !math.IsInf(number, 0) {
		b.Limit = number
		if parts[3] != "" {
			b.Limit /= 100
		}
		return b, nil
	}

	d, err := time.ParseDuration(parts[2] + parts[3])
	if err != nil {
		return Bound{}, wrong
	}
	b.Limit = d.Seconds()
	return b, nil
}

// MetBy reports whether a value meets the comparison.
func (b Bound) MetBy(value float64) bool {
	switch {
	case b.Operator == "!=":
		return value != b.Limit
	case value == b.Limit:
		return strings.HasSuffix(b.Operator, "=")
	case value < b.Limit:
		return strings.HasPrefix(b.Operator, "<")
	}
	return strings.HasPrefix(b.Operator, ">")
}
