// Package nodes is the page with the table of all nodes.
package nodes

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// Name is the name of the page.
const Name = "nodes"

type nodes struct{ table panel.Nodes }

// New returns the page.
func New(env page.Env) page.Page { return &nodes{panel.Nodes{Env: env}} }

func (p *nodes) Open(from string, _ page.Mark) { p.table.Open(from, Name) }

func (p *nodes) Marked() page.Mark { return p.table.Marked() }

func (p *nodes) Duplicate() func(page.Page) {
	detail, filter, order := p.table.Detail, p.table.Filter, p.table.Order
	return func(other page.Page) {
		t := &other.(*nodes).table
		t.Detail, t.Filter, t.Order = detail, filter, order
	}
}

func (p *nodes) Draw(r cell.Region) {
	t := &p.table
	if t.Detail {
		t.DrawDetail(r)
		return
	}
	t.Draw(t.Screen.Panel(r, "nodes", styled.Counted(len(t.Shown()), "node", t.Order)), t.Lab.Data())
}

func (p *nodes) Keys() []keymap.Binding {
	t := &p.table
	return append(t.Keys(t.Next), t.Motions(func(m keymap.Motion) { t.Move(m.By()) })...)
}

func (p *nodes) Status() page.Status {
	return page.Status{Filter: p.table.Filter, Hints: []keymap.Hint{keymap.Kill.As("kill"), keymap.Faults.As("faults"),
		keymap.Undo.As("undo"), keymap.Shell.As("shell"), keymap.Logs.As("logs"), keymap.Sort.As("sort"),
		keymap.Filter.As("filter")}}
}
