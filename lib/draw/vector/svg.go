package vector

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/picture"
)

// SVG writes the picture as an SVG element for a page. Its colours have classes, such as f-ink for a fill and s-grid for
// a stroke, so that the page can replace them in a dark theme.
func (s *Scene) SVG(w io.Writer) error { return s.write(w, "") }

// File writes the picture as an SVG 1.1 file of its own with a background, for documents and slides.
func (s *Scene) File(w io.Writer) error {
	_, err := io.WriteString(w, `<?xml version="1.0" encoding="UTF-8"?>`+"\n")
	if err != nil {
		return err
	}
	return s.write(w, fmt.Sprintf(`<rect width="%s" height="%s" fill="%s"/>`, number(s.Width), number(s.Height), hex[Paper]))
}

func (s *Scene) write(w io.Writer, background string) error {
	out := bufio.NewWriter(w)
	fmt.Fprintf(out, `<svg xmlns="http://www.w3.org/2000/svg" version="1.1" viewBox="0 0 %s %s" width="%s" height="%s" font-family="Helvetica, Arial, sans-serif">`,
		number(s.Width), number(s.Height), number(s.Width), number(s.Height))
	if s.Title != "" {
		fmt.Fprintf(out, "<title>%s</title>", picture.Escape(s.Title))
	}
	fmt.Fprint(out, background)
	for _, shape := range s.shapes {
		shape.svg(out)
	}
	fmt.Fprint(out, "</svg>\n")
	return out.Flush()
}

func (s shape) svg(w io.Writer) {
	close := "/>"
	if s.title != "" {
		close = fmt.Sprintf("><title>%s</title>", picture.Escape(s.title))
	}
	end := func(element string) {
		fmt.Fprint(w, close)
		if s.title != "" {
			fmt.Fprintf(w, "</%s>", element)
		}
	}
	switch {
	case s.text != nil:
		weight := ""
		if s.text.bold {
			weight = ` font-weight="600"`
		}
		fmt.Fprintf(w, `<text x="%s" y="%s" font-size="%s" text-anchor="%s"%s%s>%s</text>`, number(s.text.at.X), number(s.text.at.Y),
			number(s.text.size), s.text.anchor, weight, s.style.svg(), picture.Escape(s.text.words))
	case s.box != nil:
		round := ""
		if s.style.Round > 0 {
			round = fmt.Sprintf(` rx="%s"`, number(s.style.Round))
		}
		fmt.Fprintf(w, `<rect x="%s" y="%s" width="%s" height="%s"%s%s`, number(s.box.x), number(s.box.y), number(s.box.w), number(s.box.h), round, s.style.svg())
		end("rect")
	default:
		var d strings.Builder
		for i, p := range s.points {
			if i > 0 {
				d.WriteByte(' ')
			}
			d.WriteString(number(p.X) + "," + number(p.Y))
		}
		element := "polyline"
		if s.closed {
			element = "polygon"
		}
		fmt.Fprintf(w, `<%s points="%s"%s`, element, d.String(), s.style.svg())
		end(element)
	}
}

func (s Style) svg() string {
	text, classes := ` fill="none"`, []string{}
	if s.Fill != None {
		text, classes = fmt.Sprintf(` fill="%s"`, hex[s.Fill]), append(classes, "f-"+string(s.Fill))
	}
	if s.Stroke != None {
		text += fmt.Sprintf(` stroke="%s" stroke-width="%s" stroke-linejoin="round"`, hex[s.Stroke], number(max(s.Width, 0.5)))
		classes = append(classes, "s-"+string(s.Stroke))
	}
	if s.Dashed {
		text += ` stroke-dasharray="4 3"`
	}
	if s.Opacity > 0 && s.Opacity < 1 {
		text += fmt.Sprintf(` opacity="%s"`, number(s.Opacity))
	}
	if len(classes) > 0 {
		text += fmt.Sprintf(` class="%s"`, strings.Join(classes, " "))
	}
	return text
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

// number formats a coordinate with at most two decimals, because a higher precision is not visible.
func number(v float64) string {
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return "0"
	}
	return strconv.FormatFloat(math.Round(v*100)/100, 'f', -1, 64)
}
