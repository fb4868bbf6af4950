package overlay

import (
	"fmt"
	"math"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// menu is a list of actions to choose from.
type menu struct {
	screen  *screen.Screen
	chosen  func(a act.Act, edit bool) tea.Cmd
	title   string
	rows    []menuRow
	alike   map[string]int // the number of rows of each kind
	at      int
	scroll  int
	word    string // typed text that filters the list
	kind    string // of the faults whose rows are unfolded
	clicked bool   // the mouse has selected the row, so another click runs it
}

// menuRow is an action with the words that describe it.
type menuRow struct {
	act.Act
	label, about string
	names        []string // the kind of its fault, and then the synonyms
}

// Menu opens a list of actions. chosen is called when it has closed; edit is set if the user wants to change the
// command line first.
func Menu(s *screen.Screen, title string, acts []act.Act, chosen func(a act.Act, edit bool) tea.Cmd) {
	u := &menu{screen: s, chosen: chosen, title: title, alike: map[string]int{}}
	for _, a := range acts {
		u.rows = append(u.rows, menuRowOf(a))
		u.alike[a.Choice.Kind]++
	}
	s.Overlay = u
}

func menuRowOf(a act.Act) menuRow {
	if a.Choice.Kind == "" {
		return menuRow{Act: a, label: a.Title}
	}
	names := append([]string{a.Choice.Kind}, fault.Synonyms(a.Choice.Kind)...)
	return menuRow{Act: a, label: a.Choice.Label, about: a.Choice.About, names: names}
}

// distance is low if the row's fault is the one that people usually mean by a word.
func (r menuRow) distance(word string) int {
	if i := slices.Index(r.names, word); i >= 0 {
		return i
	}
	if strings.HasPrefix(r.label, word) {
		return math.MaxInt - 1
	}
	return math.MaxInt
}

// kind returns the kind of the row's fault, or "" if it has none.
func (r menuRow) kind() string { return r.Choice.Kind }

// folded returns the number of rows that a row hides. A menu with several kinds of faults starts with one row for each.
func (u *menu) folded(row menuRow) int {
	alike := u.alike[row.kind()]
	if u.word != "" || row.kind() == u.kind || alike == len(u.rows) {
		return 0
	}
	return alike - 1
}

// unfold shows all the rows of the selected kind, or folds them again.
func (u *menu) unfold(open bool) {
	if u.word != "" || len(u.rows) == 0 {
		return
	}

	selected := u.shown()[u.at].kind()
	u.kind = ""
	if open {
		u.kind = selected
	}
	u.at = slices.IndexFunc(u.shown(), func(r menuRow) bool { return r.kind() == selected })
}

// shown returns the rows that contain the typed words, the best matches first.
func (u *menu) shown() []menuRow {
	if u.word == "" {
		return slices.CompactFunc(slices.Clone(u.rows), func(a, b menuRow) bool {
			return a.kind() == b.kind() && u.folded(a) > 0
		})
	}

	rows := slices.DeleteFunc(slices.Clone(u.rows), func(r menuRow) bool {
		return !screen.Fuzzy(u.word, r.Title+" "+r.about+" "+strings.Join(r.names, " "))
	})
	if words := strings.Fields(strings.ToLower(u.word)); len(words) > 0 {
		slices.SortStableFunc(rows, func(a, b menuRow) int { return a.distance(words[0]) - b.distance(words[0]) })
	}
	return rows
}

func (u *menu) Update(msg tea.Msg) (cmd tea.Cmd) {
	switch msg := msg.(type) {
	case tea.MouseWheelMsg:
		u.at += screen.Turn(msg)
	case tea.KeyPressMsg:
		cmd = u.key(msg)
	}
	u.at, u.clicked = max(min(u.at, len(u.shown())-1), 0), false
	return cmd
}

func (u *menu) key(k tea.KeyPressMsg) tea.Cmd {
	switch k.String() {
	case "esc":
		if u.word == "" {
			u.screen.Overlay = nil
		}
		u.word = ""
	case "up", "ctrl+p":
		u.at--
	case "down", "ctrl+n":
		u.at++
	case "right", "left":
		u.unfold(k.String() == "right")
	case "pgup":
		u.at -= 8
	case "pgdown":
		u.at += 8
	case "backspace":
		u.word = u.word[:max(len(u.word)-1, 0)]
	case "tab", "enter":
		return u.choose(k.String() == "tab")
	default:
		if len(k.Text) == 1 && k.Text[0] >= ' ' {
			u.word, u.at = u.word+k.Text, 0
		}
	}
	return nil
}

// choose runs the selected action, or lets the user edit its command line.
func (u *menu) choose(edit bool) tea.Cmd {
	shown := u.shown()
	if u.at >= len(shown) {
		return nil
	}

	u.screen.Overlay = nil
	return u.chosen(shown[u.at].Act, edit || shown[u.at].Incomplete)
}

// click selects a row; a second click runs it.
func (u *menu) click(row int) tea.Cmd {
	if u.clicked && u.at == row {
		return u.choose(false)
	}
	u.at, u.clicked = row, true
	return nil
}

func (u *menu) Draw(r cell.Region) {
	const frame, footer = 2, 3
	shown := u.shown()
	labels, abouts, wide := 0, 0, 48
	for _, row := range u.rows {
		labels, abouts = max(labels, cell.Width(row.label)), max(abouts, cell.Width(row.about))
		wide = max(wide, labels+abouts+7, cell.Width(row.Command())+6)
	}

	title := u.title
	if u.word != "" {
		title += ": " + u.word
	}
	rows := min(len(u.rows), len(fault.Kinds()))
	box := u.screen.Window(r, wide, min(rows+frame+footer, r.H-2), title, "type to search")
	list := box.Sub(0, 0, box.W, min(max(box.H-footer, 1), len(shown)))
	keys := "enter runs it   tab edits it   esc closes"
	if len(shown) > 0 && u.folded(shown[u.at]) > 0 {
		keys += fmt.Sprintf("   → %d more of this kind", u.folded(shown[u.at]))
	}
	box.Text(1, box.H-1, keys, cell.In(cell.Dim), box.W-2)
	if len(shown) == 0 {
		box.Text(1, 0, "nothing to choose from", cell.In(cell.Dim), box.W-2)
		return
	}

	u.scroll = min(max(u.scroll, u.at-list.H+1), u.at, len(shown)-list.H)
	chosen, aboutX := shown[u.at], labels+4
	if cell.Width(chosen.about) > box.W-aboutX { // its row has no room for it
		box.Text(1, box.H-3, chosen.about, cell.In(cell.Title), box.W-2)
	} else if more := len(shown) - u.scroll - list.H; more > 0 {
		box.Text(2, box.H-3, fmt.Sprintf("↓ %d more", more), cell.In(cell.Dim), box.W-3)
	}
	box.Text(1, box.H-2, "$ "+chosen.Command(), cell.In(cell.Accent), box.W-2)

	for y, row := range shown[u.scroll:][:list.H] {
		label, about := cell.In(cell.Plain), cell.In(cell.Dim)
		if u.scroll+y == u.at {
			about = cell.In(cell.Title).On(cell.Chosen)
			label = about.With(cell.Bold)
			list.Fill(0, y, list.W, 1, cell.Chosen)
			list.Set(0, y, '▸', cell.In(cell.Focus).On(cell.Chosen))
		}
		list.Text(2, y, row.label, label, list.W-3)
		list.Text(aboutX, y, row.about, about, max(list.W-aboutX, 0))
	}
	u.screen.OnMouse(list, func(_, y int) tea.Cmd { return u.click(u.scroll + y) }, nil)
}
