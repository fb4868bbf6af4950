package svg_test

import (
	"encoding/xml"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

func TestElementsAreWrittenInOrderWithShortNumbers(t *testing.T) {
	d := svg.New(80, 20, "")
	d.Group(svg.Class("node"), func() {
		d.Titled("rect", "", svg.Box(1.0/3, math.NaN(), 8, 2.5))
		d.Titled("path", "a link", svg.Path("M%d %dh4", 1, 2))
	})

	require.Equal(t, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 80 20" width="80" height="20">
<g class="node">
<rect x="0.33" y="0" width="8" height="2.5"/>
<path d="M1 2h4"><title>a link</title></path>
</g>
</svg>
`, d.String())
}

func TestNoTextBecomesMarkup(t *testing.T) {
	const text = `"/><b> & 100%s`
	d := svg.New(1, 1, text, svg.Class(text))
	d.Text(text + "\x00")
	d.Titled("rect", text)

	var read struct {
		Class   string `xml:"class,attr"`
		Title   string `xml:"title"`
		Text    string `xml:"text"`
		Tooltip string `xml:"rect>title"`
	}
	require.NoError(t, xml.Unmarshal([]byte(d.String()), &read))
	require.Equal(t, []string{text, text, text}, []string{read.Class, read.Title, read.Tooltip})
	require.Equal(t, text+"\ufffd", read.Text)
}
