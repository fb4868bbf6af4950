package slide

import (
	"image"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/patterns/sketch"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// chartsWidth is the width that the charts of a slide share, in their own pixels. It is less than the slide's, so
// their texts are enlarged.
const chartsWidth = 620

// SVG returns the slide for a browser. A curve is drawn with lines instead of characters, if that is possible.
func (s Slide) SVG(o theme.Options) string {
	var charts []picture.Inset
	if s.Curve != nil {
		texts := Picture((&card.Card{Condition: s.Curve.Note, Sentence: s.Curve.Sentence}).Canvas(Width, Rows))[1:]
		rows := Rows - len(texts)
		if charts = chartsOf(s.Curve, image.Rect(1, 1, Width-1, bodyTop+rows)); charts != nil {
			s.Body = append(make(Block, rows), texts...)
		}
	}

	var b strings.Builder
	_ = picture.SVG(&b, s.Draw(), s.Theme(o), s.Title, charts...) // a Builder does not fail
	return b.String()
}

// chartsOf returns the charts of a card side by side in some cells. It returns nil if one cannot be drawn, for example
// because nothing was measured.
func chartsOf(c *card.Card, cells image.Rectangle) (charts []picture.Inset) {
	const gap = 1
	for i, chart := range c.Charts {
		drawing := sketch.CurveOf(chart)
		drawing.Condition = strings.Join(chart.Remarks, "; ")
		drawing.Width = chartsWidth / len(c.Charts)
		svg, err := drawing.SVG()
		if err != nil {
			return nil
		}

		step := (cells.Dx() + gap) / len(c.Charts)
		left := cells.Min.X + i*step
		own := image.Rect(left, cells.Min.Y, left+step-gap, cells.Max.Y)
		charts = append(charts, picture.Inset{Cells: own, SVG: svg, Title: drawing.Describe()})
	}
	return charts
}
