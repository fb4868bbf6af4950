package slide

import (
	"math"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs/format"
)

const (
	bins, binWidth = 11, 7
	minChartRows   = 8
	farthest       = 1e12 // no axis goes beyond it
)

// axis has a round number in the middle of each bin, because people guess round numbers.
type axis struct{ first, step float64 }

// axisFor returns an axis for the votes, without the outer ones, so that a joker cannot squeeze the room into one bar.
// Until the result, it depends on nothing that could give the answer away.
func axisFor(n format.Number, rounds []poll.Votes, r *poll.Result) axis {
	var values []float64
	for _, votes := range rounds {
		for vote, count := range votes {
			values = append(values, slices.Repeat([]float64{poll.Value(vote)}, count)...)
		}
	}
	slices.Sort(values)
	outer := len(values) / 10
	low, high := min(0, values[outer]), values[len(values)-1-outer]
	if r != nil {
		low, high = min(low, poll.Value(r.Answer)), max(high, r.Near.High)
	}
	low, high = max(low, -farthest), min(high, farthest)
	if n.Unit == "%" && high > 20 {
		high = max(high, 100)
	}
	power := 1.0
	if slices.ContainsFunc(values, func(v float64) bool { return v != math.Trunc(v) }) {
		power = 0.01
	}
	for ; ; power *= 10 {
		for _, step := range []float64{power, 2 * power, 5 * power} {
			if a := (axis{math.Floor(low/step) * step, step}); a.place(high) < bins {
				return a
			}
		}
	}
}

// place returns the position of a value, in bins from the left edge.
func (a axis) place(v float64) float64 { return (v-a.first)/a.step + 0.5 }

func (a axis) column(v float64) int { return int(min(max(a.place(v)*binWidth, 0), bins*binWidth-1)) }

// count returns the votes of each round in each bin, and the labels of the bins. The outer bins take all that is beyond
// them, and then say so.
func (a axis) count(rounds []poll.Votes) (counts [2][bins]int, labels [bins]string) {
	label := func(bin int) string { return figure.PreciseCount(a.first + float64(bin)*a.step) }
	for bin := range labels {
		labels[bin] = label(bin)
	}
	for i, votes := range rounds {
		for vote, count := range votes {
			bin := a.column(poll.Value(vote)) / binWidth
			counts[i][bin] += count
			if at := a.place(poll.Value(vote)); at < 0 {
				labels[bin] = "≤" + label(bin)
			} else if at >= bins {
				labels[bin] = label(bin) + "+"
			}
		}
	}
	return counts, labels
}

// histogram draws one or two rounds, none of which is empty. r is nil until the result.
func histogram(n format.Number, rounds []poll.Votes, r *poll.Result, rows int) Block {
	a := axisFor(n, rounds, r)
	counts, labels := a.count(rounds)
	canvas := cell.New(columns, max(rows, minChartRows))
	area := canvas.All()
	base, width := area.H-2, 5
	if len(rounds) > 1 {
		width = 3
	}
	unit := ""
	if n.Unit != "" && len(n.Unit) <= len("ms") {
		unit = " " + n.Unit
	}
	highest := max(slices.Max(counts[0][:]), slices.Max(counts[1][:]))
	for bin, label := range labels {
		if cell.Width(label+unit) < binWidth {
			label += unit
		}
		area.Text(bin*binWidth, base, "───┬───", cell.In(cell.Dim), binWidth)
		area.Center(bin*binWidth, base+1, binWidth, label, bold(cell.Plain))
		for i := range rounds {
			place := area.Sub(bin*binWidth+1+i*width, 0, width, base)
			drawColumn(place, counts[i][bin], highest, roundInks[i])
		}
	}
	if r != nil {
		for x := a.column(r.Near.Low); x <= a.column(r.Near.High); x++ {
			area.Set(x, base, '━', bold(cell.Good))
		}
		x := a.column(poll.Value(r.Answer))
		for y := 0; y < base && area.Rune(x, y) == 0; y++ {
			area.Set(x, y, '┃', bold(cell.Good))
		}
		area.Set(x, base, '▲', bold(cell.Good))
		flag := " " + r.Answer + unit + " "
		area.Text(min(max(0, x-len(flag)/2), columns-len(flag)), 0, flag, bold(cell.Good).With(cell.Reverse), columns)
	}
	return Picture(canvas)
}

// drawColumn draws a bar below its count. It leaves the top row to the result.
func drawColumn(r cell.Region, count, highest int, ink cell.Ink) {
	if count == 0 {
		return
	}
	y := r.H - 1
	for eighths := max(1, count*8*(r.H-2)/highest); eighths > 0; eighths -= 8 {
		for x := range r.W {
			r.Set(x, y, '▁'+rune(min(eighths, 8)-1), cell.In(ink))
		}
		y--
	}
	r.Center(0, y, r.W, strconv.Itoa(count), bold(ink))
}
