package sketch

import (
	"errors"
	"fmt"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

// The sizes in pixels. One picture fits a phone without being scaled down, and two fit a page side by side.
const (
	width  = 328.0
	margin = 10.0
	inner  = width - 2*margin

	headingSize = 13.0
	textSize    = 12.0
	noteSize    = 11.0
	// letterWidth is the mean width of a letter in a wide font, as a fraction of the font's size.
	letterWidth = 0.58

	// headingHeight is the space from the top of a card or a panel to its content.
	headingHeight = 32.0
	noteHeight    = 14.0

	// The number of letters that fit into a line of text, and into one of a note.
	textLetters = 44
	noteLetters = 48
)

// A picture brings its own background, so it stays legible if a page's colours differ from those of the browser.
const style = `
svg { --paper: #f6f8fa; --box: #fff; --ink: #1f2328; --dim: #59636e; --line: #8c959f; --track: #dfe4ea;
  --blue: #0860ca; --blue-box: #ddf0ff; --red: #b8232f; --red-box: #ffebe9 }
@media (prefers-color-scheme: dark) {
  svg { --paper: #1b1f27; --box: #262c36; --ink: #e6edf3; --dim: #a5afba; --line: #768390; --track: #323945;
    --blue: #6cb6ff; --blue-box: #15304f; --red: #ff8a94; --red-box: #42212a }
}
text { font-family: system-ui, "Segoe UI", Helvetica, Arial, sans-serif; fill: var(--ink) }
.paper { fill: var(--paper) } .track { fill: var(--track) } .rule { stroke: var(--track) }
.bold { font-weight: 600 } .dim { fill: var(--dim) } .middle { text-anchor: middle } .end { text-anchor: end }
.box { fill: var(--box); stroke: var(--line) } .without, .head { fill: var(--line) } .with { fill: var(--blue) }
.pattern { fill: var(--blue-box); stroke: var(--blue); stroke-width: 2 }
.failing { fill: var(--red-box); stroke: var(--red) } .alarm { fill: var(--red) }
.link { fill: none; stroke: var(--line); stroke-width: 1.3 } .idle { stroke-dasharray: 2 3 }
`

// SVG returns the picture of both systems and that of the bars, which have the same size. bars is "" if the comparison
// has none. It fails if a text or a system is too wide.
func (c Comparison) SVG() (systems, bars string, err error) {
	height := c.systemsHeight()
	if c.HasBars() {
		height = max(height, c.barsHeight())
	}

	left := newCard(c.DescribeSystems(), width, height)
	c.drawSystems(left)
	if !c.HasBars() {
		return left.svg.String(), "", left.err
	}

	right := newCard(c.DescribeBars(), width, height)
	c.drawBars(right)
	return left.svg.String(), right.svg.String(), errors.Join(left.err, right.err)
}

// card is a picture while it is being drawn.
type card struct {
	svg    *svg.Document
	width  float64
	height float64
	err    error
}

func newCard(title string, width, height float64) *card {
	c := &card{svg: svg.New(width, height, title, svg.Set("role", "img")), width: width, height: height}
	c.svg.Style(style)
	c.rect("paper", 0, 0, width, height, 8)
	return c
}

func (c *card) path(class string, commands svg.Attr) { c.svg.Shape("path", svg.Class(class), commands) }

func (c *card) rect(class string, x, y, w, h, radius float64) {
	c.svg.Shape("rect", svg.Class(class), svg.Box(x, y, w, h), svg.Num("rx", radius))
}

func (c *card) rule(y float64) { c.path("rule", svg.Path("M%g %.1fh%g", margin, y, inner)) }

// heading draws a heading and the note below it, and returns where they end.
func (c *card) heading(text, note string) float64 {
	y := 21.0
	c.text("bold", margin, y, headingSize, text)
	for _, line := range wrap(note, noteLetters) {
		y += noteHeight
		c.text("dim", margin, y+1, noteSize, line)
	}
	return heightOfHeading(note)
}

func heightOfHeading(note string) float64 {
	return headingHeight + float64(len(wrap(note, noteLetters)))*noteHeight
}

// text draws a line of text, whose baseline is at y.
func (c *card) text(class string, x, y, size float64, text string) {
	c.mustFit(text, textWidth(text, size))
	c.svg.Text(text, svg.Class(class), svg.At(x, y), svg.Num("font-size", size))
}

func (c *card) mustFit(what string, needed float64) {
	if room := c.width - 2*margin; needed > room {
		c.err = errors.Join(c.err, fmt.Errorf("%q needs %.0f pixels of %g: shorten it", what, needed, room))
	}
}

// textWidth is in whole pixels, so that no rounding of later sums depends on the processor.
func textWidth(text string, size float64) float64 {
	return float64(int(float64(utf8.RuneCountInString(text))*size*letterWidth) + 1)
}
