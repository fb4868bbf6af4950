package vector

import (
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"
	"math"
	"strconv"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/math/fixed"

	"github.com/ddsctl/ddsctl/lib/draw/picture"
)

// PNG writes the picture on a white background. scale is the number of output pixels per pixel of the picture.
func (s *Scene) PNG(w io.Writer, scale float64) error {
	const largest = 1 << 14
	width, height := int(math.Ceil(s.Width*scale)), int(math.Ceil(s.Height*scale))
	if width < 1 || height < 1 || width > largest || height > largest {
		return fmt.Errorf("cannot draw a picture of %d by %d pixels", width, height)
	}
	p := painter{image: image.NewRGBA(image.Rect(0, 0, width, height)), scale: scale, faces: map[string]font.Face{}}
	draw.Draw(p.image, p.image.Bounds(), image.White, image.Point{}, draw.Src)
	for _, shape := range s.shapes {
		if err := p.paint(shape); err != nil {
			return err
		}
	}
	return png.Encode(w, p.image)
}

type painter struct {
	image *image.RGBA
	scale float64
	faces map[string]font.Face
}

func (p *painter) paint(s shape) error {
	switch {
	case s.text != nil:
		return p.write(s)
	case s.box != nil:
		b := s.box
		corners := []Point{{b.x, b.y}, {b.x + b.w, b.y}, {b.x + b.w, b.y + b.h}, {b.x, b.y + b.h}}
		p.polygon(corners, s.style.Fill, s.style)
		p.stroke(append(corners, corners[0]), s.style)
	default:
		points := s.points
		p.polygon(points, s.style.Fill, s.style)
		if s.closed {
			points = append(append([]Point(nil), points...), points[0])
		}
		p.stroke(points, s.style)
	}
	return nil
}

func (p *painter) polygon(points []Point, fill Color, style Style) {
	if fill == None || len(points) < 3 {
		return
	}
	corners := make([]picture.Point, len(points))
	for i, point := range points {
		corners[i] = picture.Point(point)
	}
	p.fill(corners, rgba(fill, style.Opacity))
}

func (p *painter) fill(polygon []picture.Point, c color.Color) {
	mask := picture.Mask(polygon, p.scale, p.image.Rect)
	draw.DrawMask(p.image, mask.Rect, image.NewUniform(c), image.Point{}, mask, mask.Rect.Min, draw.Over)
}

// stroke draws each segment of a line as a thin rectangle.
func (p *painter) stroke(points []Point, style Style) {
	if style.Stroke == None {
		return
	}
	half := max(style.Width, 0.5) / 2
	for i := 1; i < len(points); i++ {
		a, b := points[i-1], points[i]
		length := math.Hypot(b.X-a.X, b.Y-a.Y)
		if length == 0 {
			continue
		}
		dx, dy := (b.X-a.X)/length, (b.Y-a.Y)/length
		pieces := []float64{0, length}
		if style.Dashed {
			pieces = nil
			for at := 0.0; at < length; at += 7 {
				pieces = append(pieces, at, min(at+4, length))
			}
		}
		for j := 0; j+1 < len(pieces); j += 2 {
			// Extend each segment a little, so that there are no gaps between them.
			from, to := pieces[j]-half/2, pieces[j+1]+half/2
			start, end := picture.Point{X: a.X + dx*from, Y: a.Y + dy*from}, picture.Point{X: a.X + dx*to, Y: a.Y + dy*to}
			p.fill(picture.Stroke(start, end, 2*half), rgba(style.Stroke, style.Opacity))
		}
	}
}

func (p *painter) write(s shape) error {
	face, err := p.face(s.text.size*p.scale, s.text.bold)
	if err != nil {
		return err
	}
	drawer := font.Drawer{Dst: p.image, Src: image.NewUniform(rgba(s.style.Fill, s.style.Opacity)), Face: face}
	x := s.text.at.X * p.scale
	width := float64(drawer.MeasureString(s.text.words)) / 64
	switch s.text.anchor {
	case Middle:
		x -= width / 2
	case End:
		x -= width
	}
	drawer.Dot = fixed.Point26_6{X: fixed.Int26_6(x * 64), Y: fixed.Int26_6(s.text.at.Y * p.scale * 64)}
	drawer.DrawString(s.text.words)
	return nil
}

func (p *painter) face(size float64, bold bool) (font.Face, error) {
	key := fmt.Sprint(size, bold)
	if face, ok := p.faces[key]; ok {
		return face, nil
	}
	data := goregular.TTF
	if bold {
		data = gobold.TTF
	}
	face, err := picture.Face(data, size)
	if err == nil {
		p.faces[key] = face
	}
	return face, err
}

func rgba(c Color, opacity float64) color.NRGBA {
	n, err := strconv.ParseUint(hex[c][1:], 16, 32)
	if err != nil {
		panic("scene: the palette holds " + hex[c])
	}
	alpha := 255.0
	if opacity > 0 && opacity < 1 {
		alpha = 255 * opacity
	}
	return color.NRGBA{uint8(n >> 16), uint8(n >> 8), uint8(n), uint8(alpha)}
}
