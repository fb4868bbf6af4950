package tui

import (
	"io"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/vt"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/tui/cell"
	"github.com/ddsctl/ddsctl/tui/synth"
	"github.com/ddsctl/ddsctl/tui/theme"
)

func TestPaintedChangesGiveTheSameScreenAsAWholeFrame(t *testing.T) {
	const width, height = 24, 3
	rapid.Check(t, func(t *rapid.T) {
		screen, whole := vt.NewEmulator(width, height), vt.NewEmulator(width, height)
		p, canvas, look := &painter{out: screen}, cell.New(width, height), theme.New(theme.Options{})
		_, _ = io.WriteString(p, ansi.SetModeAltScreenSaveCursor)
		t.Repeat(map[string]func(*rapid.T){
			"draw": func(t *rapid.T) {
				for _, text := range rapid.SliceOfN(rapid.SampledFrom([]string{"a", "word", "━•━", "日本"}), 1, 4).Draw(t, "texts") {
					style := rapid.SampledFrom([]cell.Style{{}, cell.In(cell.Bad).On(cell.Chosen)}).Draw(t, "style")
					x := rapid.IntRange(0, width-1).Draw(t, "x")
					canvas.All().Text(x, rapid.IntRange(0, height-1).Draw(t, "y"), text, style, width-x)
				}
			},
			"clear": func(*rapid.T) { canvas.Reset(width, height) },
			"erase": func(*rapid.T) { _, _ = io.WriteString(p, ansi.EraseEntireScreen) },
			"theme": func(*rapid.T) { look = theme.New(theme.Options{Light: look.Dark}) },
			"": func(t *rapid.T) {
				p.paint(canvas, &look.Palette, nil)
				_, _ = io.WriteString(cooked{whole}, ansi.EraseEntireScreen+ansi.CursorHomePosition+canvas.Encode(&look.Palette))
				require.Equal(t, whole.Render(), screen.Render())
			},
		})
	})
}

func TestOnlyChangesArePaintedAndOnlyOnTheAlternateScreen(t *testing.T) {
	var out strings.Builder
	p, canvas := &painter{out: &out}, cell.New(20, 1)
	sent := func(text string, cursor *tea.Cursor) string {
		out.Reset()
		canvas.All().Text(0, 0, text, cell.Style{}, 20)
		p.paint(canvas, &cell.Palette{}, cursor)
		return out.String()
	}
	require.Empty(t, sent("errors 1", nil))
	_, _ = io.WriteString(p, ansi.SetModeAltScreenSaveCursor)
	require.Equal(t, "errors 1", ansi.Strip(out.String()))
	require.Empty(t, sent("errors 1", nil))
	require.Equal(t, "2", ansi.Strip(sent("errors 2", nil)))
	require.Contains(t, sent("errors 2", tea.NewCursor(3, 0)), "\x1b[1;4H"+ansi.ShowCursor)
	require.Contains(t, sent("errors 2", nil), ansi.HideCursor)
	_, _ = io.WriteString(p, ansi.ResetModeAltScreenSaveCursor)
	require.Empty(t, sent("errors 3", nil))
}

func TestThePaletteHasTheColoursOfTheTerminal(t *testing.T) {
	look := theme.New(theme.Options{})
	require.Equal(t, look.Palette, convertedPalette(look, colorprofile.TrueColor))
	require.Equal(t, cell.Palette{}, convertedPalette(look, colorprofile.ASCII))
	basic := convertedPalette(look, colorprofile.ANSI)
	require.Equal(t, []string{"91", "101", ""}, []string{basic.FG[cell.Bad], basic.BG[cell.Bad], basic.FG[cell.Plain]})
}

func TestMovingDotsNeedNoWholeFrame(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.options.Still, m.dirty = false, true
	before, frames := m.View().Content, m.Frames()
	m.update(motionMsg{})
	moved := m.View().Content
	require.NotEqual(t, before, moved)
	require.Equal(t, frames, m.Frames())
	require.Equal(t, m.Frame().Encode(&m.theme.Palette), moved)
}
