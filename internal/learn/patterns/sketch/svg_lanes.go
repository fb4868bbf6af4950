package sketch

import (
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

// The sizes of lanes, in pixels.
const (
	tickWidth   = 10.0
	lanesLeft   = width - margin - ticks*tickWidth
	lanePitch   = oneLineHeight + rowGap
	eventRadius = 4.0
)

func (l Lanes) height() float64 { return float64(len(l.lanes))*lanePitch + noteHeight }

func (l Lanes) draw(on *card, _ string, middle float64) {
	y := middle - l.height()/2
	for _, lane := range l.lanes {
		on.mustFitInto(lane.name, textSize, lanesLeft-margin)
		on.text("name", margin, y+oneLineHeight/2+4, textSize, lane.name)
		for _, s := range lane.spans {
			on.span(s, y)
		}
		y += lanePitch
	}

	y += noteHeight / 2
	start, end := lanesLeft+textWidth(l.axis, noteSize)+boxPadding, width-margin
	on.text("dim", lanesLeft, y+4, noteSize, l.axis)
	on.path("link", svg.Path("M%.1f %.1fH%.1f", start, y, end-arrowLength))
	on.arrowHead(end, y)
}

func (c *card) span(s span, top float64) {
	x, middle := lanesLeft+float64(s.from)*tickWidth, top+oneLineHeight/2
	if s.isEvent() {
		c.event(s.Failing, x+tickWidth/2, middle)
		return
	}

	class, note := s.classes()
	if s.Idle {
		class += " idle"
	}
	w := float64(s.to-s.from)*tickWidth - 2
	c.mustFitInto(s.Note, noteSize, w)
	c.rect(class, x+1, top, w, oneLineHeight, 3)
	c.text("middle "+note, x+1+w/2, middle+4, noteSize, s.Note)
}

// event draws a cross for a failure, and a dot for a success.
func (c *card) event(failed bool, x, y float64) {
	const r = eventRadius
	if !failed {
		c.rect("with", x-r, y-r, 2*r, 2*r, r)
		return
	}
	c.path("alarm", svg.Path("M%.1f %.1fl1 -1 3 3 3 -3 1 1 -3 4 3 4 -1 1 -3 -3 -3 3 -1 -1 3 -4z", x-r, y-r))
}

func (c *card) mustFitInto(text string, size, room float64) {
	if needed := textWidth(text, size); needed > room {
		c.err = errors.Join(c.err, fmt.Errorf("%q needs %.0f pixels of %g: shorten it", text, needed, room))
	}
}
