package report

import (
	"math"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// unit formats a value for display.
type unit func(float64) string

// unitOf returns the function that formats values of a dimension.
func unitOf(d expect.Dimension) unit {
	switch d {
	case expect.Duration:
		return numfmt.PreciseSeconds
	case expect.Ratio:
		return func(v float64) string { return numfmt.PreciseCount(v*100) + " %" }
	case expect.Rate:
		return perSecond
	case expect.ByteRate:
		return numfmt.ByteRate
	case expect.Bytes:
		return numfmt.Bytes
	default:
		return numfmt.PreciseCount
	}
}

// perSecond formats a rate with as many digits as the marks of an axis need.
func perSecond(v float64) string { return numfmt.PreciseCount(v) + "/s" }

// clock formats a time since the start of a run.
func clock(d time.Duration) string {
	if d < time.Minute {
		return numfmt.PreciseCount(max(d, 0).Round(10*time.Millisecond).Seconds()) + "s"
	}
	return numfmt.Duration(d)
}

// step returns a round distance between the lines of an axis with the maximum most, for about n lines.
func step(most float64, n int) float64 {
	if most <= 0 {
		return 1
	}
	raw := most / float64(n)
	power := math.Pow(10, math.Floor(math.Log10(raw)))
	for _, m := range []float64{1, 2, 5, 10} {
		if raw <= m*power {
			return m * power
		}
	}
	return 10 * power
}

// marks returns the positions of about n lines on an axis from 0 to most. The last one may be exactly at the end,
// despite rounding errors.
func marks(most float64, n int) []float64 {
	var marks []float64
	distance := step(most, n)
	for i := 0; float64(i)*distance <= most*1.0001; i++ {
		marks = append(marks, float64(i)*distance)
	}
	return marks
}
