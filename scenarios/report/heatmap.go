package report

import (
	"fmt"
	"math"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// rowsPerDecade is the number of latency rows per power of ten.
const rowsPerDecade = 8

// heatMap draws the number of requests by time (x axis) and latency (y axis). Darker cells have more requests. Each
// Snapshot is a column. If there are more than maxColumns, several share one.
func heatMap(run record.Record) *vector.Scene {
	const maxColumns = 160
	run = byDueTime(run)
	type cell struct{ column, row int }
	counts := map[cell]uint64{}
	least, most := math.Inf(1), 0.0
	for _, s := range run.Snapshots {
		for _, t := range s.Traffic {
			for _, b := range t.Histogram {
				if b.Count > 0 && b.UpTo > 0 {
					least, most = min(least, b.UpTo), max(most, b.UpTo)
				}
			}
		}
	}
	if math.IsInf(least, 1) {
		return timeChart("Latency heat map", run, nil, numfmt.Seconds, true, 1)
	}
	lowest := math.Pow(10, math.Floor(math.Log10(least)))
	highest := math.Pow(10, math.Ceil(math.Log10(most)))
	if highest <= lowest {
		highest = lowest * 10
	}
	f := newFrame("Latency heat map (requests by latency)", run, lowest, highest, true)
	columns := min(maxColumns, len(run.Snapshots))
	ends := make([]time.Duration, columns+1) // of the columns, after the start of the first one
	ends[0] = max(0, run.Snapshots[0].Time.Add(-run.Snapshots[0].Window).Sub(run.Start))
	var fullest uint64
	for i, s := range run.Snapshots {
		column := i * columns / len(run.Snapshots)
		ends[column+1] = max(ends[column], s.Time.Sub(run.Start))
		for _, t := range s.Traffic {
			for _, b := range t.Histogram {
				if b.Count == 0 || b.UpTo <= 0 {
					continue
				}
				at := cell{column, int(math.Log10(b.UpTo/lowest) * rowsPerDecade)}
				counts[at] += b.Count
				fullest = max(fullest, counts[at])
			}
		}
	}
	f.backdrop(run, numfmt.Seconds)
	for row := range rowsPerDecade*int(math.Round(math.Log10(highest/lowest))) + 1 {
		for column := range columns {
			n := counts[cell{column, row}]
			if n == 0 {
				continue
			}
			low, high := lowest*math.Pow(10, float64(row)/rowsPerDecade), lowest*math.Pow(10, float64(row+1)/rowsPerDecade)
			from, to := ends[column], ends[column+1]
			// The logarithmic colour scale keeps the few slow requests visible, which matter most.
			shade := 0.12 + 0.88*math.Log(float64(n)+1)/math.Log(float64(fullest)+1)
			f.scene.Box(f.x(from), f.y(high), max(f.x(to)-f.x(from)-0.4, 0.6), f.y(low)-f.y(high), vector.Style{Fill: vector.Series1, Opacity: shade},
				fmt.Sprintf("%d requests, %s to %s, at %s", n, numfmt.PreciseSeconds(low), numfmt.PreciseSeconds(high), clock(from)))
		}
	}
	return f.scene
}
