package pane

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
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
	windows := windowsOf(w, calm)
	if len(windows) < minBeforeSamples {
		return nil
	}
	all := period.SummaryTraffic(windows)
	if all.Achieved <= 0 {
		return nil
	}

	length := numfmt.Duration(max(time.Duration(len(windows))*d.Snapshot.Window, time.Second).Round(time.Second))
	out := []piece{say(cell.Dim, length+" before fault "), say(cell.First, numfmt.Rate(all.Achieved)),
		say(cell.Plain, "  "+numfmt.Percent(all.ErrorRate())), say(cell.Dim, " errors")}
	if all.Latency.P99 > 0 {
		out = append(out, say(cell.Dim, "  p99 "), say(cell.Third, numfmt.Seconds(all.Latency.P99)))
	}
	return out
}

// windowsOf returns what a workload has measured at some distances from the end of its history.
func windowsOf(w *history.Workload, distances []int) (windows []telemetry.Traffic) {
	for _, back := range distances {
		achieved := w.Achieved.Last(back)
		if len(achieved) < back || math.IsNaN(achieved[0]) {
			continue
		}

		t := telemetry.Traffic{Achieved: achieved[0], Succeeded: achieved[0] - w.Failed.Last(back)[0]}
		if back <= len(w.Histograms) {
			t.Histogram = w.Histograms[len(w.Histograms)-back]
		}
		if p99 := w.P99.Last(back)[0]; !math.IsNaN(p99) {
			t.Latency.P99 = p99
		}
		windows = append(windows, t)
	}
	return windows
}

// recovery is the time after a fault during which its effects are still visible.
const recovery = 3 * time.Second

func faulty(faults []history.Span, at time.Time) bool {
	return slices.ContainsFunc(faults, func(f history.Span) bool {
		return !at.Before(f.Start) && (f.End.IsZero() || at.Before(f.End.Add(recovery)))
	})
}
