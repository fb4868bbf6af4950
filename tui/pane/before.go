package pane

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/history"
)

// Number of Snapshots before a fault that are averaged, and the minimum for a comparison.
const (
	beforeSamples    = 20
	minBeforeSamples = 4
)

// before returns a workload's results before the oldest active fault, for comparison with the current ones. It returns
// nil if no fault is active or if the dashboard was opened later.
func before(d Data, w *history.Workload) []piece {
	var since time.Time
	for _, f := range d.Snapshot.Faults {
		if since.IsZero() || f.Start.Before(since) {
			since = f.Start
		}
	}
	if since.IsZero() {
		return nil
	}
	var calm []int // distances from the end of the Snapshots before it that no other fault affected
	for i := len(d.History.Times) - 1; i >= 0 && len(calm) < beforeSamples; i-- {
		if at := d.History.Times[i]; at.Before(since) && !faulty(d.History.Faults, at) {
			calm = append(calm, len(d.History.Times)-i)
		}
	}
	mean := func(s *history.Series) (float64, int) {
		values := s.Last(len(d.History.Times))
		sum, n := 0.0, 0
		for _, back := range calm {
			if back <= len(values) && !math.IsNaN(values[len(values)-back]) {
				sum, n = sum+values[len(values)-back], n+1
			}
		}
		return sum / float64(max(n, 1)), n
	}
	achieved, n := mean(&w.Achieved)
	if n < minBeforeSamples || achieved <= 0 {
		return nil
	}
	failed, _ := mean(&w.Failed)
	out := []piece{say(cell.Dim, "before the fault "), say(cell.First, figure.Rate(achieved)),
		say(cell.Plain, "  "+figure.Percent(failed/achieved)), say(cell.Dim, " errors")}
	if p99, n := mean(&w.P99); n > 0 {
		out = append(out, say(cell.Dim, "  p99 "), say(cell.Third, figure.Seconds(p99)))
	}
	return out
}

// recovery is the time after a fault during which its effects are still visible.
const recovery = 3 * time.Second

func faulty(faults []history.Span, at time.Time) bool {
	return slices.ContainsFunc(faults, func(f history.Span) bool {
		return !at.Before(f.Start) && (f.End.IsZero() || at.Before(f.End.Add(recovery)))
	})
}
