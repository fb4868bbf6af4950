// Package matrix draws a graph as an adjacency matrix, with a row for each caller and a column for each server. It
// stays legible however many links there are, and has one shape for each of them.
package matrix

import (
	"cmp"
	"strconv"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/vector"
)

// Node is a row and a column.
type Node struct {
	Name  string
	Label string       // "" means its name
	Color vector.Color // of its label; None means that of text
}

// Link is a square in the row of From and the column of To.
type Link struct {
	From, To string
	About    string // its tooltip
	Color    vector.Color
}

// Sizes in pixels.
const (
	pitch       = 20.0 // of rows and columns
	inset       = 3.0  // of a square in its cell
	margin      = 16.0
	top         = 76.0 // for the title, the legend and the numbers of the columns
	letterWidth = 7.0
	numberWidth = 34.0
	fontSize    = 12.0
	smallSize   = 9.0
	minWidth    = 520.0 // for the legend
)

const legend = "A square means that the row calls the column. Columns have the numbers of the rows."

// Draw returns the picture. Links with an unknown end are left out.
func Draw(title string, nodes []Node, links []Link) *vector.Scene {
	index, longest := map[string]int{}, 0
	for i, n := range nodes {
		index[n.Name] = i
		longest = max(longest, cell.Width(cmp.Or(n.Label, n.Name)))
	}
	left, side := margin+float64(longest)*letterWidth+numberWidth, float64(len(nodes))*pitch

	s := vector.New(max(left+side+margin, minWidth), top+side+margin, title)
	s.Bold(vector.Point{X: margin, Y: margin + fontSize}, title, 16, vector.Ink, vector.Start)
	s.Text(vector.Point{X: margin, Y: margin + 2.7*fontSize}, legend, fontSize, vector.Faint, vector.Start)

	band := vector.Style{Fill: vector.Grid, Opacity: 0.5}
	for i, n := range nodes {
		x, y, number := left+float64(i)*pitch, top+float64(i)*pitch, strconv.Itoa(i+1)
		if i%2 == 0 {
			s.Box(margin, y, left-margin+side, pitch, band, "")
			s.Box(x, top, pitch, side, band, "")
		}

		baseline, label, color := y+pitch/2+fontSize/3, cmp.Or(n.Label, n.Name), cmp.Or(n.Color, vector.Ink)
		s.Text(vector.Point{X: left - numberWidth, Y: baseline}, label, fontSize, color, vector.End)
		s.Text(vector.Point{X: left - 2*inset, Y: baseline}, number, smallSize, vector.Faint, vector.End)
		s.Text(vector.Point{X: x + pitch/2, Y: top - 2*inset}, number, smallSize, vector.Faint, vector.Middle)
	}

	for _, l := range links {
		row, hasRow := index[l.From]
		column, hasColumn := index[l.To]
		if hasRow && hasColumn {
			x, y := left+float64(column)*pitch+inset, top+float64(row)*pitch+inset
			s.Box(x, y, pitch-2*inset, pitch-2*inset, vector.Style{Fill: l.Color}, l.About)
		}
	}
	return s
}
