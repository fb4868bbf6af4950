package timeline

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/history"
)

// Control has the curves from the trial of an experiment's control. Charts draw them as dotted lines, for comparison
// with the design on display. The zero value has none.
type Control struct {
	Name string
	// Views has the curves of the lab's histories, by the names of the view and the row.
	Views map[string]map[string]Series
	// Shift is the time from the control's trial to the one on display.
	Shift time.Duration
	// Coarse draws the lines without braille dots.
	Coarse bool

	unserved, latency Series
	figures           map[string]Series
}

// ControlOf returns the curves of a trial, from a history and a tracker that have seen nothing else.
func ControlOf(name string, past *history.History, tracker *outcome.Tracker) Control {
	n := len(past.Times)
	users := smoothed(past.Users(n, tracker.Counts))
	c := Control{Name: name, Views: map[string]map[string]Series{}, figures: map[string]Series{},
		unserved: Series{users.Times, sum(users.Failed, users.Waiting)}, latency: Series{users.Times, users.P99}}
	for _, f := range tracker.Figures() {
		c.figures[f.Name] = Series{users.Times, f.Last(n)}
	}
	return c
}

// Legend explains the control's lines. It is "" if none of them lies on an axis.
func (c Control) Legend(a Axis) string {
	times, then := c.unserved.Times, a.earlier(c.Shift)
	if len(times) == 0 || times[0].After(then.Now) || times[len(times)-1].Before(then.start()) {
		return ""
	}
	return strings.Repeat(c.mark(), 3) + " control: " + cell.Sanitize(c.Name)
}

// mark stands for the control's lines in a legend.
func (c Control) mark() string {
	const middle = 4
	return string(c.dots(middle))
}

// dots returns the piece of a line at a height within a cell.
func (c Control) dots(eighths int) rune {
	if c.Coarse {
		return '•'
	}
	return []rune("⣀⠤⠒⠉")[eighths/2]
}

func (a Axis) earlier(by time.Duration) Axis {
	return Axis{First: a.First.Add(-by), Now: a.Now.Add(-by), Span: a.Span}
}

// ControlPeak is like Peak, for one of the control's curves.
func (g Grid) ControlPeak(s Series) float64 { return g.earlier(g.Control.Shift).Peak(s) }

// controlColumns returns the highest value of one of the control's curves in each column, or nil if it has no values.
func (g Grid) controlColumns(s Series) []float64 {
	if len(s.Times) == 0 {
		return nil
	}

	g.Axis = g.earlier(g.Control.Shift)
	values := slices.Repeat([]float64{math.NaN()}, g.Width)
	g.Each(s.Times, func(i, x int) {
		if math.IsNaN(values[x]) || s.Values[i] > values[x] {
			values[x] = s.Values[i]
		}
	})
	return values
}

// drawControl draws the control's value in a column, unless it is the same as the present one.
func (c Chart) drawControl(field cell.Region, x int, value float64, col column, control Control) {
	if math.IsNaN(value) {
		return
	}
	present := col.total()
	if len(col.parts) > 1 {
		present -= col.parts[len(col.parts)-1].value
	}
	height := c.eighths(value, field.H)
	if distance := height - c.eighths(present, field.H); col.parts != nil && max(distance, -distance) <= 1 {
		return
	}

	// A cell holds either a dot or the edge of an area, so the dot moves to the next cell on its side of the edge.
	height = max(height-1, 0)
	if line := height / 8; c.hidesEdge(col, line, field.H) {
		_, edge := c.inkAt(col, 8*line, field.H)
		if height >= edge {
			height = 8 * (line + 1)
		} else {
			height = 8*line - 1
		}
	}
	if height >= 0 && height < 8*field.H && !c.hidesEdge(col, height/8, field.H) {
		c.mark(field, x, height/8, control.dots(height%8), col)
	}
}
