package theme_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// with256 returns a theme whose Colors are those that a terminal with 256 colours shows.
func with256(t *testing.T, light bool) *theme.Theme {
	look := theme.For(colorprofile.ANSI256, theme.Options{Light: light})
	look.Name += " with 256 colours"
	for ink := 1; ink < cell.Inks; ink++ {
		index, err := strconv.ParseUint(strings.TrimPrefix(look.Palette.FG[ink], "38;5;"), 10, 8)
		require.NoError(t, err, "ink %d", ink)
		r, g, b, _ := ansi.IndexedColor(index).RGBA()
		look.Colors[ink] = theme.RGB{R: uint8(r >> 8), G: uint8(g >> 8), B: uint8(b >> 8), Set: true}
	}
	return look
}

// measurable returns the themes whose colours do not depend on the settings of the terminal.
func measurable(t *testing.T) []*theme.Theme {
	return []*theme.Theme{
		theme.New(theme.Options{}), theme.New(theme.Options{Light: true}), with256(t, false), with256(t, true),
	}
}

func TestRedIsRedAndTheTintOfAFaultIsFaint(t *testing.T) {
	for _, look := range measurable(t) {
		bad, band := look.Colors[cell.Bad], look.Colors[cell.Band]
		assert.Greater(t, int(bad.R)-int(max(bad.G, bad.B)), 100, look.Name)
		assert.Less(t, max(band.R, band.G, band.B)-min(band.R, band.G, band.B), uint8(48), look.Name)
		assert.InDelta(t, 1.25, contrast(band, look.Paper), 0.15, look.Name)
	}
}

func TestWith16ColoursNoWordHasTheColourOfItsBackground(t *testing.T) {
	for _, light := range []bool{false, true} {
		p := theme.For(colorprofile.ANSI, theme.Options{Light: light}).Palette
		assert.Empty(t, p.BG[cell.Band], "each of the 16 colours would hide a chart")
		assert.NotEmpty(t, p.BG[cell.Chosen])
		for ink := cell.Dim; ink <= cell.Third; ink++ {
			assert.Regexp(t, `^[39][0-7]$`, p.FG[ink])
			assert.NotEqual(t, p.FG[cell.Chosen], p.FG[ink], "ink %d", ink)
		}
	}
}

func TestNeutralWordsCanBeReadOnLightAndDark(t *testing.T) {
	papers := []theme.RGB{
		{}, {R: 255, G: 255, B: 255}, theme.New(theme.Options{}).Paper, theme.New(theme.Options{Light: true}).Paper,
	}
	full := theme.New(theme.Options{Neutral: true})
	indexed := theme.For(colorprofile.ANSI256, theme.Options{Neutral: true}).Palette

	for _, ink := range []cell.Ink{cell.Title, cell.Shadow, cell.Chosen, cell.Banner, cell.Band} {
		assert.Empty(t, full.Palette.FG[ink]+full.Palette.BG[ink]+indexed.FG[ink]+indexed.BG[ink], "ink %d", ink)
	}
	for ink := cell.Dim; ink <= cell.Third; ink++ {
		if ink == cell.Title {
			continue
		}
		index, err := strconv.ParseUint(strings.TrimPrefix(indexed.FG[ink], "38;5;"), 10, 8)
		require.NoError(t, err, "ink %d", ink)
		r, g, b, _ := ansi.IndexedColor(index).RGBA()
		of256 := theme.RGB{R: uint8(r >> 8), G: uint8(g >> 8), B: uint8(b >> 8)}

		for _, paper := range papers { // no colour has more than 4.2 on all four
			assert.Greater(t, contrast(full.Colors[ink], paper), 3.8, "ink %d on %v", ink, paper)
			assert.Greater(t, contrast(of256, paper), 3.6, "ink %d of 256 on %v", ink, paper)
		}
	}
}
