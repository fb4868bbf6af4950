// Package events is the page with the lab's events.
package events

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type events struct{ panel.Journal[telemetry.Event] }

// New returns the page.
func New(env page.Env) page.Page {
	p := &events{panel.Journal[telemetry.Event]{
		Env:      env,
		All:      func() []telemetry.Event { return env.Lab.Feed.Events },
		Matching: pane.FilterEvents,
		Text:     func(e telemetry.Event) string { return e.Time.Format("15:04:05") + " " + e.Text },
	}}
	env.Lab.Feed.HoldEvents(&p.Scroll, p.Filtered)
	return p
}

func (p *events) Marked() page.Mark { return page.Mark{Text: p.Line()} }

func (p *events) Duplicate() func(page.Page) {
	filter := p.Filter
	return func(other page.Page) { other.(*events).Filter = filter }
}

func (p *events) Draw(r cell.Region) {
	box, shown := p.Screen.Panel(r, "events", ""), p.Shown()
	panel.Events(p.Env, box, shown, &p.Scroll)
	p.OnMouse(p.Screen, box, len(shown))
}
