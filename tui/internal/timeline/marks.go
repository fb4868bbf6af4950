package timeline

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
)

// Mark is a change of the lab that is no fault.
type Mark struct {
	At time.Time
	// Names are the ways to name it, the longest first.
	Names []string
}

// Marks returns a mark for each new rate, and for each service that was scaled.
func (o Outcome) Marks() (all []Mark) {
	for _, c := range o.Tracker.Adjustments() {
		rate, size := numfmt.Rate(c.To), "scaled to "+numfmt.ExactCount(c.To)
		names := []string{c.Subject + " " + size, size}
		if c.Kind == outcome.RateSet {
			names = []string{c.Subject + " set to " + rate, "rate " + rate}
		}
		all = append(all, Mark{c.At, names})
	}
	return all
}

// drawMarks writes marks into the room that the names of the faults have left. Later marks get their room first, and
// one whose name does not fit is left out. The row r begins where the axis does.
func (g Grid) drawMarks(r cell.Region, marks []Mark) {
	const arrow = "↓ "
	byTime := func(a, b Mark) int { return b.At.Compare(a.At) }
	for _, m := range slices.SortedStableFunc(slices.Values(marks), byTime) {
		x, room := g.column(m.At), 0
		if x < 0 || m.At.Before(g.First) || m.At.After(g.Now) || !isEmpty(r, x-1, 1) {
			continue
		}
		for x+room < r.W && isEmpty(r, x+room, 2) {
			room++
		}
		if name := fitting(m.Names, room-cell.Width(arrow)); name != "" {
			r.Text(x, 0, arrow+cell.Sanitize(name), cell.In(cell.Title), room)
		}
	}
}
