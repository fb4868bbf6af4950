package exercise

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// loadTimeout is how long after its start a stream may take to report the load of a very busy machine.
	loadTimeout = 15 * time.Second
	// minLoadReadings is the number of readings from which a phase counts by itself. A single one may be a spike.
	minLoadReadings = 4
)

// awaitLoad waits for the first reading of the machine's load, and returns its time, or zero if there is none. It comes
// from the lab's wire, as do the first figures of the nodes. A quick check may end before it.
func (c *collector) awaitLoad(ctx context.Context) (first time.Time) {
	noWire := func(s telemetry.Source) bool { return s.Name == "wire" && s.State == telemetry.SourceAbsent }
	_ = c.seen.Await(ctx, time.Time{}, c.watched.Add(loadTimeout), func(s telemetry.Snapshot) bool {
		if s.Busy != nil {
			first = s.Time
		}
		return s.Busy != nil || slices.ContainsFunc(s.Sources, noWire)
	})
	return first
}

// load returns the mean load of the machine since begin, or that of the part before or after split if it is higher.
// If there is no reading since begin, it returns the latest one. It returns nil if there is none.
func (c *collector) load(begin, split time.Time) *float64 {
	var latest *float64
	var before, after []float64
	for _, s := range c.seen.Since(time.Time{}) {
		switch {
		case s.Busy == nil:
			continue
		case s.Time.After(begin) && s.Time.After(split):
			after = append(after, *s.Busy)
		case s.Time.After(begin):
			before = append(before, *s.Busy)
		}
		latest = s.Busy
	}
	if len(before)+len(after) == 0 {
		return latest
	}
	highest := mean(slices.Concat(before, after))
	for _, phase := range [][]float64{before, after} {
		if len(phase) >= minLoadReadings {
			highest = max(highest, mean(phase))
		}
	}
	return &highest
}

func mean(values []float64) float64 {
	sum := 0.0
	for _, v := range values {
		sum += v
	}
	return sum / float64(len(values))
}
