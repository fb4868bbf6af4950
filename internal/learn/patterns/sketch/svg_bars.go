package sketch

import (
	"cmp"
	"math"
)

// The sizes of the bars, in pixels.
const (
	lineHeight = 17.0
	barPitch   = 19.0
	barHeight  = 12.0
	barLeft    = 66.0
	barLength  = 160.0
	// minBarLength keeps a small value apart from zero.
	minBarLength = 2.0
)

func (c Comparison) barsHeight() float64 {
	return heightOfHeading(c.Condition) + c.Gain.height() + c.Price.height()
}

func (m Measure) height() float64 {
	height := float64(1+len(m.captions()))*lineHeight + margin + 4
	if m.Unmeasured == "" {
		height += 2 * barPitch
	}
	return height
}

// captions returns the lines between the name of a measure and its bars.
func (m Measure) captions() []string { return wrap(cmp.Or(m.Unmeasured, m.Title), textLetters) }

func (c Comparison) drawBars(on *card) {
	top := on.heading("Experiment: "+c.Experiment, c.Condition)

	spare := (on.height - c.barsHeight()) / 2
	second := top + c.Gain.height() + spare
	on.rule(top)
	c.Gain.draw(on, "Gain", top+spare/2)
	on.rule(second)
	c.Price.draw(on, "Price", second+spare/2)
}

func (m Measure) draw(on *card, name string, top float64) {
	y := top + lineHeight + 2
	on.text("bold", margin, y, textSize, name)
	on.text("end dim", width-margin, y, noteSize, m.direction())
	for _, line := range m.captions() {
		y += lineHeight
		on.text("caption", margin, y, textSize, line)
	}
	if m.Unmeasured != "" {
		return
	}

	for _, b := range m.bars() {
		y += barPitch
		on.bar(b, y)
	}
}

// bar draws a bar with its label and its number, whose baseline is at y. A track shows the whole.
func (c *card) bar(b bar, y float64) {
	top, length := y-barHeight+2, math.Round(b.length*barLength)
	if b.length > 0 {
		length = max(length, minBarLength)
	}

	end := length
	if b.hasWhole {
		c.rect("track", barLeft, top, barLength, barHeight, 2)
		end = barLength
	}
	if length > 0 {
		c.rect(b.label, barLeft, top, length, barHeight, 2)
	}
	if end > 0 {
		end += 6
	}

	c.text("dim", margin, y, textSize, b.label)
	c.text("bold", barLeft+end, y, textSize, b.text)
	c.mustFit(b.text, barLeft+end+textWidth(b.text, textSize)-margin)
}
