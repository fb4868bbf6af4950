package panel

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Paragraphs draws lines of text, and wraps them.
func Paragraphs(box cell.Region, text ...string) {
	for y, line := range wordwrap.Indented(text, box.W-2) {
		box.Text(1, y, line, cell.In(cell.Plain), box.W-2)
	}
}

// Events draws some of the lab's events, or says why there are none.
func Events(env page.Env, box cell.Region, events []telemetry.Event, scroll *pane.Scroll) {
	switch f := env.Lab.Feed; {
	case len(events) == 0 && len(f.Events) > 0:
		box.Text(1, 0, "no matching events", cell.In(cell.Dim), box.W-2)
	case len(events) == 0 && f.Session.Replay:
		box.Text(1, 0, "no events so far in this recording", cell.In(cell.Dim), box.W-2)
	default:
		pane.Events(box, events, scroll)
	}
}
