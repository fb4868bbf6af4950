// Package screen is the terminal as pages and windows see it: its size and colours, the frame that is being drawn, the
// areas that react to the mouse, the open window, and the note in the footer. It also brings the results of background
// work to the dashboard's goroutine, and saves pictures.
package screen

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Screen lasts as long as the dashboard.
type Screen struct {
	Width, Height int
	Look          Look
	Now           func() time.Time
	// Still disables animations, and Phase counts their steps.
	Still bool
	Phase int
	// Note is shown in the footer until the next key.
	Note string
	// Overlay is the open window, or nil.
	Overlay Overlay

	frame frame
}

// frame is what has been drawn since Begin.
type frame struct {
	canvas  *cell.Canvas
	hits    []hit
	cursor  *tea.Cursor
	moving  cell.Region
	animate func(cell.Region)
	edge    cell.Region
}

// Overlay is a window above the page that has the keyboard focus. Esc closes it.
type Overlay interface {
	// Update processes a key, a paste or the mouse wheel.
	Update(msg tea.Msg) tea.Cmd
	// Draw gets the region between the header and the footer.
	Draw(r cell.Region)
}

// New returns a screen without a size.
func New(look Look, now func() time.Time) *Screen {
	return &Screen{Look: look, Now: now, frame: frame{canvas: cell.New(0, 0)}}
}

// Begin starts a new frame, and returns its region.
func (s *Screen) Begin() cell.Region {
	s.frame = frame{canvas: s.frame.canvas, hits: s.frame.hits[:0]}
	s.frame.canvas.Reset(s.Width, s.Height)
	return s.frame.canvas.All()
}

// Canvas returns the last frame. The next one reuses it.
func (s *Screen) Canvas() *cell.Canvas { return s.frame.canvas }

// OfferEdge names a row that a message can cover, in place of the last row of the page.
func (s *Screen) OfferEdge(row cell.Region) { s.frame.edge = row }

// Edge returns the row that the page has offered. It is empty if there is none.
func (s *Screen) Edge() cell.Region { return s.frame.edge }

// Release leaves the canvas of the last frame to those who have it.
func (s *Screen) Release() { s.frame = frame{canvas: cell.New(0, 0)} }

// Cursor returns the terminal's cursor in the last frame, or nil if it is hidden.
func (s *Screen) Cursor() *tea.Cursor { return s.frame.cursor }

// Animate draws the part of the frame that changes with Phase.
func (s *Screen) Animate(r cell.Region, draw func(cell.Region)) {
	s.frame.moving, s.frame.animate = r, draw
	draw(r)
}

// Moving returns the region that Animate has drawn. It is empty if the frame has none.
func (s *Screen) Moving() cell.Region { return s.frame.moving }

// Step draws only that region again.
func (s *Screen) Step() {
	if r := s.frame.moving; s.frame.animate != nil {
		r.Fill(0, 0, r.W, r.H, cell.Plain)
		s.frame.animate(r)
	}
}

// Spinner returns the symbol for work in progress.
func (s *Screen) Spinner() rune {
	frames := []rune("◐◓◑◒")
	return frames[int(s.Now().UnixMilli()/250)%len(frames)]
}

// Panel draws a frame with titles around a region, unless there is too little room, and returns the inside.
func (s *Screen) Panel(r cell.Region, title, right string) cell.Region {
	if s.Tier() == Lists && (r.H < 8 || r.W < 60) {
		return r
	}
	return r.Panel(title, right, true)
}

// Window clears a rectangle in the middle of a region and draws a frame around it. Clicks do not reach the page behind
// it, and a click beside it closes the overlay.
func (s *Screen) Window(r cell.Region, w, h int, title, right string) cell.Region {
	w, h = min(w, r.W), min(h, r.H)
	box := r.Sub((r.W-w)/2, (r.H-h)/2, w, h)
	box.Fill(0, 0, w, h, cell.Plain)

	s.OnMouse(s.Canvas().All(), Selects(func(int, int) { s.Overlay = nil }), nil)
	s.OnMouse(box, Selects(func(int, int) {}), nil)
	return box.Panel(title, right, true)
}
