package slide

import (
	"image"

	"github.com/boombuler/barcode/qr"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// A camera needs black on white in every theme. A slide with a QR code has no chart, so it redefines two of their inks.
const black, white = cell.Under, cell.Wound

// Theme returns the colours of the slide.
func (s Slide) Theme(o theme.Options) *theme.Theme {
	t := theme.New(o)
	if s.qr {
		t.Colors[black], t.Colors[white] = theme.RGB{Set: true}, theme.RGB{R: 255, G: 255, B: 255, Set: true}
		t.Palette.BG[black], t.Palette.FG[white] = "48;2;0;0;0", "38;2;255;255;255"
		t.Palette.BG[white] = "48;2;255;255;255"
		t.Palette.ASCII = false
	}
	return t
}

// Join returns a slide with an address, its QR code, and some notes in Markdown.
func Join(address, notes string) Slide {
	code := qrCode(address)
	if code == nil {
		return Slide{Body: Stack(Plain(address, cell.Accent), Text("It is too long for a QR code.\n\n"+notes))}
	}
	left := code[0].Width() + 3
	width := columns - left
	text := Stack(textIn("**Predict on your phone**", width), plainIn(address, bold(cell.Accent), width))
	return Slide{Body: beside(code, left, Stack(text, textIn(notes, width))), qr: true}
}

// qrCode returns nil if the code does not fit. Its characters are the light modules, so that it also works in a dark
// terminal without colours.
func qrCode(text string) Block {
	code, err := qr.Encode(text, qr.L, qr.Auto)
	if err != nil {
		return nil
	}
	margin := min(4, (2*Rows-code.Bounds().Dx())/2)
	if margin < 1 {
		return nil
	}
	light := func(x, y int) int {
		if at := image.Pt(x-margin, y-margin); at.In(code.Bounds()) {
			red, _, _, _ := code.At(at.X, at.Y).RGBA()
			return int(red & 1)
		}
		return 1
	}
	size := code.Bounds().Dx() + 2*margin
	canvas := cell.New(size, (size+1)/2)
	for y := 0; y < size; y += 2 {
		for x := range size {
			shape, style := []rune(" ▀▄█")[light(x, y)+2*light(x, y+1)], cell.In(white).On(black)
			if shape == '█' { // some terminals leave a gap between lines
				style = style.On(white)
			}
			canvas.All().Set(x, y/2, shape, style)
		}
	}
	return Picture(canvas)
}
