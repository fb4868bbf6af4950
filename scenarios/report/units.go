package report

import (
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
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

// marks returns the positions of about n lines on an axis from 0 to most.
func marks(most float64, n int) []float64 { return axis.Ticks(most, axis.Step(most, n)) }
