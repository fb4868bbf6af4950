package numfmt

import (
	"math"
	"strconv"
	"strings"
)

// WithUnit formats a value in the unit of a view. For %, the value is a fraction.
func WithUnit(value float64, unit string) string {
	switch unit {
	case "/s":
		return Rate(value)
	case "s":
		return Seconds(value)
	case "B":
		return Bytes(value)
	case "B/s":
		return ByteRate(value)
	case "%":
		return Percent(value)
	}
	if ExactCount(value) == "1" {
		unit = singular(unit)
	}
	return strings.TrimSpace(ExactCount(value) + " " + unit)
}

// singular returns the singular of a regular plural, and any other text as it is.
func singular(unit string) string {
	switch {
	case strings.ContainsAny(unit, " /") || strings.HasSuffix(unit, "ss"):
		return unit
	case strings.HasSuffix(unit, "ies"):
		return strings.TrimSuffix(unit, "ies") + "y"
	case strings.HasSuffix(unit, "sses"), strings.HasSuffix(unit, "tches"):
		return strings.TrimSuffix(unit, "es")
	}
	return strings.TrimSuffix(unit, "s")
}

// ExactCount keeps short whole numbers exact, because the difference of one item can be the point.
func ExactCount(value float64) string {
	if value == math.Trunc(value) && math.Abs(value) < 10_000 {
		return strconv.Itoa(int(value))
	}
	return Count(value)
}
