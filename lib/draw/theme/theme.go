// Package theme defines the colours and symbols of the dashboard: for dark and light terminals, without colours, and
// for ASCII only. Everything that a colour expresses is also visible as a symbol or a word.
package theme

import (
	"fmt"
	"strconv"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Theme is the appearance of the dashboard.
type Theme struct {
	Name    string
	Palette cell.Palette
	// Colors are the RGB values of the inks, for images. Paper and Pen replace the terminal's default background and
	// text colours there.
	Colors     [cell.Inks]RGB
	Paper, Pen RGB
	// Braille is set if charts can use braille dots. Otherwise they use blocks or, in ASCII, letters.
	Braille bool
	ASCII   bool
	Dark    bool
	NoColor bool
}

// RGB is a colour. Set is false for the terminal's default colour.
type RGB struct {
	R, G, B uint8
	Set     bool
}

func hex(text string) RGB {
	n, err := strconv.ParseUint(text, 16, 32)
	if err != nil || len(text) != 6 {
		panic(fmt.Sprintf("theme: %q is not a colour", text))
	}
	return RGB{uint8(n >> 16), uint8(n >> 8), uint8(n), true}
}

// Options select the appearance.
type Options struct {
	Light bool
	// Neutral selects colours that can be read on light and dark backgrounds alike. It overrides Light.
	Neutral bool
	NoColor bool
	ASCII   bool
}

// New returns the theme for a terminal.
func New(o Options) *Theme {
	t := &Theme{Name: "dark", Dark: true, Braille: true, Paper: hex("14161b"), Pen: hex("d5d9e3")}
	colors := dark()
	switch {
	case o.Neutral:
		t.Name, colors = "neutral", neutralColors()
		t.Palette.BGAttr[cell.Chosen] = cell.Underline
	case o.Light:
		t.Name, t.Dark, t.Paper, t.Pen = "light", false, hex("fbfbf9"), hex("23262e")
		colors = light()
	}
	for ink, text := range colors {
		t.Colors[ink] = hex(text)
	}
	if o.NoColor {
		t.Name, t.NoColor = "none", true
		t.withoutColors()
	} else {
		for ink, c := range t.Colors {
			if c.Set {
				t.Palette.FG[ink] = fmt.Sprintf("38;2;%d;%d;%d", c.R, c.G, c.B)
				t.Palette.BG[ink] = fmt.Sprintf("48;2;%d;%d;%d", c.R, c.G, c.B)
			}
		}
	}
	if o.ASCII {
		t.Name += "-ascii"
		t.ASCII, t.Braille, t.Palette.ASCII = true, false, true
	}
	return t
}

// withoutColors uses text attributes for the most important differences.
func (t *Theme) withoutColors() {
	t.Colors = [cell.Inks]RGB{}
	t.Palette.FGAttr[cell.Bad] = cell.Bold
	t.Palette.FGAttr[cell.Warn] = cell.Bold
	t.Palette.FGAttr[cell.Focus] = cell.Bold
	t.Palette.BGAttr[cell.Chosen] = cell.Reverse
	t.Palette.BGAttr[cell.Banner] = cell.Reverse
}

func dark() map[cell.Ink]string {
	return map[cell.Ink]string{
		cell.Dim: "98a0b3", cell.Faint: "565d6d", cell.Border: "3d4454", cell.Focus: "7cb7ff", cell.Title: "e4e8f1",
		cell.Accent: "7cb7ff", cell.Good: "86d992", cell.Warn: "f0c04c", cell.Bad: "ff7b85", cell.Info: "6fd3e3",
		cell.Role: "c9a5ff", cell.First: "5cc8f2", cell.Second: "f0a35e", cell.Third: "d58cf0",
		cell.Under: "23566b", cell.Wound: "8a343f",
		cell.Shadow: "2a303c", cell.Chosen: "29405f", cell.Banner: "1e232d", cell.Band: "43232b",
		cell.Heat0: "20304a", cell.Heat0 + 1: "22507a", cell.Heat0 + 2: "276ba0", cell.Heat0 + 3: "3487c2",
		cell.Heat0 + 4: "4ea5de", cell.Heat0 + 5: "78c2f0", cell.Heat0 + 6: "abdcfa", cell.Heat0 + 7: "e6f6ff",
	}
}

func light() map[cell.Ink]string {
	return map[cell.Ink]string{
		cell.Dim: "5a6270", cell.Faint: "9aa1ae", cell.Border: "c0c5cf", cell.Focus: "1c5fc4", cell.Title: "14171d",
		cell.Accent: "1c5fc4", cell.Good: "1f7a35", cell.Warn: "8f5f00", cell.Bad: "c01f30", cell.Info: "0a6e80",
		cell.Role: "7238b8", cell.First: "0b6fa6", cell.Second: "a85000", cell.Third: "8a2fa8",
		cell.Under: "a5d3ea", cell.Wound: "eb9aa2",
		cell.Shadow: "e4e6ea", cell.Chosen: "cfe2fb", cell.Banner: "eceef1", cell.Band: "fbdfe1",
		cell.Heat0: "e6edf5", cell.Heat0 + 1: "c3dbe8", cell.Heat0 + 2: "9cc3df", cell.Heat0 + 3: "71a7d2",
		cell.Heat0 + 4: "4a8ac2", cell.Heat0 + 5: "2b6cab", cell.Heat0 + 6: "174f8c", cell.Heat0 + 7: "0b3163",
	}
}
