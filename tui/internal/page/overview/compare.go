package overview

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	drawn "github.com/ddsctl/ddsctl/internal/judge/diagram"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/internal/judge/summary"
	"github.com/ddsctl/ddsctl/internal/series"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

const (
	// compareWindow is the longest period over which the results before and after a change are averaged.
	compareWindow = 4 * time.Second
	// settleTime is how long after a change Snapshots still count requests from before it.
	settleTime = 1500 * time.Millisecond
	// burstFactor is the factor by which a peak must exceed the rates before and after it to count as a burst.
	burstFactor = 3
)

// reading is a measured result with its name.
type reading struct {
	name, value string
	ink         cell.Ink
}

// readings returns the latest results that were measured entirely after a time. It leaves out those that were not.
func (t *tryList) readings(j *action.Job, after time.Time) (all []reading) {
	window := t.Lab.Feed.Snapshot.Time.Add(-compareWindow)
	seen := t.Lab.Feed.Since(slices.MaxFunc([]time.Time{after.Add(settleTime), window}, time.Time.Compare))
	if len(seen) == 0 || t.Lab.ViewsWithheld() {
		return nil
	}
	scene := moment.Scene{Seen: seen}
	scene.Found.Window = workload.Duration(compareWindow)

	if own := t.ownFigure(j); own != nil {
		all = ownReading(scene, *own)
	}
	for _, f := range t.Lab.Feed.Outcome.Figures() {
		all = append(all, reading{f.Label, f.Value, styled.OutcomeInk(f)})
	}
	return append(all, trafficReadings(seen)...)
}

// ownFigure returns the figure that the lab declares for a job, or nil.
func (t *tryList) ownFigure(j *action.Job) *format.Figure {
	if len(t.Lab.Design.Entries) == 0 {
		return j.Entry.Compare
	}
	return cmp.Or(j.Entry.Compare, t.Lab.Design.Entries[0].Compare)
}

// ownReading measures the figure that a lab declares.
func ownReading(scene moment.Scene, f format.Figure) []reading {
	value, measured := scene.Measure(f.Value, f.Unit)
	if !measured {
		return nil
	}
	unit, _ := series.BaseUnit(f.Value, f.Unit)
	return []reading{{f.Figure, figure.WithUnit(value, unit), cell.Title}}
}

// passedPeak returns the text for a burst that followed a job and has ended, or "" if there was none. Without it, the
// comparison would hide brief damage, such as lost sessions.
func (t *tryList) passedPeak(j *action.Job, f format.Figure) string {
	query, err := series.Parse(f.Value)
	if err != nil || query.Kind(f.Unit) != series.Rate {
		return ""
	}

	highest := func(from, to time.Time) (most float64) {
		until := period.Until(t.Lab.Feed.Shown(), to)
		for _, s := range until[len(period.Until(until, from)):] {
			value, _ := query.Sum(s)
			most = max(most, value)
		}
		return most
	}
	before := highest(j.Started.Add(-compareWindow), j.Started)
	peak := highest(j.Started, j.Ended.Add(2*compareWindow))
	now := highest(t.Lab.Feed.Snapshot.Time.Add(-compareWindow), t.Lab.Feed.Snapshot.Time)
	if peak <= burstFactor*max(before, now) {
		return ""
	}

	unit, _ := series.BaseUnit(f.Value, f.Unit)
	return ", peak " + figure.WithUnit(peak, unit)
}

// trafficReadings sums up all workloads. As in the header, p99 is that of the slowest one.
func trafficReadings(seen []telemetry.Snapshot) []reading {
	workloads := summary.Snapshot(seen).Traffic
	if len(workloads) == 0 {
		return nil
	}

	var sum telemetry.Traffic
	for _, t := range workloads {
		sum.Achieved += t.Achieved
		sum.Succeeded += t.Succeeded
		sum.Latency.P99 = max(sum.Latency.P99, t.Latency.P99)
	}

	var all []reading
	if slices.ContainsFunc(seen[len(seen)-1].Traffic, drawn.Stalled) {
		all = append(all, reading{"errors", "no answer", cell.Bad})
	} else if sum.Achieved > 0 {
		all = append(all, reading{"errors", figure.Percent(sum.ErrorRate()), styled.ErrorInk(sum.ErrorRate())})
	}
	if sum.Latency.P99 > 0 {
		all = append(all, reading{"p99", figure.Seconds(sum.Latency.P99), cell.Third})
	}
	return append(all, reading{"served", figure.Rate(sum.Succeeded), cell.First})
}

// comparison returns as many results before and after a job as fit into a width.
func (t *tryList) comparison(j *action.Job, width int) styled.Row {
	now, unknown := t.readings(j, j.Ended), "?"
	if t.Lab.Feed.Snapshot.Time.Before(j.Ended.Add(compareWindow)) {
		unknown = "…"
	}
	find := func(all []reading, name, otherwise string) reading {
		if i := slices.IndexFunc(all, func(r reading) bool { return r.name == name }); i >= 0 {
			return all[i]
		}
		return reading{name, otherwise, cell.Dim}
	}

	if own := t.ownFigure(j); own != nil && len(now) > 0 && now[0].name == own.Figure {
		now[0].value += t.passedPeak(j, *own)
	}

	order := slices.Concat(now, t.before)
	if len(t.before) > len(now) {
		order = slices.Concat(t.before, now)
	}
	if len(order) == 0 {
		return styled.Line("no requests were measured yet", cell.Dim)
	}

	var row styled.Row
	done := map[string]bool{}
	for _, r := range order {
		was, is := find(t.before, r.name, "?"), find(now, r.name, unknown)
		pair := styled.Row{styled.Text(r.name+" ", cell.Plain), styled.Text(was.value, was.ink),
			styled.Text(" → ", cell.Dim), styled.Bold(is.value, is.ink)}
		if !done[r.name] && (row == nil || row.Width()+pair.Width() <= width) {
			row = slices.Concat(row, pair, styled.Line("   ", cell.Plain))
		}
		done[r.name] = true
	}
	return row
}
