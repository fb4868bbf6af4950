package theme

import "github.com/ddsctl/ddsctl/lib/draw/cell"

// neutral has the colours for a terminal whose background is unknown. They are halfway between black and white, so they
// can be read on both. The other inks have the terminal's own colours, which leaves out all backgrounds.
var neutral = map[cell.Ink]struct {
	rgb         string
	of256, of16 int
}{
	cell.Dim:    {"767d8b", 244, unset},
	cell.Faint:  {"767d8b", 244, grey},
	cell.Border: {"767d8b", 244, grey},
	cell.Focus:  {"327ee0", 32, bright + blue},
	cell.Accent: {"327ee0", 32, bright + blue},
	cell.Good:   {"268f42", 28, green},
	cell.Warn:   {"a87400", 130, yellow},
	cell.Bad:    {"e53e4d", 196, bright + red},
	cell.Info:   {"10899e", 30, cyan},
	cell.Role:   {"9462de", 98, magenta},
	cell.First:  {"1784c4", 32, cyan},
	cell.Second: {"c76510", 166, yellow},
	cell.Third:  {"b554d4", 134, magenta},
	cell.Under:  {"4a90b0", 67, cyan},
	cell.Wound:  {"c8626c", 131, red},

	cell.Heat0:     {"a3c4e0", 152, cyan},
	cell.Heat0 + 1: {"86b3da", 110, cyan},
	cell.Heat0 + 2: {"69a1d3", 74, cyan},
	cell.Heat0 + 3: {"4d8fcb", 68, bright + blue},
	cell.Heat0 + 4: {"357dc0", 32, bright + blue},
	cell.Heat0 + 5: {"266bb0", 26, bright + blue},
	cell.Heat0 + 6: {"1c5a9e", 25, blue},
	cell.Heat0 + 7: {"15498a", 24, blue},
}

func neutralColors() map[cell.Ink]string {
	colors := map[cell.Ink]string{}
	for ink, c := range neutral {
		colors[ink] = c.rgb
	}
	return colors
}
