// Package card draws the result card that ends an experiment: one named quantity as bars on one scale, and a sentence.
// Lessons, replays, lectures and the web site all use it.
package card

import (
	"slices"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
)

// Card is the result of an experiment.
type Card struct {
	// Title names the quantity.
	Title string
	Unit  string
	Bars  []Bar
	// Table takes the place of the bars on the card of an experiment.
	Table Table `json:",omitempty"`
	// View draws a view of the lab, such as its timeline, on a card without bars. It returns the rows that it has used.
	View func(cell.Region) int `json:"-"`
	// Answer is the right choice of the question that the experiment decides, once the reader may know it.
	Answer   string `json:",omitempty"`
	Sentence string
}

// Pointer precedes the sentence.
const Pointer = '▶'

// HasBars reports whether there is a card, and it needs no view.
func (c *Card) HasBars() bool { return c != nil && len(c.Bars)+len(c.Table) > 0 }

// Predicting returns a copy with a prediction above the measurement. Any other card, or nil, is returned as it is.
func (c *Card) Predicting(label string, value float64) *Card {
	if c == nil {
		return nil
	}
	at := slices.IndexFunc(c.Bars, func(b Bar) bool { return b.Kind == Measured })
	if at < 0 {
		return c
	}

	copied := *c
	copied.Bars = slices.Insert(slices.Clone(c.Bars), at, Number(Predicted, label, value, c.Unit))
	return &copied
}

// Answering returns a copy that states the right choice, whose text may have code spans. nil stays nil.
func (c *Card) Answering(choice string) *Card {
	if c == nil {
		return nil
	}

	copied := *c
	copied.Answer = strings.ReplaceAll(choice, "`", "")
	return &copied
}

// AnswerLines returns the lines that state the right choice on a card of some width.
func (c *Card) AnswerLines(width int) []string {
	if c.Answer == "" {
		return nil
	}
	return wrap("Answer: "+c.Answer, width)
}

func wrap(text string, width int) []string {
	if text == "" {
		return nil
	}
	return strings.Split(ansi.Wrap(cell.Sanitize(text), width-Margin-1, ""), "\n")
}

// Number returns a bar whose text is its value with a unit.
func Number(kind Kind, label string, value float64, unit string) Bar {
	const digits = 10 // enough for any answer, without the noise of floating point
	text := strconv.FormatFloat(value, 'g', digits, 64) + " " + unit
	return Bar{Kind: kind, Label: label, Value: value, Text: strings.TrimSpace(text)}
}

// Draw draws the card at the top of a region, and returns its height.
func (c *Card) Draw(r cell.Region) int {
	r.Text(0, 0, strings.Repeat("─", max(r.W, 0)), cell.In(cell.First), r.W)
	r.Text(1, 0, " "+cell.Sanitize(c.Title)+" ", cell.In(cell.Title).With(cell.Bold), r.W-2)

	answer := c.AnswerLines(r.W)
	sentence := wrap(c.Sentence, r.W)

	body := r.Sub(0, 1, r.W, max(r.H-1-len(answer)-len(sentence), len(c.Bars), len(c.Table)))
	y := 1
	switch {
	case c.HasTable():
		y += c.Table.draw(body.Sub(Margin, 0, body.W-2*Margin, body.H))
	case c.HasBars():
		y += c.drawBars(body.Sub(Margin, 0, body.W-2*Margin, body.H))
	case c.View != nil:
		y += c.View(body)
	}

	for _, line := range answer {
		r.Text(Margin, y, line, cell.In(cell.Good).With(cell.Bold), r.W-Margin)
		y++
	}

	r.Fill(0, y, r.W, len(sentence), cell.Chosen)
	for i, line := range sentence {
		r.Set(0, y, Pointer, cell.In(cell.Accent).With(cell.Bold).On(cell.Chosen))
		r.Text(2, y+i, line, cell.In(cell.Title).With(cell.Bold).On(cell.Chosen), r.W-2)
	}
	return min(y+len(sentence), r.H)
}

// Canvas returns a picture of the card that is only as high as it needs to be.
func (c *Card) Canvas(width, maxHeight int) *cell.Canvas {
	canvas := cell.New(width, maxHeight)
	return canvas.Rows(0, c.Draw(canvas.All()))
}
