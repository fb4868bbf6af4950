package panel

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Tail is the position in a list that follows new entries, unless the user has scrolled it or marked a row.
type Tail struct{ pane.Scroll }

// SideColumns is the number of columns by which an arrow key scrolls long lines.
const SideColumns = 20

// Go marks another row, or scrolls.
func (t *Tail) Go(m keymap.Motion) {
	switch {
	case m.Rows == 1:
		t.Step(-m.By())
	case m.ToEdge() && m.By() > 0:
		t.Back, t.Row = 0, 0
	default:
		t.Move(-m.By())
	}
}

// UnmarkKey binds the key that removes the mark.
func (t *Tail) UnmarkKey() keymap.Binding {
	return keymap.On(keymap.Back, func() { t.Row = 0 }).If(t.Row > 0)
}

// OnMouse lets a click mark one of the rows, and the wheel scroll them.
func (t *Tail) OnMouse(s *screen.Screen, r cell.Region, rows int) {
	s.OnMouse(r, screen.Selects(func(_, y int) {
		if row := min(rows, r.H) + t.Back - y; row > 0 {
			t.Row = row
		}
	}), screen.ScrollsBack(&t.Scroll))
}

// State returns whether the list follows new entries, for its title.
func (t *Tail) State(f *feed.Feed) string {
	switch {
	case f.Paused():
		return "until " + f.Snapshot.Time.Format("15:04:05")
	case t.Held():
		return "scrolled; press end to follow"
	}
	return "follows"
}

// Journal is a Tail of events or log lines, which the user can filter and search.
type Journal[T any] struct {
	page.Env
	Tail

	// All returns the entries, oldest first. Matching returns those of some entries that contain a word.
	All      func() []T
	Matching func(entries []T, word string) []T
	Text     func(T) string

	Filter string
	// Found is the word whose matches n and N visit, among all other entries.
	Found string
}

// Filtered returns those of some entries that pass the filter.
func (j *Journal[T]) Filtered(entries []T) []T { return j.Matching(entries, j.Filter) }

// Shown returns the rows of the list.
func (j *Journal[T]) Shown() []T { return j.Filtered(j.All()) }

// Line returns the text of the marked row, or "".
func (j *Journal[T]) Line() string {
	if j.Row < 1 {
		return ""
	}
	if shown := j.Shown(); j.Row <= len(shown) {
		return j.Text(shown[len(shown)-j.Row])
	}
	return ""
}

// Status returns the status of a page that consists of the journal.
func (j *Journal[T]) Status() page.Status {
	return page.Status{Filter: j.Filter, Hints: []keymap.Hint{keymap.Filter.As("filter"),
		keymap.NextHit.As("next match"), keymap.Enter.As("whole line"), keymap.Copy.As("copy")}}
}

// Keys binds the keys that filter, search and mark.
func (j *Journal[T]) Keys() []keymap.Binding {
	const noWord = "search first: / and a word"
	searching := j.Filter != "" || j.Found != ""
	filter := func() {
		j.Found = ""
		overlay.Filter(j.Screen, &j.Filter)
	}

	return append(j.Motions(j.Go),
		keymap.On(keymap.Filter, filter),
		keymap.On(keymap.Back, func() { j.Filter, j.Found = "", "" }).If(searching),
		j.UnmarkKey(),
		keymap.On(keymap.NextHit, func() { j.nextMatch(1) }).If(searching).Or(noWord),
		keymap.On(keymap.PrevHit, func() { j.nextMatch(-1) }).If(searching).Or(noWord),
		keymap.On(keymap.Enter, func() { overlay.Line(j.Screen, j.Line()) }).If(j.Row > 0))
}

// nextMatch marks the next match among all other entries. The first one after filtering is the entry that was marked,
// or else the newest match.
func (j *Journal[T]) nextMatch(by int) {
	filtered := j.Filter != ""
	j.Filter, j.Found = "", cmp.Or(j.Filter, j.Found)
	matches := j.matches(j.Found)
	if len(matches) == 0 {
		j.Screen.Note = "no match for " + j.Found
		return
	}
	if filtered {
		j.Show(matches[min(max(j.Row, 1), len(matches))-1])
		return
	}

	at, exact := slices.BinarySearch(matches, j.Row)
	switch { // rows are counted from the end, so the next match has a lower number
	case by > 0:
		at--
	case exact:
		at++
	}
	j.Show(matches[(at+len(matches))%len(matches)])
}

// matches returns the rows that contain a word, counted from the end.
func (j *Journal[T]) matches(word string) (rows []int) {
	all := j.All()
	for i := range all {
		if at := len(all) - i - 1; len(j.Matching(all[at:at+1], word)) > 0 {
			rows = append(rows, i+1)
		}
	}
	return rows
}
