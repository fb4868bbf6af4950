package timeplot

import (
	"math"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Line is one series of a plot. Values are in order of time; NaN is a gap.
type Line struct {
	Values []float64
	Style  cell.Style
	// Area fills the area below the line with Fill.
	Area bool
	Fill cell.Style
	// Mark is the character for the series if braille is not available; 0 means '*'.
	Mark rune
}

// Band highlights a period of a plot, from the value at From up to, but not including, the one at To.
type Band struct {
	From, To int
	Text     string
	// Ended is set for a fault that is over.
	Ended bool
}

// Level is a horizontal line with a label, behind the series of a plot.
type Level struct {
	Value float64
	Text  string
	Style cell.Style
}

// Plot is a chart of series over time, with the newest value at the right edge.
type Plot struct {
	Lines []Line
	Bands []Band
	Level *Level
	// Samples is the number of values that the positions of Bands refer to.
	Samples int
	// Max is the top of the scale; 0 means automatic. Min is the bottom, which must be above 0 on a logarithmic scale.
	Min, Max float64
	Log      bool
	// Format formats the numbers of the scale; nil hides the scale.
	Format  func(float64) string
	Braille bool
	// Headed keeps the top row for the names of the bands. A plot with a Level has them in its emptiest row instead.
	Headed bool
}

// axisWidth is the number of columns for the scale.
const axisWidth = 7

// Columns returns how many values fit into a plot of the given width.
func (p Plot) Columns(width int) int {
	if p.Format != nil {
		width -= axisWidth
	}
	return max(width, 0) * p.perCell()
}

func (p Plot) perCell() int {
	if p.Braille {
		return 2
	}
	return 1
}

func (p Plot) perRow() int {
	if p.Braille {
		return 4
	}
	return 1
}

// Draw draws the plot.
func (p Plot) Draw(r cell.Region) {
	if p.Headed {
		width := p.Columns(r.W) / p.perCell()
		p.names(r.Sub(r.W-width, 0, width, 1))
		r = r.Sub(0, 1, r.W, r.H-1)
	}

	low, high := p.scale(r)
	field := r
	if p.Format != nil {
		field = r.Sub(axisWidth, 0, r.W-axisWidth, r.H)
		p.axis(r, low, high)
	}
	if field.W <= 0 || field.H <= 0 {
		return
	}
	p.bands(field)
	row := 0
	if p.Level != nil {
		rows := field.H*p.perRow() - 1
		row = (rows - min(max(int(math.Round(p.level(p.Level.Value, low, high)*float64(rows))), 0), rows)) / p.perRow()
		field.Text(0, row, strings.Repeat("─", field.W), p.Level.Style, field.W)
	}
	for _, l := range p.Lines {
		p.line(field, l, low, high)
	}
	if p.Level == nil {
		return
	}
	p.names(field.Sub(0, emptiestRow(field), field.W, 1))
	field.Text(0, row, p.Level.Text+" ", p.Level.Style.With(cell.Bold), field.W)
}

// emptiestRow returns the highest row in which a text hides the least of a plot.
func emptiestRow(field cell.Region) int {
	best, fewest := 0, field.W+1
	for y := range field.H {
		used := 0
		for x := range field.W {
			if c := field.Rune(x, y); c != 0 && c != ' ' && c != '┊' {
				used++
			}
		}
		if used < fewest {
			best, fewest = y, used
		}
	}
	return best
}

func (p Plot) scale(r cell.Region) (low, high float64) {
	high = p.Max
	low = math.Inf(1)
	shown := p.Columns(r.W)
	for _, l := range p.Lines {
		for _, v := range l.Values[max(len(l.Values)-shown, 0):] {
			if math.IsNaN(v) || math.IsInf(v, 0) {
				continue
			}
			if p.Max == 0 {
				high = max(high, v)
			}
			if v > 0 {
				low = min(low, v)
			}
		}
	}
	if !p.Log {
		if p.Max == 0 {
			high = Nice(high * 1.1)
		}
		return 0, high
	}
	if p.Max == 0 {
		high = Nice(high)
	}
	if math.IsInf(low, 0) {
		low = high / 10
	}
	if p.Min > 0 {
		low = p.Min
	}
	low = math.Pow(10, math.Floor(math.Log10(low)*2)/2)
	if low >= high {
		low = high / 10
	}
	return low, high
}

// level returns the height of a value, from 0 to 1.
func (p Plot) level(v, low, high float64) float64 {
	if p.Log {
		return math.Log(max(v, low)/low) / math.Log(high/low)
	}
	return v / high
}

func (p Plot) axis(r cell.Region, low, high float64) {
	if r.H < 1 {
		return
	}
	s := cell.In(cell.Faint)
	text := cell.In(cell.Dim)
	r.Right(axisWidth-1, 0, p.Format(high), text, axisWidth-1)
	if r.H > 1 {
		foot := 0.0
		if p.Log {
			foot = low
		}
		r.Right(axisWidth-1, r.H-1, p.Format(foot), text, axisWidth-1)
	}
	if r.H >= 5 {
		middle := high / 2
		if p.Log {
			middle = math.Sqrt(low * high)
		}
		r.Right(axisWidth-1, (r.H-1)/2, p.Format(middle), text, axisWidth-1)
	}
	for y := range r.H {
		c := '│'
		if y == 0 || y == r.H-1 || r.H >= 5 && y == (r.H-1)/2 {
			c = '┤'
		}
		r.Set(axisWidth-1, y, c, s)
	}
}

// columns returns the columns that a band covers.
func (p Plot) columns(field cell.Region, b Band) (from, to int) {
	per := p.perCell()
	first := p.Samples - field.W*per
	return (b.From - first) / per, (b.To - first + per - 1) / per
}

func (p Plot) bands(field cell.Region) {
	for _, b := range p.Bands {
		from, to := p.columns(field, b)
		if to <= 0 {
			continue
		}
		background, ink := b.inks()
		field.Tint(max(from, 0), 0, min(to, field.W)-max(from, 0), field.H, background)
		for y := range field.H {
			if from >= 0 {
				field.Set(from, y, '┊', cell.In(ink))
			}
			if b.To < p.Samples {
				field.Set(to-1, y, '┊', cell.In(ink))
			}
		}
	}
}

// inks returns the colours of a band and of its name. Only an active fault has strong ones.
func (b Band) inks() (background, ink cell.Ink) {
	if b.Ended {
		return cell.Shadow, cell.Dim
	}
	return cell.Band, cell.Bad
}

// names writes the name of each band into the top row, at the band's start. One that does not fit there loses words
// from its end.
func (p Plot) names(field cell.Region) {
	used := -1
	for _, b := range p.Bands {
		from, to := p.columns(field, b)
		from = max(from, 0, used+1)
		words := strings.Fields(b.Text)
		if to <= from || len(words) == 0 {
			continue
		}

		if b.Ended {
			words = append(words, "ended")
		}
		for len(words) > 1 && cell.Width(strings.Join(words, " ")) > field.W-from {
			words = words[:len(words)-1]
		}
		_, ink := b.inks()
		used = from + field.Text(from, 0, strings.Join(words, " "), cell.In(ink).With(cell.Bold), field.W-from)
	}
}

func (p Plot) line(field cell.Region, l Line, low, high float64) {
	per, rows := p.perCell(), field.H*p.perRow()
	values := l.Values[max(len(l.Values)-field.W*per, 0):]
	left := field.W*per - len(values)
	before := -1
	for i, v := range values {
		if math.IsNaN(v) || math.IsInf(v, 0) || p.Log && v <= 0 {
			before = -1
			continue
		}
		at := min(max(int(math.Round(p.level(v, low, high)*float64(rows-1))), 0), rows-1)
		if l.Area {
			if v <= 0 {
				before = -1
				continue
			}
			for dot := range at {
				p.dot(field, left+i, rows-1-dot, l.Fill, l.Mark)
			}
		}
		from, to := at, at
		if before >= 0 && p.Braille { // no gap between neighbours
			if before < at {
				from = before + 1
			} else if before > at {
				to = before - 1
			}
		}
		for dot := from; dot <= to; dot++ {
			p.dot(field, left+i, rows-1-dot, l.Style, l.Mark)
		}
		before = at
	}
}

// braille contains the bits of the dots, by column and row.
var braille = [2][4]rune{{0x01, 0x02, 0x04, 0x40}, {0x08, 0x10, 0x20, 0x80}}

func (p Plot) dot(field cell.Region, x, y int, s cell.Style, mark rune) {
	if !p.Braille {
		if mark == 0 {
			mark = '*'
		}
		field.Set(x, y, mark, s)
		return
	}
	column, row := x/2, y/4
	bits := braille[x%2][y%4]
	if now := field.Rune(column, row); now >= 0x2800 && now <= 0x28ff {
		bits |= now - 0x2800
	}
	field.Set(column, row, 0x2800+bits, s)
}
