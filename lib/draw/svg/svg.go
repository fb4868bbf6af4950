// Package svg writes SVG documents, one element in a line. It escapes all texts and attributes.
//
//	d := svg.New(80, 20, "A box")
//	d.Shape("rect", svg.Class("box"), svg.Box(0, 0, 80, 20))
//	d.Text("web", svg.At(4, 14))
//	err := d.Write(w)
package svg

import (
	"encoding/xml"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
)

// Document is an SVG element while it is being drawn.
type Document struct{ out strings.Builder }

// New starts a document with a size in pixels. The title describes it for screen readers.
func New[N Number](width, height N, title string, attrs ...Attr) *Document {
	d := &Document{}
	root := Set("xmlns", "http://www.w3.org/2000/svg") + Set("viewBox", "0 0 "+Format(width)+" "+Format(height)) +
		Num("width", width) + Num("height", height)
	d.line("<svg%s%s>", root, join(attrs))
	if title != "" {
		d.line("<title>%s</title>", escape(title))
	}
	return d
}

// Style adds a style sheet. It is not escaped, so it must not come from a user.
func (d *Document) Style(css string) { d.line("<style>%s</style>", css) }

// Shape adds an element without content, such as a rect or a path.
func (d *Document) Shape(name string, attrs ...Attr) { d.line("<%s%s/>", name, join(attrs)) }

// Titled is like Shape, but a browser shows the title as a tooltip, unless it is empty.
func (d *Document) Titled(name, title string, attrs ...Attr) {
	if title == "" {
		d.Shape(name, attrs...)
		return
	}
	d.line("<%[1]s%[2]s><title>%[3]s</title></%[1]s>", name, join(attrs), escape(title))
}

// Text adds a line of text.
func (d *Document) Text(text string, attrs ...Attr) {
	d.line("<text%s>%s</text>", join(attrs), escape(text))
}

// Group gives attributes to all that draw adds.
func (d *Document) Group(attrs Attr, draw func()) {
	d.line("<g%s>", attrs)
	draw()
	d.line("</g>")
}

// String returns the finished document.
func (d *Document) String() string { return d.out.String() + "</svg>\n" }

// Write writes the finished document.
func (d *Document) Write(w io.Writer) error {
	_, err := io.WriteString(w, d.String())
	return err
}

func (d *Document) line(format string, args ...any) { fmt.Fprintf(&d.out, format+"\n", args...) }

// Attr is any number of attributes. They can be joined with +.
type Attr string

// Number is a coordinate or a size.
type Number interface{ int | float64 }

// Set returns an attribute with a text.
func Set(name, value string) Attr { return Attr(" " + name + `="` + escape(value) + `"`) }

// Num returns an attribute with a number.
func Num[N Number](name string, value N) Attr { return Set(name, Format(value)) }

// Class returns the attribute with an element's classes.
func Class(names string) Attr { return Set("class", names) }

// Path returns the commands of a path, with the arguments formatted as by fmt.Sprintf.
func Path(format string, args ...any) Attr { return Set("d", fmt.Sprintf(format, args...)) }

// At returns the position of a text.
func At[N Number](x, y N) Attr { return Num("x", x) + Num("y", y) }

// Box returns the position and the size of a rectangle.
func Box[N Number](x, y, width, height N) Attr {
	return At(x, y) + Num("width", width) + Num("height", height)
}

// Format returns a number with at most two decimals, because a higher precision is not visible.
func Format[N Number](number N) string {
	v := float64(number)
	if math.IsNaN(v) || math.IsInf(v, 0) {
		return "0"
	}
	return strconv.FormatFloat(math.Round(v*100)/100, 'f', -1, 64)
}

func join(attrs []Attr) (all Attr) {
	for _, attr := range attrs {
		all += attr
	}
	return all
}

// escape also replaces the characters that XML does not allow.
func escape(text string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(text)) // a Builder never fails
	return b.String()
}
