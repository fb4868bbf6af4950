package timeline

import (
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

const (
	// LongestSpan is the time that the overview's timeline covers once there is enough to show.
	LongestSpan = time.Minute
	// longestGap is how long a measurement remains valid. If the next one comes later, the time between is unmeasured.
	longestGap = 3 * time.Second
)

// Axis is the time that a timeline covers.
type Axis struct {
	// First is the time of the first measurement to show, and Now that of the last one.
	First, Now time.Time
	Span       time.Duration
}

// NewAxis returns the axis for measurements from first to now. Its span grows in a few steps, so that a short history
// fills most of the width, and the ticks rarely move.
func NewAxis(first, now time.Time, longest time.Duration) Axis {
	a := Axis{First: first, Now: now, Span: longest}
	for _, seconds := range []time.Duration{10, 15, 20, 30, 40, 50} {
		if span := seconds * time.Second; now.Sub(first) < span+time.Second {
			a.Span = min(span, longest)
			break
		}
	}
	return a
}

// start returns the time from which the axis has measurements.
func (a Axis) start() time.Time {
	if edge := a.Now.Add(-a.Span); edge.After(a.First) {
		return edge
	}
	return a.First
}

// Grid divides the width of a timeline: names at the left, the axis in the middle, and current values at the right.
type Grid struct {
	Axis
	Setting

	Left, Width int
}

// column returns the column of a time, which is negative before the axis begins. Columns cover fixed times, so that a
// curve keeps its shape while it scrolls.
func (g Grid) column(t time.Time) int {
	step := float64(max(g.Span/time.Duration(g.Width), 1))
	sinceEdge := float64(g.Now.UnixNano() % int64(step))
	return g.Width - 1 - int(math.Ceil((float64(g.Now.Sub(t))-sinceEdge)/step))
}

// Each calls visit with each column of each measurement on the axis. A measurement lasts until the next one.
func (g Grid) Each(times []time.Time, visit func(i, x int)) {
	first, _ := slices.BinarySearchFunc(times, g.Now.Add(-g.Span-longestGap), time.Time.Compare)
	for i := first; i < len(times) && !times[i].After(g.Now); i++ {
		if times[i].Before(g.First) {
			continue
		}

		from, end := g.column(times[i]), 0
		switch {
		case i+1 == len(times):
		case times[i+1].Sub(times[i]) > longestGap:
			end = g.column(times[i].Add(time.Second))
		default:
			end = g.column(times[i+1])
		}
		for x := max(from, 0); x < min(max(end, from+1), g.Width); x++ {
			visit(i, x)
		}
	}
}

// Field returns the part of some rows that lies on the axis.
func (g Grid) Field(r cell.Region) cell.Region { return r.Sub(g.Left, 0, g.Width, r.H) }

// Name writes the name of a row at its left, and returns the columns used.
func (g Grid) Name(r cell.Region, name string) int {
	return r.Text(0, 0, cell.Middle(name, max(g.Left-1, 1)), cell.In(cell.Title), g.Left-1)
}

// Value returns the part of some rows that is for their current values.
func (g Grid) Value(r cell.Region) cell.Region {
	x := g.Left + g.Width + 1
	return r.Sub(x, 0, r.W-x, r.H)
}

// tickInterval returns the shortest usual interval whose labels have enough room.
func (g Grid) tickInterval() time.Duration {
	const room = 11
	for _, seconds := range []time.Duration{5, 10, 20, 30, 60, 120} {
		interval := seconds * time.Second
		if time.Duration(g.Width)*interval >= room*g.Span {
			return interval
		}
	}
	return g.Span
}

// drawTicks labels the axis, in the places of a row that are still empty.
func (g Grid) drawTicks(r cell.Region) {
	write := func(x int, text string) {
		if isEmpty(r, x-1, len(text)+2) {
			r.Text(x, 0, text, cell.In(cell.Dim), r.W-x)
		}
	}

	write(g.Left+g.Width-len("now"), "now")
	write(g.Left, Seconds(g.Span)+" ago")
	interval := g.tickInterval()
	for ago := interval; ago < g.Span; ago += interval {
		write(g.Left+int(time.Duration(g.Width)*(g.Span-ago)/g.Span), Seconds(ago))
	}
}

// Seconds formats a time on the axis.
func Seconds(d time.Duration) string {
	if d >= 2*time.Minute {
		return numfmt.Duration(d)
	}
	return strconv.Itoa(int(d.Round(time.Second).Seconds())) + " s"
}

// isEmpty reports whether some columns of the first row have no text.
func isEmpty(r cell.Region, from, width int) bool {
	for x := from; x < from+width; x++ {
		if c := r.Rune(x, 0); c != 0 && c != ' ' {
			return false
		}
	}
	return true
}
