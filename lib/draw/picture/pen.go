package picture

import (
	"fmt"
	"image"
	"math"

	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/vector"
)

// Point is a position, from the top left.
type Point struct{ X, Y float64 }

// Stroke returns the corners of the rectangle that a straight line covers. Its ends must differ.
func Stroke(from, to Point, width float64) []Point {
	dx, dy := to.X-from.X, to.Y-from.Y
	length := math.Hypot(dx, dy)
	x, y := -dy/length*width/2, dx/length*width/2
	return []Point{{from.X + x, from.Y + y}, {to.X + x, to.Y + y}, {to.X - x, to.Y - y}, {from.X - x, from.Y - y}}
}

// Mask returns how much a polygon covers each pixel within clip. scale is the number of pixels per unit of its corners.
// The mask is only as large as the polygon.
func Mask(polygon []Point, scale float64, clip image.Rectangle) *image.Alpha {
	var bounds image.Rectangle
	for _, p := range polygon {
		x, y := int(math.Floor(p.X*scale)), int(math.Floor(p.Y*scale))
		bounds = bounds.Union(image.Rect(x, y, x+1, y+1))
	}
	mask := image.NewAlpha(bounds.Intersect(clip))
	if mask.Rect.Empty() {
		return mask
	}
	raster := vector.NewRasterizer(mask.Rect.Dx(), mask.Rect.Dy())
	to := raster.MoveTo
	for _, p := range polygon {
		to(float32(p.X*scale-float64(mask.Rect.Min.X)), float32(p.Y*scale-float64(mask.Rect.Min.Y)))
		to = raster.LineTo
	}
	raster.ClosePath()
	raster.Draw(mask, mask.Rect, image.Opaque, image.Point{})
	return mask
}

// Face returns the letters of a TrueType font with a size in pixels.
func Face(ttf []byte, size float64) (font.Face, error) {
	parsed, err := opentype.Parse(ttf)
	if err != nil {
		return nil, fmt.Errorf("read the font: %w", err)
	}
	return sized(parsed, size)
}

func sized(f *opentype.Font, size float64) (font.Face, error) {
	return opentype.NewFace(f, &opentype.FaceOptions{Size: size, DPI: 72})
}
