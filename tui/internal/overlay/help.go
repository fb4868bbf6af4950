// Package overlay contains the windows that cover a page and take its keys: the help, menus, code, the output of a
// command, and the line in which a filter is typed.
package overlay

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// help lists the keys.
type help struct {
	screen *screen.Screen
	groups []keymap.Group
	scroll pane.Scroll

	searching bool
	words     string
}

// Help opens the list of keys.
func Help(s *screen.Screen, groups []keymap.Group) { s.Overlay = &help{screen: s, groups: groups} }

func (h *help) Update(msg tea.Msg) tea.Cmd {
	switch k, _ := msg.(tea.KeyPressMsg); {
	case h.searching && k.Text != "":
		h.words += k.Text
	case h.searching && k.String() == "backspace":
		h.words = cell.Head(h.words, max(cell.Width(h.words)-1, 0))
	case keymap.Filter.Matches(k):
		h.searching = true
	case !scroll(&h.scroll, msg, 1):
		h.screen.Overlay = nil
	}
	return nil
}

// scroll scrolls the text of a window, and reports whether that was all that a message asked for. down is 1 for a text
// whose default position is its start, and -1 for its end.
func scroll(s *pane.Scroll, msg tea.Msg, down int) bool {
	const page = 10
	switch msg := msg.(type) {
	case tea.MouseWheelMsg:
		s.Move(down * screen.Turn(msg))
	case tea.KeyPressMsg:
		switch {
		case keymap.Up.Matches(msg):
			s.Move(-down)
		case keymap.Down.Matches(msg):
			s.Move(down)
		case keymap.PageUp.Matches(msg):
			s.Move(-down * page)
		case keymap.PageDown.Matches(msg):
			s.Move(down * page)
		default:
			return false
		}
	}
	return true
}

// legend explains the symbols of the topology.
var legend = [][2]string{
	{"✗ ▲ !", "down, causes trouble, has a warning"}, {"◐ ‖ ■ ◌", "starting, paused, exited, removed"},
	{"★ ◆ ≡", "leader, owner, Kafka topic"}, {"─▶ ━▶ ▬▶", "link in use, busy, multiplied"},
	{"─▷ ╔═╗", "fetched work, one machine"},
	{"╌▶ silent", "declared, but unused"}, {"calls ×3.0", "calls for each request that it gets"},
	{"✗ cut ↯", "a fault on a link or node"}, {"╍╍╍", "a partition between members"},
	{"from web-2", "only this replica uses the link"}, {"checks", "only health checks and heartbeats"},
	{"HTTP", "plain HTTP behind a TLS server"}, {"db ↓ ↳ db", "the topology continues below"},
}

// helpRow is a heading, or a key or a symbol with its meaning.
type helpRow struct {
	left, right string
	head        bool
}

func (h *help) rows() (rows []helpRow) {
	for _, group := range h.groups {
		rows = append(rows, helpRow{left: group.Name, head: true})
		for _, key := range group.Keys {
			rows = append(rows, helpRow{left: key.Label, right: key.Help})
		}
	}

	rows = append(rows, helpRow{left: "symbols", head: true})
	for _, l := range legend {
		rows = append(rows, helpRow{left: l[0], right: l[1]})
	}

	if h.words == "" {
		return rows
	}
	return slices.DeleteFunc(rows, func(r helpRow) bool { return r.head || !screen.Fuzzy(h.words, r.left+" "+r.right) })
}

func (h *help) Draw(r cell.Region) {
	rows := h.rows()
	columns := min(max(r.W/55, 1), 3)
	per := max((len(rows)+columns-1)/columns, 1)
	title, keys := "help", "/: search   esc: close"
	if h.searching {
		title, keys = "help: "+h.words, "esc: close"
	}
	if per+2 > r.H {
		keys = "↓: more   " + keys
	}

	box := h.screen.Window(r, min(56*columns+2, r.W), min(per+2, r.H), title, keys)
	h.scroll.Back = min(max(h.scroll.Back, 0), max(per-box.H, 0))
	w := box.W/columns - 2
	for i, line := range rows {
		switch x, y := i/per*(box.W/columns)+1, i%per-h.scroll.Back; {
		case y < 0 || y >= box.H:
		case line.head:
			box.Text(x, y, strings.ToUpper(line.left), cell.In(cell.Dim).With(cell.Bold), w)
		default:
			box.Text(x+1, y, line.left, cell.In(cell.Accent).With(cell.Bold), 12)
			box.Text(x+14, y, line.right, cell.In(cell.Plain), w-14)
		}
	}
}
