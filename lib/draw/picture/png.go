package picture

import (
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"

	"github.com/adrg/xdg"
	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gomono"
	"golang.org/x/image/font/gofont/gomonobold"
	"golang.org/x/image/math/fixed"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// scale is the width of a cell in a PNG, in pixels.
const scale = 12

// letterSize is the size at which a letter of Go Mono is as wide as a cell.
const letterSize = scale / 0.6

type painter struct {
	img           *image.RGBA
	regular, bold font.Face
	others        fonts
	stamps        map[stampKey][]stamp
}

// PNG writes the canvas as an image with 12 by 24 pixels per cell.
func PNG(w io.Writer, c *cell.Canvas, t *theme.Theme) error {
	p, err := newPainter()
	if err != nil {
		return err
	}
	defer p.others.close()
	return png.Encode(w, p.paint(c, t))
}

func newPainter() (*painter, error) {
	p := &painter{stamps: map[stampKey][]stamp{}, others: fonts{folders: xdg.FontDirs}}
	var err error
	if p.regular, err = Face(gomono.TTF, letterSize); err == nil {
		p.bold, err = Face(gomonobold.TTF, letterSize)
	}
	return p, err
}

// paint returns the canvas as a new image.
func (p *painter) paint(c *cell.Canvas, t *theme.Theme) *image.RGBA {
	columns, rows := c.Size()
	p.img = image.NewRGBA(image.Rect(0, 0, max(columns, 1)*scale, max(rows, 1)*2*scale))
	draw.Draw(p.img, p.img.Bounds(), image.NewUniform(solid(t.Paper)), image.Point{}, draw.Src)
	for y := range rows {
		for x := range columns {
			if _, paper, _, _ := look(t, painted(c, t, x, y).Style); paper.Set {
				draw.Draw(p.img, image.Rect(x*scale, y*2*scale, (x+1)*scale, (y+1)*2*scale), image.NewUniform(solid(paper)), image.Point{}, draw.Src)
			}
		}
	}
	for y := range rows {
		for x := range columns {
			p.cell(painted(c, t, x, y), t, x, y)
		}
	}
	return p.img
}

func solid(c theme.RGB) color.RGBA { return color.RGBA{c.R, c.G, c.B, 255} }

func (p *painter) cell(k cell.Cell, t *theme.Theme, x, y int) {
	r := shown(t, k)
	pen, _, bold, underline := look(t, k.Style)
	if underline {
		draw.Draw(p.img, image.Rect(x*scale, y*2*scale+2*scale-3, (x+1)*scale, y*2*scale+2*scale-1), image.NewUniform(solid(pen)), image.Point{}, draw.Src)
	}
	if r == ' ' || r == cell.Continued {
		return
	}
	for _, s := range p.stampsOf(r, bold) {
		src := image.NewUniform(color.NRGBA{pen.R, pen.G, pen.B, s.alpha})
		draw.DrawMask(p.img, s.mask.Rect.Add(image.Pt(x*scale, y*2*scale)), src, image.Point{}, s.mask, s.mask.Rect.Min, draw.Over) // clips at the edges
	}
}

// stamp is a shape or a letter as pixels, relative to the upper left corner of its cell.
type stamp struct {
	mask  *image.Alpha
	alpha uint8
}

type stampKey struct {
	r    rune
	bold bool
}

// stampsOf returns what to draw for a character. It computes it only once, because an animation has many cells.
func (p *painter) stampsOf(r rune, bold bool) []stamp {
	key := stampKey{r, bold}
	if known, ok := p.stamps[key]; ok {
		return known
	}
	var out []stamp
	if shapes, ok := shapesOf(r); ok {
		around := image.Rect(0, 0, scale, 2*scale).Inset(-scale / 2) // symbols may extend beyond their cell
		for _, s := range shapes {
			out = append(out, stamp{Mask(s.points, scale, around), uint8(255 * s.opacity)})
		}
	} else {
		f, left := p.regular, 0
		if bold {
			f = p.bold
		}
		if _, has := f.GlyphAdvance(r); !has {
			if other, ok := p.others.find(r); ok {
				f, left = other, inset(other, r)
			} else {
				r = '\uFFFD' // a question mark in a box
			}
		}
		if at, mask, from, _, ok := f.Glyph(fixed.P(left, scale*3/2+1), r); ok {
			letter := image.NewAlpha(at)
			draw.Draw(letter, at, mask, from, draw.Src)
			out = append(out, stamp{letter, 255})
		}
	}
	p.stamps[key] = out
	return out
}
