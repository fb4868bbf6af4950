package pane

import (
	"cmp"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/mean"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
)

// Columns by which the tables can be sorted. The first is the default: what needs attention comes first.
var (
	NodeOrders = []string{"", "NODE", "CPU", "MEMORY", "IN", "OUT"}
	LinkOrders = []string{"", "FROM", "TO", "TRAFFIC", "DROPPED"}
)

// steadySamples is the number of Snapshots over which figures are averaged for sorting, so that rows do not change
// places all the time.
const steadySamples = 30

// meanOfKnown is -1 if no value is known, so that such figures come last.
func meanOfKnown(values []float64) float64 {
	known := slices.DeleteFunc(slices.Clone(values), math.IsNaN)
	if len(known) == 0 {
		return -1
	}
	return mean.Of(known)
}

// SortNodes sorts nodes by a column: names from A to Z, figures from the highest to the lowest.
func SortNodes(nodes []telemetry.Node, by string, h *history.History) {
	if by == "" {
		return
	}
	series := map[string]func(*history.Node) *history.Series{
		"CPU":    func(n *history.Node) *history.Series { return &n.CPU },
		"MEMORY": func(n *history.Node) *history.Series { return &n.Memory },
		"IN":     func(n *history.Node) *history.Series { return &n.Received },
		"OUT":    func(n *history.Node) *history.Series { return &n.Sent },
	}[by]
	means := map[string]float64{} // by node
	for _, n := range nodes {
		if past := h.Nodes[n.Name]; past != nil && series != nil {
			means[n.Name] = meanOfKnown(series(past).Last(steadySamples))
		}
	}
	switch {
	case series != nil:
		slices.SortStableFunc(nodes, func(a, b telemetry.Node) int { return cmp.Compare(means[b.Name], means[a.Name]) })
	case by == "NODE":
		slices.SortStableFunc(nodes, func(a, b telemetry.Node) int { return cmp.Compare(a.Name, b.Name) })
	}
}

// SortLinks sorts links in the same way.
func SortLinks(links []telemetry.Link, by string, h *history.History) {
	if by == "" {
		return
	}
	means := map[[2]string]float64{} // by ends, in both directions
	if by == "TRAFFIC" {
		for ends, past := range h.Links {
			means[ends] = meanOfKnown(past.Last(steadySamples))
		}
	}
	order := map[string]func(a, b telemetry.Link) int{
		"FROM": func(a, b telemetry.Link) int { return cmp.Compare(a.From, b.From) },
		"TO":   func(a, b telemetry.Link) int { return cmp.Compare(a.To, b.To) },
		"TRAFFIC": func(a, b telemetry.Link) int {
			return cmp.Compare(means[[2]string{b.From, b.To}], means[[2]string{a.From, a.To}])
		},
		"DROPPED": func(a, b telemetry.Link) int {
			return cmp.Compare(b.Forward.Dropped+b.Backward.Dropped, a.Forward.Dropped+a.Backward.Dropped)
		},
	}[by]
	if order != nil {
		slices.SortStableFunc(links, order)
	}
}
