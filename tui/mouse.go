package tui

import (
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// hit is an area of the screen that reacts to the mouse.
type hit struct {
	cell.Rect
	click  func(x, y int) tea.Cmd // relative to the area
	scroll func(by int)
}

func (m *Model) hittable(r cell.Region, click func(x, y int) tea.Cmd, scroll func(by int)) {
	m.hits = append(m.hits, hit{r.Place(), click, scroll})
}

// coverPage keeps clicks from reaching the page behind an overlay. A click beside the overlay closes it.
func (m *Model) coverPage(overlay cell.Region) {
	m.hittable(m.canvas.All(), func(int, int) tea.Cmd {
		m.overlay = nil
		return nil
	}, nil)
	m.hittable(overlay, func(int, int) tea.Cmd { return nil }, nil)
}

func (m *Model) mouse(msg tea.MouseMsg) tea.Cmd {
	e := msg.Mouse()
	if m.overlay != nil {
		if wheel, ok := msg.(tea.MouseWheelMsg); ok {
			return m.overlay.update(m, wheel)
		}
	}
	for i := len(m.hits) - 1; i >= 0; i-- {
		h := m.hits[i]
		if !h.Contains(e.X, e.Y) {
			continue
		}
		switch msg.(type) {
		case tea.MouseWheelMsg:
			if h.scroll == nil {
				continue
			}
			switch e.Button {
			case tea.MouseWheelUp:
				h.scroll(-1)
			case tea.MouseWheelDown:
				h.scroll(1)
			}
			return nil
		case tea.MouseClickMsg:
			if h.click != nil && e.Button == tea.MouseLeft {
				return h.click(e.X-h.X, e.Y-h.Y)
			}
		}
	}
	return nil
}

// clickBox selects the box under the mouse; a second click shows its details.
func (m *Model) clickBox(x, y int) tea.Cmd {
	id, ok := m.view.Hit(x, y)
	if !ok {
		m.view.Select("")
		return nil
	}
	before := m.view.Selected()
	m.view.Select(id)
	if before != "" && before == m.view.Selected() && !strings.HasSuffix(id, "/*") {
		m.detail = true
	}
	return nil
}

// scrolls returns the function that scrolls a list, whose default position is its end or its start.
func scrolls(s *pane.Scroll, fromEnd bool) func(int) {
	return func(by int) {
		if fromEnd {
			by = -by
		}
		s.Move(3 * by)
	}
}

// clicksRow returns the function that marks the clicked row of a list that follows new entries.
func clicksRow(r cell.Region, s *pane.Scroll, rows int) func(x, y int) tea.Cmd {
	return func(_, y int) tea.Cmd {
		if row := min(rows, r.H) + s.Back - y; row > 0 {
			s.Row = row
		}
		return nil
	}
}

func parseFloat(text string) (float64, bool) {
	v, err := strconv.ParseFloat(text, 64)
	return v, err == nil
}
