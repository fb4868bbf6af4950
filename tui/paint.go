package tui

import (
	"bytes"
	"image/color"
	"io"
	"os"
	"sync"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/tui/cell"
	"github.com/ddsctl/ddsctl/tui/theme"
)

// painted is a Model whose frames go to a painter. Bubble Tea reads the input and sets the terminal's modes, but its
// own screen stays blank: parsing each frame back into cells takes several times as long as drawing it.
type painted struct {
	*Model
	painter *painter
	profile colorprofile.Profile // the terminal's colours
	palette cell.Palette
	source  *theme.Theme // of palette
}

func (p *painted) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if detected, ok := msg.(tea.ColorProfileMsg); ok {
		p.profile, p.source, p.dirty = detected.Profile, nil, true
	}
	_, cmd := p.Model.Update(msg)
	return p, cmd
}

func (p *painted) View() tea.View {
	if p.profile != colorprofile.Unknown && p.refresh() {
		if p.source != p.theme {
			p.source, p.palette = p.theme, convertedPalette(p.theme, p.profile)
		}
		p.painter.paint(p.canvas, &p.palette, p.cursor)
	}
	return p.viewOf(" ")
}

// convertedPalette returns the theme's palette with the colours that a terminal has.
func convertedPalette(t *theme.Theme, profile colorprofile.Profile) cell.Palette {
	palette := t.Palette
	palette.Plain = palette.Plain || profile == colorprofile.NoTTY
	for ink, rgb := range t.Colors {
		palette.FG[ink], palette.BG[ink] = "", ""
		if c := profile.Convert(color.RGBA{R: rgb.R, G: rgb.G, B: rgb.B, A: 0xff}); rgb.Set && c != nil {
			palette.FG[ink], palette.BG[ink] = ansi.Style{}.ForegroundColor(c)[0], ansi.Style{}.BackgroundColor(c)[0]
		}
	}
	return palette
}

// painter sends the changed cells of each frame to a terminal. Bubble Tea's output passes through it, so that it only
// paints on the alternate screen, and can restore what Bubble Tea erases. It is safe for concurrent use.
type painter struct {
	mu      sync.Mutex
	out     io.Writer
	active  bool // the terminal shows the alternate screen
	display cell.Display
	cursor  string // the sequences that place and show the cursor, or "" if it is hidden
}

// paint shows a frame. A nil cursor is hidden.
func (p *painter) paint(canvas *cell.Canvas, palette *cell.Palette, cursor *tea.Cursor) {
	p.mu.Lock()
	defer p.mu.Unlock()
	before := p.cursor
	p.cursor = ""
	if cursor != nil {
		p.cursor = ansi.CursorPosition(cursor.X+1, cursor.Y+1) + ansi.ShowCursor
	}
	if changes := p.display.Update(canvas, palette); p.active && (changes != "" || p.cursor != before) {
		_, _ = io.WriteString(p.out, p.enclose(changes)) // a lost terminal also ends the input, and with it the dashboard
	}
}

// Write passes on Bubble Tea's output, followed by the last frame.
func (p *painter) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	entered := bytes.LastIndex(b, []byte(ansi.SetModeAltScreenSaveCursor))
	left := bytes.LastIndex(b, []byte(ansi.ResetModeAltScreenSaveCursor))
	if entered >= 0 || left >= 0 {
		p.active = entered > left
	}
	if !p.active {
		return p.out.Write(b)
	}
	n, err := io.WriteString(p.out, string(b)+p.enclose(p.display.Redraw()))
	return min(n, len(b)), err
}

// enclose hides the cursor while changes are drawn, and prevents scrolling if the terminal has just become narrower.
func (p *painter) enclose(changes string) string {
	return ansi.HideCursor + ansi.ResetModeAutoWrap + changes + ansi.SetModeAutoWrap + p.cursor
}

// paintedFile writes to a painter. Bubble Tea can still use it as a terminal, because it has the terminal's file
// descriptor.
type paintedFile struct {
	*os.File
	painter *painter
}

func (f paintedFile) Write(b []byte) (int, error) { return f.painter.Write(b) }
