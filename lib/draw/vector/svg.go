package vector

import (
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

// SVG writes the picture as an SVG element for a page. Its colours have classes, such as f-ink for a fill and s-grid
// for a stroke, so that the page can replace them in a dark theme.
func (s *Scene) SVG(w io.Writer) error { return s.document(None).Write(w) }

// File writes the picture as an SVG 1.1 file of its own with a background, for documents and slides.
func (s *Scene) File(w io.Writer) error {
	_, err := io.WriteString(w, xml.Header+s.document(Paper).String())
	return err
}

func (s *Scene) document(background Color) *svg.Document {
	font := svg.Set("font-family", "Helvetica, Arial, sans-serif")
	d := svg.New(s.Width, s.Height, s.Title, svg.Set("version", "1.1"), font)
	if background != None {
		d.Shape("rect", svg.Box(0, 0, s.Width, s.Height), svg.Set("fill", hex[background]))
	}

	for _, shape := range s.shapes {
		shape.addTo(d)
	}
	return d
}

func (s shape) addTo(d *svg.Document) {
	switch {
	case s.text != nil:
		font := svg.Num("font-size", s.text.size) + svg.Set("text-anchor", string(s.text.anchor))
		if s.text.bold {
			font += svg.Num("font-weight", 600)
		}
		d.Text(s.text.words, svg.At(s.text.at.X, s.text.at.Y), font, s.style.attrs())
	case s.box != nil:
		box := svg.Box(s.box.x, s.box.y, s.box.w, s.box.h)
		if s.style.Round > 0 {
			box += svg.Num("rx", s.style.Round)
		}
		d.Titled("rect", s.title, box, s.style.attrs())
	default:
		points := make([]string, len(s.points))
		for i, p := range s.points {
			points[i] = svg.Format(p.X) + "," + svg.Format(p.Y)
		}
		element := "polyline"
		if s.closed {
			element = "polygon"
		}
		d.Titled(element, s.title, svg.Set("points", strings.Join(points, " ")), s.style.attrs())
	}
}

func (s Style) attrs() svg.Attr {
	attrs, classes := svg.Set("fill", "none"), []string{}
	if s.Fill != None {
		attrs, classes = svg.Set("fill", hex[s.Fill]), append(classes, "f-"+string(s.Fill))
	}
	if s.Stroke != None {
		attrs += svg.Set("stroke", hex[s.Stroke]) + svg.Num("stroke-width", max(s.Width, 0.5)) +
			svg.Set("stroke-linejoin", "round")
		classes = append(classes, "s-"+string(s.Stroke))
	}
	if s.Dashed {
		attrs += svg.Set("stroke-dasharray", "4 3")
	}
	if s.Opacity > 0 && s.Opacity < 1 {
		attrs += svg.Num("opacity", s.Opacity)
	}
	if len(classes) > 0 {
		attrs += svg.Class(strings.Join(classes, " "))
	}
	return attrs
}

// Theme returns the rules with which a page gives the pictures its own colours. They refer to a CSS variable for each
// colour, such as --ink.
func Theme() string {
	var rules strings.Builder
	for _, c := range slices.Sorted(maps.Keys(hex)) {
		fmt.Fprintf(&rules, ".f-%[1]s{fill:var(--%[1]s)}.s-%[1]s{stroke:var(--%[1]s)}\n", c)
	}
	return rules.String()
}
