package card

import (
	"cmp"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Bar is one row of a card, usually a number.
type Bar struct {
	Kind  Kind
	Label string
	Value float64
	Text  string // the value with its unit
}

// Kind is what a bar stands for.
type Kind int

// The kinds of bars.
const (
	Baseline Kind = iota
	Predicted
	Measured // for a question
	Claimed  // measured for a claim, which nobody has predicted
	WithoutFix
	WithFix
	Quoted // only its text counts. A card with such a row has no bars at all
)

var styles = map[Kind]cell.Style{
	Baseline:   cell.In(cell.Dim),
	Predicted:  cell.In(cell.Warn),
	Measured:   cell.In(cell.First).With(cell.Bold),
	Claimed:    cell.In(cell.First).With(cell.Bold),
	WithoutFix: cell.In(cell.Bad).With(cell.Bold),
	WithFix:    cell.In(cell.Good).With(cell.Bold),
}

// Margin is the number of columns on either side of the bars.
const Margin = 2

// Scale returns the value of a full bar. The prediction does not change it, so a wild guess cannot flatten the result.
func (c *Card) Scale() float64 {
	const roomForPrediction = 2
	highest := 0.0
	for _, b := range c.Bars {
		switch {
		case b.Kind == Measured && c.Unit != "%":
			highest = max(highest, roomForPrediction*b.Value)
		case b.Kind != Predicted:
			highest = max(highest, b.Value)
		}
	}

	if c.Unit == "%" {
		return max(highest, 100)
	}
	return cmp.Or(highest, 1)
}

// isAmount reports whether the numbers have a length. One with neither a unit nor a comparison may be an ID.
func (c *Card) isAmount() bool {
	compares := func(b Bar) bool { return b.Kind != Measured && b.Kind != Predicted }
	return c.Unit != "" || slices.ContainsFunc(c.Bars, compares)
}

// drawBars puts each bar below its label if there are enough rows, and otherwise beside it. It returns their height.
func (c *Card) drawBars(r cell.Region) int {
	if c.hasQuotes() {
		return c.drawQuotes(r)
	}

	for _, gap := range []int{1, 0} {
		pitch := 2 + gap
		height := gap + pitch*len(c.Bars)
		if height > r.H || !c.isAmount() {
			continue
		}
		for i, b := range c.Bars {
			y := gap + pitch*i
			r.Text(0, y, cell.Sanitize(b.Label+": "+b.Text), styles[b.Kind], r.W)
			c.drawBar(r.Sub(0, y+1, r.W, 1), b)
		}
		return height
	}

	var labels, texts int
	for _, b := range c.Bars {
		labels = max(labels, cell.Width(b.Label+": "))
		texts = max(texts, cell.Width(b.Text))
	}
	labels = max(min(labels, r.W-texts), 0) // the numbers stay whole
	left := labels + texts + 1
	for y, b := range c.Bars {
		r.Text(0, y, cell.Sanitize(b.Label+":"), styles[b.Kind], labels-1)
		r.Right(labels+texts, y, cell.Sanitize(b.Text), styles[b.Kind], texts)
		if c.isAmount() && left < r.W {
			c.drawBar(r.Sub(left, y, r.W-left, 1), b)
		}
	}
	return len(c.Bars)
}

// drawBar draws a bar on its track. Only zero is empty, and an arrow marks a value that is off the scale.
func (c *Card) drawBar(r cell.Region, b Bar) {
	share := b.Value / c.Scale()
	filled := math.Ceil(share * float64(r.W))
	for x := range r.W {
		if float64(x) < filled {
			r.Set(x, 0, '▇', styles[b.Kind])
		} else {
			r.Set(x, 0, '·', cell.In(cell.Faint))
		}
	}

	switch {
	case share > 1:
		r.Set(r.W-1, 0, '→', styles[b.Kind])
	case share < 0:
		r.Set(0, 0, '←', styles[b.Kind])
	}
}
