package numfmt

import (
	"fmt"
	"math"
	"strconv"
	"time"
)

// PreciseCount formats a number with three significant digits, without trailing zeros: 0.005, 1.5, 53.3, 12.3k. Whole
// numbers below 10,000 are exact.
func PreciseCount(v float64) string {
	unit := ""
	if math.Abs(v) >= 9999.5 {
		v, unit = scale(v, "", "k", "M", "G", "T", "P")
	}
	if !finite(v) || math.Abs(v) >= 99.95 {
		return digits(v) + unit
	}
	return strconv.FormatFloat(v, 'g', 3, 64) + unit
}

// Rounded returns a measurement with two significant digits, like the figures of the dashboard beside it. It keeps all
// whole digits, and those that tell 99.7 from 100.
func Rounded(v float64) float64 {
	switch size := math.Abs(v); {
	case size == 0, size > 99 && size < 100:
		return v
	case size >= 10:
		return math.Round(v)
	default:
		scale := math.Pow(10, 1-math.Floor(math.Log10(size))) // a whole number, so that 5.6 is exactly that
		return math.Round(v*scale) / scale
	}
}

// PreciseSeconds formats a duration in seconds with three significant digits.
func PreciseSeconds(s float64) string {
	switch {
	case s == 0:
		return "0"
	case s < 999.5e-6:
		return threeDigits(s*1e6) + " µs"
	case s < 0.9995:
		return threeDigits(s*1e3) + " ms"
	case s < 999.5:
		return threeDigits(s) + " s"
	}
	return time.Duration(s * float64(time.Second)).Round(time.Second).String()
}

// PreciseRate formats a number of requests per second.
func PreciseRate(perSecond float64) string {
	if perSecond >= 1000 || perSecond == math.Trunc(perSecond) {
		return fmt.Sprintf("%.0f/s", perSecond)
	}
	return threeDigits(perSecond) + "/s"
}

// PrecisePercent formats a fraction from 0 to 1. It does not round small values to 0 % or large ones to 100 %.
func PrecisePercent(share float64) string {
	switch {
	case share == 0 || share == 1:
		return fmt.Sprintf("%.0f %%", share*100)
	case share < 0.0001:
		return "<0.01 %"
	case share > 0.9999:
		return ">99.99 %"
	}
	return fmt.Sprintf("%.2f %%", share*100)
}

// threeDigits formats a number with three significant digits.
func threeDigits(v float64) string {
	switch {
	case v >= 99.95:
		return fmt.Sprintf("%.0f", v)
	case v >= 9.995:
		return fmt.Sprintf("%.1f", v)
	}
	return fmt.Sprintf("%.2f", v)
}
