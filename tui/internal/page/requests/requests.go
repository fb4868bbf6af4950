// Package requests is the page that lists single requests. It holds still while the user has scrolled it or marked
// a row.
package requests

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type requests struct {
	page.Env

	selection feed.Selection
	tail      panel.Tail
	rows      []pane.RequestRow
	rowsOf    feed.Selection
}

// keptRequests is the number of rows in the list.
const keptRequests = 1000

// slowLimits are the durations that a key switches between.
var slowLimits = []time.Duration{0, 10 * time.Millisecond, 100 * time.Millisecond, time.Second}

// omittedLength is the number of Snapshots for which the list says that requests were omitted.
const omittedLength = 10

// New returns the page.
func New(env page.Env) page.Page {
	p := &requests{Env: env}
	env.Lab.Feed.OnSeek(func() { p.tail = panel.Tail{} })
	return p
}

func (p *requests) Open(_ string, marked page.Mark) {
	p.selection = marked.Selection()
	if marked.Requests == nil {
		p.tail = panel.Tail{}
	}
}

func (p *requests) Duplicate() func(page.Page) {
	selection := p.selection
	return func(other page.Page) { other.(*requests).selection = selection }
}

func (p *requests) Marked() page.Mark {
	marked := page.Mark{Requests: &p.selection}
	if row := p.tail.Row; row >= 1 && row <= len(p.rows) && p.rows[len(p.rows)-row].Fault == "" {
		e := p.rows[len(p.rows)-row].Exchange
		marked.Request, marked.Text = &e, cmp.Or(e.Trace, e.Operation)
	}
	return marked
}

func (p *requests) Status() page.Status {
	return page.Status{Filter: p.selection.Text, Hints: []keymap.Hint{keymap.Enter.As("sequence"),
		keymap.Failed.As("errors, slow"), keymap.Next.As("next link"), keymap.Filter.As("filter"),
		keymap.Back.As("back")}}
}

func (p *requests) Keys() []keymap.Binding {
	s, marked := &p.selection, p.Marked().Request
	slower := func() { s.Slower = slowLimits[(slices.Index(slowLimits, s.Slower)+1)%len(slowLimits)] }

	return slices.Concat(
		p.FilterKeys(&s.Text),
		[]keymap.Binding{
			p.tail.UnmarkKey(),
			keymap.On(keymap.Failed, func() { s.Failed = !s.Failed }),
			keymap.On(keymap.Slow, slower),
			keymap.On(keymap.Enter, func() { p.Tabs.Open(page.Sequence) }),
			keymap.On(keymap.Faults, func() { p.offerFaults(*marked) }).
				If(marked != nil).Or("select a request first, with the arrow keys or the mouse"),
		},
		keymap.Both(keymap.Next, keymap.Previous, p.nextLink),
		p.Motions(p.tail.Go))
}

// offerFaults opens the menu of the faults that break the next request like this one.
func (p *requests) offerFaults(e telemetry.Exchange) {
	faults := p.Lab.Actions.Lines().ExchangeFaults(e)
	if len(faults) == 0 {
		p.Screen.Note = "this request cannot be broken by itself; on page 4, f lists the faults of its link"
		return
	}
	p.Offer("break the next "+e.Operation, faults)
}

// nextLink limits the list to the next link of its node, or of the lab. After the last one, it shows all of them.
func (p *requests) nextLink(by int) {
	s := &p.selection
	links := [][2]string{{}}
	for _, l := range p.Lab.Feed.Snapshot.Links {
		if l.Observed && (s.Node == "" || l.From == s.Node || l.To == s.Node) {
			links = append(links, [2]string{l.From, l.To})
		}
	}

	links = slices.Compact(links)
	next := links[(max(slices.Index(links, [2]string{s.From, s.To}), 0)+by+len(links))%len(links)]
	s.From, s.To = next[0], next[1]
}

// collectRequests returns the last selected requests before the moment on display, with the faults between them.
func (p *requests) collectRequests() (rows []pane.RequestRow) {
	selects, zone := p.selection.Selects(), p.Lab.Feed.Snapshot.Time.Location()
	for _, s := range slices.Backward(p.Lab.Feed.Shown()) {
		for _, e := range slices.Backward(s.Events) {
			if e.Kind == "fault" {
				rows = append(rows, pane.RequestRow{Time: e.Time.In(zone), Fault: e.Text})
			}
		}
		for _, e := range slices.Backward(p.Lab.Feed.Archive().Select(s, selects)) {
			e.Time = e.Time.In(zone)
			rows = append(rows, pane.RequestRow{Exchange: e})
		}
		if len(rows) >= keptRequests {
			break
		}
	}

	slices.Reverse(rows)
	return rows
}

func (p *requests) Draw(r cell.Region) {
	f := p.Lab.Feed
	if p.selection != p.rowsOf {
		p.tail = panel.Tail{}
	}
	if !p.tail.Held() {
		p.rows, p.rowsOf = p.collectRequests(), p.selection
	}

	box := p.Screen.Panel(r, p.selection.Title(), p.tail.State(f))
	if gap := f.MissingRequests(p.selection, screen.KeepLast(f.Shown(), omittedLength)); gap != "" {
		box.Text(1, box.H-1, gap, cell.In(cell.Warn), box.W-2)
		box = box.Sub(0, 0, box.W, box.H-1)
	}
	if len(p.rows) == 0 {
		box.Text(1, 0, f.NoRequests(p.selection), cell.In(cell.Dim), box.W-2)
		return
	}

	pane.Requests(box, p.rows, &p.tail.Scroll)
	p.tail.OnMouse(p.Screen, box.Sub(0, 1, box.W, box.H-1), len(p.rows))
}
