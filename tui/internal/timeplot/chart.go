// Package timeplot draws series of values on cells: sparklines, line and area charts made of braille dots, bars,
// histograms and heat maps.
package timeplot

import (
	"math"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

var blocks = []rune("▁▂▃▄▅▆▇█")

// Spark draws the last values as a row of blocks, with gaps for unknown values. It shows how they change: the lowest
// one is a thin line, and only a value of at least twice as much fills the row.
func Spark(r cell.Region, x, y, width int, values []float64, s cell.Style) {
	width = max(width, 0)
	values = values[max(len(values)-width, 0):]
	low, high := extent(values)
	span := max(high-low, high/2)
	for i, v := range values {
		if math.IsNaN(v) {
			continue
		}
		level := 0
		if span > 0 {
			level = min(max(int((v-low)/span*float64(len(blocks)-1)+0.5), 0), len(blocks)-1)
		}
		r.Set(x+width-len(values)+i, y, blocks[level], s)
	}
}

// Stretch repeats values until there are n of them, so that a short history fills a chart.
func Stretch[T any](values []T, n int) []T {
	if len(values) == 0 || len(values) >= n {
		return values
	}
	out := make([]T, n)
	for i := range out {
		out[i] = values[i*len(values)/n]
	}
	return out
}

// extent returns the lowest and the highest finite value.
func extent(values []float64) (low, high float64) {
	low = math.Inf(1)
	for _, v := range values {
		if !math.IsNaN(v) && !math.IsInf(v, 0) {
			low = min(low, v)
			high = max(high, v)
		}
	}
	return low, high
}

var eighths = []rune(" ▏▎▍▌▋▊▉█")

// Bar draws a value from 0 to 1 as a bar on a background.
func Bar(r cell.Region, x, y, width int, share float64, s cell.Style, ascii bool) {
	if math.IsNaN(share) {
		return
	}
	share = min(max(share, 0), 1)
	units := int(share*float64(width)*8 + 0.5)
	if share > 0 {
		units = max(units, 1)
	}
	for i := range width {
		n := min(max(units-i*8, 0), 8)
		c := eighths[n]
		if ascii {
			c = '.'
			if n >= 4 {
				c = '#'
			}
		} else if n == 0 {
			c = '·'
			r.Set(x+i, y, c, cell.In(cell.Faint))
			continue
		}
		r.Set(x+i, y, c, s)
	}
}

// Nice rounds the maximum of a scale up to 1, 1.5, 2, 3, 5 or 7.5 times a power of ten.
func Nice(v float64) float64 {
	if v <= 0 || math.IsNaN(v) || math.IsInf(v, 0) {
		return 1
	}
	return axis.Round(v, []float64{1, 1.5, 2, 3, 5, 7.5}, func(round float64) bool { return v <= round*1.0001 })
}
