package panel

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Nodes is the table of nodes, and the details of the selected one.
type Nodes struct {
	page.Env

	Filter string
	Order  string // the column by which they are sorted, or ""
	Detail bool   // the selected node has the whole page

	scroll       pane.Scroll
	events, logs pane.Scroll // of the details
}

// Shown returns the rows of the table.
func (n *Nodes) Shown() []telemetry.Node {
	nodes := pane.FilterNodes(n.Lab.Feed.Memory.ByNeed(), n.Filter)
	pane.SortNodes(nodes, n.Order, n.Lab.Feed.History)
	return nodes
}

// Open closes the details when the user comes from another page than the one with a name.
func (n *Nodes) Open(from, name string) { n.Detail = n.Detail && from == name }

// Marked returns the selected node.
func (n *Nodes) Marked() page.Mark {
	name := n.Lab.Graph.Selected()
	ask := func() { n.Screen.Note = "select a node first, with the arrow keys, the mouse or tab" }
	return page.Mark{Node: name, Text: name, AskForNode: ask}
}

// Keys binds the keys that open, filter and sort nodes. next selects the next (1) or previous (-1) one.
func (n *Nodes) Keys(next func(by int)) []keymap.Binding {
	return slices.Concat(
		[]keymap.Binding{
			keymap.On(keymap.Enter, func() { n.Detail = !n.Detail }).If(n.Lab.Graph.Selected() != ""),
			keymap.On(keymap.Back, func() { n.Detail = false }).If(n.Detail),
			keymap.On(keymap.Forget, n.Lab.Feed.Memory.Forget),
			SortKey(n.Screen, &n.Order, pane.NodeOrders),
		},
		n.FilterKeys(&n.Filter),
		keymap.Both(keymap.Next, keymap.Previous, next),
		keymap.Both(keymap.NextHit, keymap.PrevHit, next))
}

// SortKey binds the key that sorts a table by the next of its columns.
func SortKey(s *screen.Screen, order *string, columns []string) keymap.Binding {
	return keymap.On(keymap.Sort, func() {
		*order = columns[(slices.Index(columns, *order)+1)%len(columns)]
		s.Note = "sorted by " + cmp.Or(*order, "need: problems come first")
	})
}

// Move selects the node some rows further down.
func (n *Nodes) Move(by int) {
	nodes := n.Shown()
	if len(nodes) == 0 {
		return
	}

	at := n.selected(nodes)
	switch {
	case at < 0 && (by == -1 || by > len(nodes)): // up, or to the end
		at = len(nodes) - 1
	case at < 0:
		at = 0
	default:
		at = min(max(at+by, 0), len(nodes)-1)
	}
	n.Lab.Graph.Select(nodes[at].Name)
}

// Next selects the next (1) or previous (-1) row, and goes on at the other end.
func (n *Nodes) Next(by int) { n.cycle(n.Shown(), by) }

// NextByName is like Next, but keeps its order while nodes change their state.
func (n *Nodes) NextByName(by int) {
	nodes := n.Shown()
	slices.SortFunc(nodes, func(a, b telemetry.Node) int { return strings.Compare(a.Name, b.Name) })
	n.cycle(nodes, by)
}

func (n *Nodes) cycle(nodes []telemetry.Node, by int) {
	if count := len(nodes); count > 0 {
		n.Lab.Graph.Select(nodes[((n.selected(nodes)+by)%count+count)%count].Name)
	}
}

func (n *Nodes) selected(nodes []telemetry.Node) int {
	return slices.IndexFunc(nodes, func(node telemetry.Node) bool { return node.Name == n.Lab.Graph.Selected() })
}

// Draw draws the table. A click selects a node, and a second one shows its details.
func (n *Nodes) Draw(box cell.Region, d pane.Data) {
	nodes, view := n.Shown(), n.Lab.Graph
	n.scroll.Sorted = n.Order
	first := pane.Nodes(box, d, nodes, view.Selected(), &n.scroll)

	n.Screen.OnMouse(box, screen.Selects(func(_, y int) {
		if i := first + y - 1; i >= 0 && i < len(nodes) {
			n.Detail = view.Selected() == nodes[i].Name
			view.Select(nodes[i].Name)
		}
	}), n.Move)
}

// DrawDetail shows the selected node on the whole page, with its events and logs.
func (n *Nodes) DrawDetail(r cell.Region) {
	name, d := n.Lab.Graph.Selected(), n.Lab.Data()
	upper := r.H
	if r.H >= 24 {
		upper = max(r.H/2, 12)
	}
	pane.Node(r.Sub(0, 0, r.W, upper).Panel("node "+name, "esc: back", true), d, name)
	if upper == r.H {
		return
	}

	lower := r.Sub(0, upper, r.W, r.H-upper)
	var events []telemetry.Event
	for _, e := range n.Lab.Feed.Events {
		if e.Node == name {
			events = append(events, e)
		}
	}

	left := lower.W
	if lower.W >= 100 {
		left = lower.W / 2
		lines := pane.FilterLogs(n.Lab.Feed.Lines, name, n.Filter)
		pane.Logs(lower.Sub(left, 0, lower.W-left, lower.H).Panel("logs", "", false), lines, &n.logs)
	}
	Events(n.Env, lower.Sub(0, 0, left, lower.H).Panel("events", "", false), events, &n.events)
}
