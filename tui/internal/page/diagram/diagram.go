// Package diagram is the page with a sequence diagram. It holds still: it shows the trace or the time of one request,
// and changes only while requests of that time are still ending.
package diagram

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type diagram struct {
	page.Env

	selection feed.Selection
	fromList  bool // it was opened from the list of requests
	drawing   drawing
}

// drawing is the diagram of one request.
type drawing struct {
	sequence.Diagram

	anchor  *telemetry.Exchange // nil until one is chosen
	built   time.Time           // the moment at which Diagram was built
	missing string              // why requests are missing
	flipped bool                // the user has folded or unfolded it
	scroll  pane.Scroll
}

// New returns the page.
func New(env page.Env) page.Page {
	p := &diagram{Env: env}
	env.Lab.Feed.OnSeek(p.renew)
	return p
}

// renew lets the page choose another request.
func (p *diagram) renew() { p.drawing = drawing{} }

func (p *diagram) Open(from string, marked page.Mark) {
	p.selection, p.fromList = marked.Selection(), from == page.Requests
	p.drawing = drawing{anchor: marked.Request}
}

func (p *diagram) Duplicate() func(page.Page) {
	selection := p.selection
	return func(other page.Page) { other.(*diagram).selection = selection }
}

func (p *diagram) Marked() page.Mark { return page.Mark{Requests: &p.selection} }

func (p *diagram) Status() page.Status {
	return page.Status{Hints: []keymap.Hint{keymap.Enter.As("newer"), keymap.Fold.As("fold, unfold"),
		keymap.Vector.As("save SVG, Mermaid"), keymap.Back.As("back")}}
}

func (p *diagram) Keys() []keymap.Binding {
	p.build()
	d := &p.drawing

	return append(p.Motions(p.move),
		keymap.On(keymap.Fold, func() { d.flipped, d.Fold = !d.flipped, !d.Fold }).If(d.anchor != nil),
		keymap.On(keymap.Enter, p.renew),
		keymap.Run(keymap.Vector, p.save).If(d.anchor != nil).Or("there is no diagram to save"),
		keymap.On(keymap.Back, func() { p.Tabs.Open(page.Requests) }).If(p.fromList))
}

func (p *diagram) move(m keymap.Motion) {
	if s := &p.drawing.scroll; m.Sideways() {
		s.Side = max(s.Side+panel.SideColumns*m.By(), 0)
	} else {
		s.Move(m.By())
	}
}

func (p *diagram) save() tea.Cmd {
	d := p.drawing.Diagram
	return screen.SaveFiles(p.Screen, p.Lab.Project(),
		screen.SavedFile{Suffix: "-sequence.svg", Write: d.SVG},
		screen.SavedFile{Suffix: "-sequence.mmd", Format: "Mermaid", Write: d.Mermaid})
}

// build brings the diagram up to date.
func (p *diagram) build() {
	d, f := &p.drawing, p.Lab.Feed
	if d.built.Equal(f.Snapshot.Time) || (d.anchor != nil && d.built.After(endOf(*d.anchor).Add(reach))) {
		return
	}
	d.built = f.Snapshot.Time
	if d.anchor == nil {
		d.anchor = telling(f, p.selection)
	}
	if d.anchor == nil {
		return
	}

	e := *d.anchor
	all := f.Requests(f.Between(e.Time.Add(-reach), endOf(e).Add(reach)))
	if e.Trace == "" {
		e = outermost(all, e)
		e.Trace = ""
	}
	found := around(all, e)
	if len(found) == 0 { // its Snapshot has been dropped
		found = append(found, e)
	}

	first := slices.MinFunc(found, func(a, b telemetry.Exchange) int { return a.Time.Compare(b.Time) }).Time
	clock := first.In(f.Snapshot.Time.Location()).Format("15:04:05.000")
	title := fmt.Sprintf("all requests in the %s from %s", numfmt.Seconds(e.Duration.Seconds()), clock)
	if e.Trace != "" {
		title = fmt.Sprintf("trace %s from %s", cell.Head(cell.Sanitize(e.Trace), 32), clock)
	}
	d.Diagram = pane.Sequence(title, found, f.History.Faults)
	d.Fold, d.missing = d.Fold != d.flipped, f.MissingRequests(p.selection, f.Between(first, endOf(e)))
}

func (p *diagram) Draw(r cell.Region) {
	p.build()
	d, s, f := &p.drawing, &p.drawing.scroll, p.Lab.Feed
	if d.anchor == nil {
		box := p.Screen.Panel(r, "sequence", "")
		box.Text(1, 0, cmp.Or(f.Snapshot.RequestsMissing(), f.NoRequests(p.selection)), cell.In(cell.Dim), box.W-2)
		return
	}

	right := "in order of time, not of cause"
	if d.anchor.Trace != "" {
		right = "related by their trace ID"
	}
	box := p.Screen.Panel(r, d.Title, right)
	if d.missing != "" {
		box.Text(1, box.H-1, d.missing, cell.In(cell.Warn), box.W-2)
		box = box.Sub(0, 0, box.W, box.H-1)
	}

	more := cell.In(cell.Warn).With(cell.Bold)
	maxLeft, maxTop := d.Draw(box, s.Side, s.Back)
	s.Side, s.Back = min(s.Side, maxLeft), min(s.Back, maxTop)
	if s.Back < maxTop {
		box.Text(0, box.H-1, fmt.Sprintf("↓ %-6s", numfmt.Count(float64(maxTop-s.Back))), more, box.W)
	}
	if s.Side < maxLeft {
		box.Text(0, 0, "more →", more, box.W)
	}
	p.Screen.OnMouse(box, nil, screen.Scrolls(s))
}
