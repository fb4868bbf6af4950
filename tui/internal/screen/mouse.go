package screen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Click handles a click, at a position relative to its area.
type Click func(x, y int) tea.Cmd

// hit is an area of the screen that reacts to the mouse.
type hit struct {
	cell.Rect

	click  Click
	scroll func(by int)
}

// OnMouse makes a region of this frame react to clicks and to the wheel. Both functions can be nil.
func (s *Screen) OnMouse(r cell.Region, click Click, scroll func(by int)) {
	s.frame.hits = append(s.frame.hits, hit{r.Place(), click, scroll})
}

// Mouse passes a click or a turn of the wheel to the topmost area that takes it.
func (s *Screen) Mouse(msg tea.MouseMsg) tea.Cmd {
	wheel, isWheel := msg.(tea.MouseWheelMsg)
	if isWheel && s.Overlay != nil {
		return s.Overlay.Update(wheel)
	}

	e := msg.Mouse()
	for _, h := range slices.Backward(s.frame.hits) {
		switch {
		case !h.Contains(e.X, e.Y):
		case isWheel && h.scroll != nil:
			if by := Turn(wheel); by != 0 {
				h.scroll(by)
			}
			return nil
		case !isWheel && h.click != nil && e.Button == tea.MouseLeft:
			return h.click(e.X-h.X, e.Y-h.Y)
		}
	}
	return nil
}

// Turn returns -1 if the wheel was turned up, 1 for down, and otherwise 0.
func Turn(wheel tea.MouseWheelMsg) int {
	return map[tea.MouseButton]int{tea.MouseWheelUp: -1, tea.MouseWheelDown: 1}[wheel.Button]
}

// Selects returns a Click that only changes the state.
func Selects(choose func(x, y int)) Click {
	return func(x, y int) tea.Cmd {
		choose(x, y)
		return nil
	}
}

// wheelRows is the number of rows by which one step of the wheel scrolls.
const wheelRows = 3

// Scrolls returns the function that scrolls a text whose default position is its start.
func Scrolls(s *pane.Scroll) func(by int) { return func(by int) { s.Move(wheelRows * by) } }

// ScrollsBack returns the function that scrolls a list whose default position is its end.
func ScrollsBack(s *pane.Scroll) func(by int) { return func(by int) { s.Move(-wheelRows * by) } }
