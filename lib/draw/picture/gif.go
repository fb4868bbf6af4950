package picture

import (
	"bytes"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/gif"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// Limits and durations of a Film.
const (
	shortest  = 100 * time.Millisecond // minimum duration of a frame; browsers slow down faster animations
	lastShown = 3 * time.Second        // duration of the last frame, before the animation starts again
	// LongestFilm is the maximum number of frames. They all stay in memory until the film is written.
	LongestFilm = 300
)

// ErrFilmTooLong is returned if a Film already has LongestFilm frames.
var ErrFilmTooLong = fmt.Errorf("an animation can have at most %d frames", LongestFilm)

// Film is an animation for places without a video player, such as a README or slides. The zero Film is empty.
type Film struct {
	painter *painter
	before  *image.RGBA // the complete last frame
	colors  map[color.RGBA]uint8
	at      time.Duration
	gif     gif.GIF
}

// Add adds a canvas that is shown from the given time on. It is ignored if it follows the previous frame by less than a
// tenth of a second. All canvases must have the same size as the first one.
func (f *Film) Add(c *cell.Canvas, t *theme.Theme, at time.Duration) error {
	if f.painter == nil {
		var err error
		if f.painter, err = newPainter(); err != nil {
			return err
		}
		f.gif.Config.ColorModel = inks(t)
		f.colors = map[color.RGBA]uint8{}
	} else if at-f.at < shortest {
		return nil
	}
	if len(f.gif.Image) == LongestFilm {
		return ErrFilmTooLong
	}
	whole := f.painter.paint(c, t)
	if f.before != nil {
		if whole.Rect != f.before.Rect {
			return fmt.Errorf("a frame of %v does not fit an animation of %v", whole.Rect.Size(), f.before.Rect.Size())
		}
		f.gif.Delay[len(f.gif.Delay)-1] = hundredths(at - f.at)
	}
	f.gif.Image = append(f.gif.Image, f.changes(whole))
	f.gif.Delay = append(f.gif.Delay, hundredths(lastShown))
	f.gif.Disposal = append(f.gif.Disposal, gif.DisposalNone)
	f.before, f.at = whole, at
	return nil
}

func hundredths(d time.Duration) int { return int(d / (10 * time.Millisecond)) }

// Write writes the film as a GIF that repeats forever.
func (f *Film) Write(w io.Writer) error {
	if len(f.gif.Image) == 0 {
		return errors.New("the animation has no frames")
	}
	f.painter.others.close()
	f.gif.Config.Width, f.gif.Config.Height = f.before.Rect.Dx(), f.before.Rect.Dy()
	return gif.EncodeAll(w, &f.gif)
}

// transparent is the index of the transparent colour. Pixels that do not change are transparent, which takes up almost
// no space in the file.
const transparent = 0

// inks returns the colours of a film: those of the theme, and mixtures of each with the background for the edges of
// letters.
func inks(t *theme.Theme) color.Palette {
	const steps = 8
	out := color.Palette{color.RGBA{}, solid(t.Paper)}
	for _, ink := range append([]theme.RGB{t.Pen}, t.Colors[:]...) {
		if !ink.Set {
			continue
		}
		for step := 1; step <= steps; step++ {
			between := func(paper, pen uint8) uint8 { return uint8((int(paper)*(steps-step) + int(pen)*step) / steps) }
			out = append(out, color.RGBA{between(t.Paper.R, ink.R), between(t.Paper.G, ink.G), between(t.Paper.B, ink.B), 255})
		}
	}
	return out
}

// changes returns the smallest rectangle that contains all changed pixels.
func (f *Film) changes(whole *image.RGBA) *image.Paletted {
	palette := f.gif.Config.ColorModel.(color.Palette)
	differs := func(x, y int) bool {
		i := whole.PixOffset(x, y)
		return f.before == nil || [4]byte(whole.Pix[i:]) != [4]byte(f.before.Pix[i:])
	}
	changed := image.Rectangle{}
	for y := range whole.Rect.Dy() {
		row := whole.Pix[y*whole.Stride : (y+1)*whole.Stride]
		if f.before != nil && bytes.Equal(row, f.before.Pix[y*whole.Stride:(y+1)*whole.Stride]) {
			continue
		}
		for x := range whole.Rect.Dx() {
			if differs(x, y) {
				changed = changed.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	if changed.Empty() {
		changed = image.Rect(0, 0, 1, 1) // a GIF cannot contain an empty image
	}
	out := image.NewPaletted(changed, palette)
	for y := changed.Min.Y; y < changed.Max.Y; y++ {
		for x := changed.Min.X; x < changed.Max.X; x++ {
			if differs(x, y) {
				out.SetColorIndex(x, y, f.nearest(palette, whole.RGBAAt(x, y)))
			}
		}
	}
	return out
}

func (f *Film) nearest(palette color.Palette, c color.RGBA) uint8 {
	index, known := f.colors[c]
	if !known {
		index = uint8(transparent + 1 + palette[transparent+1:].Index(c))
		f.colors[c] = index
	}
	return index
}
