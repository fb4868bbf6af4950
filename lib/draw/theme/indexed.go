package theme

import (
	"strconv"

	"github.com/charmbracelet/colorprofile"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// For returns the theme for a terminal that may have only 256 or 16 colours. Pictures keep the full colours.
func For(terminal colorprofile.Profile, o Options) *Theme {
	t := New(o)
	if o.NoColor {
		return t
	}
	for ink, c := range indexed {
		of256, of16 := c.dark256, c.dark16
		switch {
		case o.Neutral:
			of256, of16 = neutral[ink].of256, neutral[ink].of16
		case o.Light:
			of256, of16 = c.light256, c.light16
		}
		fg, bg := &t.Palette.FG[ink], &t.Palette.BG[ink]
		switch {
		case !t.Colors[ink].Set: // the terminal's own colour
		case terminal == colorprofile.ANSI256:
			*fg, *bg = "38;5;"+strconv.Itoa(of256), "48;5;"+strconv.Itoa(of256)
		case terminal == colorprofile.ANSI && of16 == unset:
			*fg, *bg = "", ""
		case terminal == colorprofile.ANSI:
			*fg, *bg = strconv.Itoa(of16), strconv.Itoa(of16+background)
		}
	}
	if terminal == colorprofile.ANSI && !o.Light { // red can only be read on black, which may be the background itself
		t.Palette.BGAttr[cell.Chosen] = cell.Underline
	}
	return t
}

// The 16 basic colours, as SGR parameters for text.
const (
	black = 30 + iota
	red
	green
	yellow
	blue
	magenta
	cyan
	white

	unset      = 0
	background = 10 // is added to a colour
	bright     = 60 // is added to a colour
	grey       = bright + black
)

// indexed has the colours for terminals without RGB. They are chosen by meaning, because the nearest colour to a dark
// red can be grey. No dark red among the 256 colours is faint enough to stay behind a chart, so that Band is grey. With
// 16 colours, it has only its red edges.
var indexed = map[cell.Ink]struct{ dark256, light256, dark16, light16 int }{
	cell.Dim:    {248, 241, white, grey},
	cell.Faint:  {241, 247, grey, grey},
	cell.Border: {239, 250, grey, grey},
	cell.Focus:  {111, 25, bright + cyan, blue},
	cell.Title:  {255, 233, bright + white, black},
	cell.Accent: {111, 25, bright + cyan, blue},
	cell.Good:   {114, 22, bright + green, green},
	cell.Warn:   {221, 94, bright + yellow, yellow},
	cell.Bad:    {203, 160, bright + red, red},
	cell.Info:   {80, 23, bright + cyan, cyan},
	cell.Role:   {183, 55, magenta, bright + magenta},
	cell.First:  {81, 24, cyan, blue},
	cell.Second: {215, 94, yellow, yellow},
	cell.Third:  {177, 90, bright + magenta, magenta},
	cell.Under:  {24, 153, blue, cyan},
	cell.Wound:  {88, 217, red, bright + red},
	cell.Shadow: {236, 254, grey, white},
	cell.Chosen: {237, 153, black, white},
	cell.Banner: {234, 255, unset, unset},
	cell.Band:   {235, 224, unset, unset},

	cell.Heat0:     {17, 195, blue, white},
	cell.Heat0 + 1: {24, 153, blue, cyan},
	cell.Heat0 + 2: {25, 117, bright + blue, cyan},
	cell.Heat0 + 3: {32, 75, bright + blue, bright + blue},
	cell.Heat0 + 4: {39, 32, cyan, bright + blue},
	cell.Heat0 + 5: {117, 25, cyan, blue},
	cell.Heat0 + 6: {153, 24, bright + cyan, blue},
	cell.Heat0 + 7: {195, 17, bright + white, black},
}
