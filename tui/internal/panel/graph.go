// Package panel contains the parts that several pages are made of: the topology, the table of nodes, the panels around
// them, and lists that follow new entries. Each page has its own values of them.
package panel

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Graph draws the topology.
type Graph struct {
	page.Env

	// Filter dims the nodes that do not match, and Bare leaves out all figures.
	Filter string
	Bare   bool
}

// Draw draws the topology, whose dots move without a new frame.
func (g Graph) Draw(r cell.Region) {
	g.Screen.Animate(r, func(r cell.Region) {
		g.Lab.Graph.Draw(r, topology.Picture{Phase: g.Screen.Phase, Still: g.Screen.Still, Filter: g.Filter,
			Bare: g.Bare, Withheld: g.Lab.ViewsWithheld(), States: g.Lab.Views.States})
	})
}

// fold folds or unfolds replicas, or says why it cannot.
func (g Graph) fold() {
	switch view := g.Lab.Graph; {
	case view.Fold():
	case view.Selected() != "":
		g.Screen.Note = view.Selected() + " has no replicas to fold"
	default:
		g.Screen.Note = "no service has replicas to fold"
	}
}

// Keys binds the keys that change what the topology shows.
func (g Graph) Keys() []keymap.Binding {
	view := g.Lab.Graph
	return slices.Concat(
		keymap.Both(keymap.ZoomIn, keymap.ZoomOut, view.Zoom),
		keymap.Both(keymap.PanDown, keymap.PanUp, func(by int) { view.Pan(0, 3*by) }),
		keymap.Both(keymap.PanRight, keymap.PanLeft, func(by int) { view.Pan(8*by, 0) }),
		[]keymap.Binding{
			keymap.On(keymap.ZoomFit, func() { view.Zoom(0) }),
			keymap.On(keymap.Fold, g.fold),
			keymap.On(keymap.Forget, g.Lab.Feed.Memory.Forget),
		})
}

// legends returns the texts that name the period of the topology's figures, from long to short. There are none if it
// shows only bytes.
func legends(s telemetry.Snapshot, period time.Duration) []string {
	hasRequests := func(l telemetry.Link) bool { return l.Requests != nil && l.Requests.Rate > 0 && l.From != "host" }
	if period == 0 || (len(s.Traffic) == 0 && !slices.ContainsFunc(s.Links, hasRequests)) {
		return nil
	}
	return []string{"rates of the " + styled.Period(period), styled.Period(period)}
}

// MinViewWidth is the width below which the bars of a view have no room for their labels.
const MinViewWidth = 56
