// Package traffic is the page with the results of one workload over time.
package traffic

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/pane"
)

type traffic struct{ page.Env }

// New returns the page.
func New(env page.Env) page.Page { return traffic{env} }

func (p traffic) Draw(r cell.Region) {
	d, chosen, others := p.Lab.Data(), p.Lab.Workload.Name, ""
	if names := d.Workloads(); len(names) > 1 {
		others = "tab: " + strings.Join(names, " ")
	}
	pane.TrafficView(p.Screen.Panel(r, strings.TrimSpace("traffic "+chosen), others), d, chosen)
}

func (p traffic) Keys() []keymap.Binding {
	names := p.Lab.Data().Workloads()
	if len(names) < 2 {
		return nil
	}

	next := func(by int) {
		at := max(slices.Index(names, p.Lab.Workload.Name), 0)
		p.Lab.Workload.Choose(names[((at+by)%len(names)+len(names))%len(names)])
	}
	return append(p.Motions(func(m keymap.Motion) { next(m.By()) }), keymap.Both(keymap.Next, keymap.Previous, next)...)
}

func (p traffic) Status() page.Status {
	return page.Status{Hints: []keymap.Hint{keymap.Faster.As("traffic"), keymap.Undo.As("undo"),
		keymap.Next.As("next workload"), keymap.Picture.As("picture")}}
}
