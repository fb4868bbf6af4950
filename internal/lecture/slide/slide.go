// Package slide draws what a lecture's projector shows. A slide always has 80 by 24 cells, so that its letters are as
// large as the screen allows, and a terminal and a browser show the same texts.
package slide

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// The size of a slide, and of its body.
const (
	Width   = 80
	Height  = 24
	Rows    = Height - 4
	columns = Width - 2
	bodyTop = 2 // the row below the title and the caption
)

// Block is some lines of a body.
type Block []markdown.Line

// Key is a key that the lecturer can press, with its effect.
type Key struct{ Name, Does string }

// Slide is one screen of a lecture.
type Slide struct {
	Title, Corner string
	Caption       string // what is happening in the Body
	Body          Block
	Curve         *card.Card // the card that the Body shows, if it has charts
	Status        string
	Ink           cell.Ink // of the Status
	Keys          []Key
	Recorded      bool // there is no live lab
	qr            bool
}

// Draw draws the slide, with as much of its body as fits.
func (s Slide) Draw() *cell.Canvas {
	canvas := cell.New(Width, Height)
	r := canvas.All()
	r.Fill(0, 0, Width, 1, cell.Banner)
	used := 0
	if s.Recorded {
		used = r.Text(1, 0, "▸ RECORDING  ", bold(cell.Warn), columns)
	}
	used += r.Text(1+used, 0, s.Title, bold(cell.Title), columns-used)
	if used+2+cell.Width(s.Corner) <= columns {
		r.Right(Width-1, 0, s.Corner, cell.In(cell.Accent), columns)
	}
	caption := plainIn(s.Caption, bold(cell.Accent), columns)
	caption = caption[:min(len(caption), 2)]
	for y, line := range caption {
		line.Draw(r, 1, 1+y)
	}
	top := max(bodyTop, 1+len(caption))
	for y, line := range s.Body {
		margin := min(1, max(0, Width-line.Width())) // the lab has none
		line.Draw(r.Sub(0, top, Width, bodyTop+Rows-top), margin, y)
	}
	r.Text(1, Height-2, s.Status, bold(s.Ink), columns)
	r.Fill(0, Height-1, Width, 1, cell.Banner)
	x := 1
	for _, k := range s.Keys {
		if x+cell.Width(k.Name+" "+k.Does) < Width {
			x += r.Text(x, Height-1, k.Name+" ", bold(cell.Accent), columns)
			x += r.Text(x, Height-1, k.Does+"  ", cell.In(cell.Dim), Width)
		}
	}
	return canvas
}

func bold(ink cell.Ink) cell.Style { return cell.In(ink).With(cell.Bold) }

func isBlank(l markdown.Line) bool { return l.Width() == 0 }

// introduces reports whether a line belongs to what follows it: it is a heading, or ends with a colon.
func introduces(l markdown.Line) bool {
	isPlain := func(s markdown.Span) bool { return s.Style != s.Style.With(cell.Bold) }
	return len(l) > 0 && (!slices.ContainsFunc(l, isPlain) || strings.HasSuffix(l[len(l)-1].Text, ":"))
}

// Pages divides a block into bodies, between paragraphs if it can. There is at least one.
func (b Block) Pages() []Block {
	if len(b) <= Rows {
		return []Block{b}
	}
	for end := Rows; end > Rows/3; end-- {
		if isBlank(b[end]) && !introduces(b[end-1]) {
			return append([]Block{b[:end]}, b[end+1:].Pages()...)
		}
	}
	return append([]Block{b[:Rows]}, b[Rows:].Pages()...)
}

// Pack distributes blocks over bodies, and divides only a block that is longer than a body. There is at least one.
func Pack(blocks ...Block) []Block {
	pages := []Block{nil}
	for _, b := range blocks {
		last := len(pages) - 1
		if both := Stack(pages[last], b); len(both) <= Rows || len(pages[last]) == 0 {
			pages = append(pages[:last], both.Pages()...)
		} else {
			pages = append(pages, b.Pages()...)
		}
	}
	return pages
}

// Stack puts blocks below each other, with an empty line between them.
func Stack(blocks ...Block) (all Block) {
	for _, b := range blocks {
		if len(all) > 0 && len(b) > 0 {
			all = append(all, nil)
		}
		all = append(all, b...)
	}
	return all
}

// Text formats Markdown.
func Text(source string) Block { return textIn(source, columns) }

// textIn formats Markdown, and also breaks the lines of code that are too long.
func textIn(source string, width int) (b Block) {
	for _, line := range markdown.Set(source, width) {
		if line.Width() <= width {
			b = append(b, line)
			continue
		}
		var text strings.Builder
		for _, span := range line {
			text.WriteString(span.Text)
		}
		b = append(b, plainIn(text.String(), line[len(line)-1].Style, width)...)
	}
	return b
}

// Plain wraps a text without markup.
func Plain(text string, ink cell.Ink) Block { return plainIn(text, cell.In(ink), columns) }

func plainIn(text string, style cell.Style, width int) (b Block) {
	for line := range strings.Lines(text) {
		for _, part := range wordwrap.Text(cell.Sanitize(line), width) {
			b = append(b, markdown.Line{{Text: part, Style: style}})
		}
	}
	return b
}

// Picture returns the rows of a canvas.
func Picture(c *cell.Canvas) Block {
	width, height := c.Size()
	b := make(Block, height)
	for y := range b {
		for x := range width {
			switch at, last := c.At(x, y), len(b[y])-1; {
			case at.Rune == cell.Continued:
			case last >= 0 && b[y][last].Style == at.Style:
				b[y][last].Text += string(at.Shown())
			default:
				b[y] = append(b[y], markdown.Span{Text: string(at.Shown()), Style: at.Style})
			}
		}
	}
	return b
}

// MenuRow returns an entry of a menu, with a note at its right end.
func MenuRow(text, note string, chosen bool) Block {
	canvas := cell.New(columns, 1)
	r := canvas.All()
	if chosen {
		r.Fill(0, 0, columns, 1, cell.Chosen)
		r.Text(0, 0, "▶", bold(cell.Accent), 1)
	}

	r.Text(2, 0, text, cell.In(cell.Plain), columns-cell.Width(note)-4)
	r.Right(columns, 0, note, cell.In(cell.Dim), columns)
	return Picture(canvas)
}

// beside puts the second block to the right of the first, from a column on.
func beside(left Block, column int, right Block) Block {
	both := make(Block, max(len(left), len(right)))
	copy(both, left)
	for y, line := range right {
		gap := markdown.Line{{Text: strings.Repeat(" ", max(0, column-both[y].Width()))}}
		both[y] = slices.Concat(both[y], gap, line)
	}
	return both
}

// digits has three rows for each digit, which is four columns wide.
var digits = [3]string{
	"█▀█ ▄█  ▀▀█ ▀▀█ █ █ █▀▀ █▀▀ ▀▀█ █▀█ █▀█ ",
	"█ █  █  █▀▀  ▀█ ▀▀█ ▀▀█ █▀█   █ █▀█ ▀▀█ ",
	"▀▀▀ ▀▀▀ ▀▀▀ ▀▀▀   ▀ ▀▀▀ ▀▀▀   ▀ ▀▀▀ ▀▀▀ ",
}

// large writes a count for the back row.
func large(count int, ink cell.Ink) (b Block) {
	for _, row := range digits {
		var text strings.Builder
		for _, c := range strconv.Itoa(count) {
			text.WriteString(string([]rune(row)[4*(c-'0'):][:4]))
		}
		b = append(b, markdown.Line{{Text: text.String(), Style: cell.In(ink)}})
	}
	return b
}
