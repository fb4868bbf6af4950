// Package card draws the result card that ends an experiment: its question, one named quantity, and a sentence.
// Lessons, replays, lectures and the web site all use it.
package card

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/chart"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Card is the result of an experiment.
type Card struct {
	// Title names the quantity.
	Title string
	// Question is what the experiment decides, if it was asked.
	Question string `json:",omitempty"`
	Unit     string
	Bars     []Bar
	// Table takes the place of the bars on the card of an experiment.
	Table Table `json:",omitempty"`
	// Condition stands below the table. It names the setting that decides its result.
	Condition string `json:",omitempty"`
	// Charts take the place of the title and the bars on the card of a curve. Note says where their numbers come from.
	Charts []chart.Chart `json:",omitempty"`
	Note   string        `json:",omitempty"`
	// View draws a view of the lab, such as its timeline, on a card without bars. It returns the rows that it has used.
	View func(cell.Region) int `json:"-"`
	// Answer is the right choice of the question that the experiment decides, once the reader may know it.
	Answer   string `json:",omitempty"`
	Sentence string
	// Inconclusive is true if the Sentence stands in for a conclusion that the measurement does not support.
	Inconclusive bool `json:",omitempty"`
}

// Pointer precedes the sentence.
const Pointer = '▶'

// HasBars reports whether there is a card, and it needs no view.
func (c *Card) HasBars() bool { return c != nil && len(c.Bars)+len(c.Table)+len(c.Charts) > 0 }

// HasCharts reports whether there is a card, and it shows a curve.
func (c *Card) HasCharts() bool { return c != nil && len(c.Charts) > 0 }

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

// QuestionLines returns the lines of the question on a card of some width.
func (c *Card) QuestionLines(width int) []string { return wrap(c.Question, width) }

// MinHeight returns the rows in which a card of some width has all of its texts and numbers. A view needs more.
func (c *Card) MinHeight(width int) int {
	if c.HasCharts() {
		return chart.MinHeight(c.Charts, width-1) + len(wrap(c.Note, width)) + len(wrap(c.Sentence, width))
	}
	return 1 + len(c.QuestionLines(width)) + c.minBarRows(width-2*Margin) + len(c.AnswerLines(width)) +
		len(wrap(c.Condition, width)) + len(wrap(c.Sentence, width))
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
	return wordwrap.Text(cell.Sanitize(text), width-Margin-1)
}

// Number returns a bar whose text is its value with a unit.
func Number(kind Kind, label string, value float64, unit string) Bar {
	const digits = 10 // enough for any answer, without the noise of floating point
	if value == 1 {
		unit = singular(unit)
	}

	text := strconv.FormatFloat(value, 'g', digits, 64) + " " + unit
	return Bar{Kind: kind, Label: label, Value: value, Text: strings.TrimSpace(text)}
}

// countedNoun matches the plural in a unit such as "slow requests" or "files per second", but no symbol such as ms.
var countedNoun = lazyre.New(`^(.*?)([a-z]{3,}s)( per .*)?$`)

func singular(unit string) string {
	parts := countedNoun.FindStringSubmatch(unit)
	if parts == nil {
		return unit
	}
	return parts[1] + strings.TrimPrefix(numfmt.WithUnit(1, parts[2]), "1 ") + parts[3]
}

// Draw draws the card at the top of a region, and returns its height.
func (c *Card) Draw(r cell.Region) int {
	r.Text(0, 0, strings.Repeat("─", max(r.W, 0)), cell.In(cell.First), r.W)
	if c.HasCharts() {
		return c.drawCurve(r)
	}
	r.Text(1, 0, " "+cell.Sanitize(c.Title)+" ", cell.In(cell.Title).With(cell.Bold), r.W-2)

	condition, answer := wrap(c.Condition, r.W), c.AnswerLines(r.W)
	sentence := wrap(c.Sentence, r.W)
	barRows := c.minBarRows(r.W - 2*Margin)

	y := 1
	if question := c.QuestionLines(r.W); y+len(question)+barRows <= r.H { // the measurement is the last thing to go
		for _, line := range question {
			r.Text(Margin, y, line, cell.In(cell.Plain), r.W-Margin)
			y++
		}
	}

	body := r.Sub(0, y, r.W, max(r.H-y-len(condition)-len(answer)-len(sentence), barRows))
	switch {
	case c.HasTable():
		y += c.Table.draw(body.Sub(Margin, 0, body.W-2*Margin, body.H))
	case c.HasBars():
		y += c.drawBars(body.Sub(Margin, 0, body.W-2*Margin, body.H))
	case c.View != nil:
		y += c.View(body)
	}

	for _, line := range condition {
		r.Text(Margin, y, line, cell.In(cell.Plain), r.W-Margin)
		y++
	}
	for _, line := range answer {
		r.Text(Margin, y, line, cell.In(cell.Good).With(cell.Bold), r.W-Margin)
		y++
	}
	return drawSentence(r, y, sentence)
}

func (c *Card) drawCurve(r cell.Region) int {
	note, sentence := wrap(c.Note, r.W), wrap(c.Sentence, r.W)
	y := chart.Draw(r.Sub(0, 0, r.W-1, r.H-len(note)-len(sentence)), c.Charts)

	for _, line := range note {
		r.Text(Margin, y, line, cell.In(cell.Plain), r.W-Margin)
		y++
	}
	return drawSentence(r, y, sentence)
}

// drawSentence draws the last lines of a card from a row on, and returns the height of the card.
func drawSentence(r cell.Region, y int, sentence []string) int {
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
