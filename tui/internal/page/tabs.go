package page

import (
	"slices"
	"strconv"
	"unicode"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Kind is a line in the list of pages.
type Kind struct {
	Name string
	// Key opens the page. A page without a digit is about what was marked on another one, and esc returns there.
	Key *keymap.Key
	New func(Env) Page
}

// Digit returns the key of a numbered page.
func Digit(n int) *keymap.Key { return keymap.Define(strconv.Itoa(n), strconv.Itoa(n), "", keymap.Lab) }

func (k Kind) numbered() bool { return unicode.IsDigit(rune(k.Key.Label[0])) }

// Tabs are the pages of one lab, of which one is open.
type Tabs struct {
	env    Env
	kinds  []Kind
	pages  []Page
	open   int
	origin int // the last numbered page that was open
}

// NewTabs creates a page of each kind, and opens the first one. It sets env.Tabs.
func NewTabs(env Env, kinds []Kind) *Tabs {
	t := &Tabs{env: env, kinds: kinds}
	t.env.Tabs = t
	for _, kind := range kinds {
		t.pages = append(t.pages, kind.New(t.env))
	}
	return t
}

// Env returns what the pages can reach.
func (t *Tabs) Env() Env { return t.env }

// Page returns the open page.
func (t *Tabs) Page() Page { return t.pages[t.open] }

// Name returns the name of the open page.
func (t *Tabs) Name() string { return t.kinds[t.open].Name }

// Marked returns the mark of the open page.
func (t *Tabs) Marked() Mark {
	if p, ok := t.Page().(Marker); ok {
		return p.Marked()
	}
	return Mark{}
}

// Open shows the page with a name.
func (t *Tabs) Open(name string) {
	t.turn(slices.IndexFunc(t.kinds, func(k Kind) bool { return k.Name == name }))
}

func (t *Tabs) turn(to int) {
	if p, ok := t.pages[to].(Opener); ok {
		p.Open(t.Name(), t.Marked())
	}

	t.open = to
	if t.kinds[to].numbered() {
		t.origin = to
	}
}

// has reports whether the lab has a page. Only the list of items can be missing.
func (t *Tabs) has(page int) bool {
	return t.kinds[page].Key.Needs&keymap.Tracked == 0 || t.env.Lab.Feed.Session.Items != nil
}

// Keys returns the bindings of the open page, the shortcuts of all pages, and the keys that open a page.
func (t *Tabs) Keys() []keymap.Binding {
	keys := t.Page().Keys()
	for i, p := range t.pages {
		if p, ok := p.(Shortcutter); ok {
			keys = append(keys, p.Shortcuts()...)
		}
		// The pages of items and requests share a key, which switches between them.
		leadsOn := i == t.open && t.kinds[i].Key == keymap.Items
		keys = append(keys, keymap.On(t.kinds[i].Key, func() { t.turn(i) }).If(t.has(i) && !leadsOn))
	}

	count := len(t.pages)
	neighbour := func(by int) {
		to := (t.open + by + count) % count
		for !t.has(to) {
			to = (to + by + count) % count
		}
		t.turn(to)
	}
	return slices.Concat(keys, keymap.Both(keymap.NextPage, keymap.PreviousPage, neighbour), []keymap.Binding{
		keymap.On(keymap.Back, func() { t.turn(t.origin) }).If(t.open != t.origin),
		keymap.On(keymap.Back, func() { t.turn(0) }).If(t.open != 0),
		keymap.On(keymap.Back, func() { t.Open(Learn) }).If(t.env.Lab.Lesson().Running()),
	})
}

// AllTabsWidth is the number of columns that the tabs of all pages need.
const AllTabsWidth = 96

// spaciousWidth is the number of columns from which the tabs are further apart.
const spaciousWidth = AllTabsWidth + 11

// Draw draws the tabs, and the filter of the open page.
func (t *Tabs) Draw(r cell.Region, filter string) {
	x, gap := 1, 2
	if r.W < 82 || (r.W >= AllTabsWidth && r.W < spaciousWidth) { // all numbered pages fit into 80 columns
		gap = 1
	}
	short := r.W < 76 || (r.W < AllTabsWidth && !t.kinds[t.open].numbered())

	for i, kind := range t.kinds {
		if !t.has(i) {
			continue
		}
		key, name := kind.Key.Label, kind.Name
		if !kind.numbered() {
			key += ":"
		}
		style, number := cell.In(cell.Dim), cell.In(cell.Faint)
		if i == t.open {
			style, number = cell.In(cell.Focus).With(cell.Bold|cell.Underline), cell.In(cell.Focus)
		} else if short {
			name = name[:min(len(name), 3)]
		}
		if x+len(key+name)+1 > r.W {
			break
		}

		start := x
		x += r.Text(x, 0, key, number, r.W-x)
		x += r.Text(x, 0, name, style, r.W-x)
		t.env.Screen.OnMouse(r.Sub(start, 0, x-start, 1), screen.Selects(func(int, int) { t.turn(i) }), nil)
		x += gap
	}

	if filter != "" {
		r.Right(r.W-1, 0, " /"+filter, cell.In(cell.Warn).With(cell.Bold), max(r.W-x, r.W/4))
	}
}
