// Package items is the page that lists the jobs, orders or reports of a lab, and shows the history of one.
package items

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/overlay"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type items struct {
	page.Env

	// from is the mark of the page that has led here, which the list of requests takes over.
	from page.Mark

	filter       string
	onlyTroubled bool
	list         panel.Tail
	rows         []pane.Item

	followed string // the item whose history is shown, or "" for the list
	history  panel.Tail

	sent []string // the names that the user has chosen
}

// New returns the page.
func New(env page.Env) page.Page {
	p := &items{Env: env}
	env.Lab.Feed.OnSeek(func() { p.list = panel.Tail{} })
	return p
}

func (p *items) Open(_ string, marked page.Mark) {
	selection := marked.Selection()
	p.from = page.Mark{Requests: &selection}
}

func (p *items) Marked() page.Mark {
	return page.Mark{Requests: p.from.Requests, Text: p.markedName()}
}

// markedName returns the name of the followed item, or else of the marked row, or "".
func (p *items) markedName() string {
	if row := p.list.Row; p.followed == "" && row >= 1 && row <= len(p.rows) {
		return p.rows[len(p.rows)-row].Name
	}
	return p.followed
}

func (p *items) Status() page.Status {
	hints := []keymap.Hint{keymap.Send.As("send one"), keymap.Requests.As("requests"), keymap.Back.As("back")}
	if p.followed != "" {
		return page.Status{ShowsLogs: true, Hints: append(hints, keymap.Enter.As("whole line"))}
	}
	hints = slices.Concat([]keymap.Hint{keymap.Enter.As("history"), keymap.Troubled.As("trouble")}, hints)
	return page.Status{ShowsLogs: true, Filter: p.filter, Hints: append(hints, keymap.Filter.As("filter"))}
}

func (p *items) Keys() []keymap.Binding {
	declared := p.Lab.Feed.Session.Items
	send := keymap.On(keymap.Send, p.askForName).
		If(declared != nil && len(declared.Send) > 0).Or("this lab declares no way to send an item")
	if p.followed != "" {
		return append(p.Motions(p.history.Go), send,
			keymap.On(keymap.Enter, p.showDetail).If(p.history.Row > 0),
			keymap.On(keymap.Back, func() { p.followed = "" }))
	}

	narrow := func() { p.onlyTroubled, p.list = !p.onlyTroubled, panel.Tail{} }
	filter := func() {
		p.list = panel.Tail{}
		overlay.Filter(p.Screen, &p.filter)
	}
	return append(p.Motions(p.list.Go), send,
		keymap.On(keymap.Troubled, narrow),
		keymap.On(keymap.Filter, filter),
		keymap.On(keymap.Enter, p.followMarked).If(len(p.rows) > 0).Or("there is no item yet"),
		p.list.UnmarkKey(),
		keymap.On(keymap.Back, func() { p.filter = "" }).If(p.filter != ""))
}

// followMarked opens the history of the marked item, or else of the newest one.
func (p *items) followMarked() { p.follow(cmp.Or(p.markedName(), p.rows[len(p.rows)-1].Name)) }

func (p *items) follow(name string) { p.followed, p.history = name, panel.Tail{} }

func (p *items) showDetail() {
	if events := p.Lab.Feed.Item(p.followed).Events; p.history.Row <= len(events) {
		e := events[len(events)-p.history.Row]
		overlay.Line(p.Screen, e.Name+": "+e.Explanation())
	}
}

func (p *items) Draw(r cell.Region) {
	switch {
	case p.Lab.Feed.Session.Items == nil: // the lab's files have changed
		p.Screen.Panel(r, "items", "").Text(1, 0, "this lab declares no items", cell.In(cell.Dim), r.W-4)
	case p.followed != "":
		p.drawHistory(r)
	default:
		p.drawList(r)
	}
}

func (p *items) drawHistory(r cell.Region) {
	item := p.Lab.Feed.Item(p.followed)
	box := p.Screen.Panel(r, "history of "+item.Name, p.history.State(p.Lab.Feed))
	if len(item.Events) == 0 {
		box.Text(1, 0, "no node has logged this item yet", cell.In(cell.Dim), box.W-2)
		return
	}
	pane.ItemHistory(box, item, &p.history.Scroll)
	p.history.OnMouse(p.Screen, box.Sub(0, 1, box.W, box.H-1), len(item.Events))
}

// refresh brings the rows up to date. While the user has scrolled the list or marked a row, no row is added.
func (p *items) refresh() {
	if !p.list.Held() {
		p.rows = slices.DeleteFunc(p.Lab.Feed.Items(), func(item pane.Item) bool {
			return (p.onlyTroubled && !item.Troubled()) || !item.Matches(p.filter)
		})
		return
	}
	for i, row := range p.rows {
		if item := p.Lab.Feed.Item(row.Name); len(item.Events) > 0 {
			p.rows[i] = item
		}
	}
}

func (p *items) drawList(r cell.Region) {
	p.refresh()
	declared := p.Lab.Feed.Session.Items
	title := cell.Sanitize(declared.Title)
	if p.onlyTroubled {
		title += " with trouble"
	}

	box := p.Screen.Panel(r, title, p.list.State(p.Lab.Feed))
	if declared.Note != "" {
		box.Text(1, box.H-1, cell.Sanitize(declared.Note), cell.In(cell.Dim), box.W-2)
		box = box.Sub(0, 0, box.W, box.H-1)
	}
	if len(p.rows) == 0 {
		box.Text(1, 0, "the logs name no "+title+matching(p.filter), cell.In(cell.Dim), box.W-2)
		return
	}
	pane.Items(box, p.rows, &p.list.Scroll)
	p.list.OnMouse(p.Screen, box.Sub(0, 1, box.W, box.H-1), len(p.rows))
}

func matching(filter string) string {
	if filter == "" {
		return ""
	}
	return " that match " + filter
}
