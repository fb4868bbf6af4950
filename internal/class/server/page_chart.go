package server

import (
	"slices"
	"time"
)

// chart is a bar chart of the number of exercises passed in equal periods until now. Lengths are in units of the SVG.
type chart struct {
	Title         string
	Width, Height int
	Below         int // baseline of the text below the bars
	From          time.Time
	Format        string // how the browser writes From: time or date
	Bars          []bar
}

type bar struct {
	Count               int
	Label               bool // the count is written above the bar
	X, Y, Width, Height int
	Whole               int // height of the whole slot
	Middle, Above       int // place of the count
}

// The chart shows the current lecture if anything was passed in the last hours, and days otherwise.
const (
	lecture      = 3 * time.Hour
	lectureSlots = 18
	day          = 24 * time.Hour
	maxDays      = 21
	minDays      = 7
)

func newChart(passed []time.Time, now time.Time) chart {
	c := chart{Title: "Passed in the last 3 hours", Width: 900, Height: 450, Below: 444, Format: "time"}
	slots, slot := lectureSlots, lecture/lectureSlots
	if len(passed) > 0 {
		if first, last := slices.MinFunc(passed, time.Time.Compare), slices.MaxFunc(passed, time.Time.Compare); now.Sub(last) >= lecture {
			slots, slot = min(maxDays, max(minDays, int(now.Sub(first)/day)+1)), day
			c.Title, c.Format = "Passed per day", "date"
		}
	}
	counts := make([]int, slots)
	for _, at := range passed {
		if i := slots - 1 - int(max(0, now.Sub(at))/slot); i >= 0 {
			counts[i]++
		}
	}
	c.From = now.Add(-time.Duration(slots) * slot)
	const top, bottom, gap = 40, 402, 8
	highest := max(1, slices.Max(counts))
	step := c.Width / slots
	for i, n := range counts {
		b := bar{Count: n, X: i*step + gap/2, Width: step - gap, Whole: bottom, Height: (bottom - top) * n / highest}
		b.Y, b.Middle = bottom-b.Height, b.X+b.Width/2
		b.Above = b.Y - 8
		// Only the highest bar and the current one have their count: others would be too close to each other.
		b.Label = n > 0 && (i == slices.Index(counts, highest) || i == slots-1)
		c.Bars = append(c.Bars, b)
	}
	return c
}
