package tui

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/chart"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// measurement is the chart of a figure that the learner has predicted.
type measurement struct {
	*Prediction // nil before the first answer
	begun       bool
	live        bool
	recent      []telemetry.Snapshot
	points      []point
}

// point is the figure at one time, and the fault that was active.
type point struct {
	time  time.Time
	value float64 // NaN if there was none
	fault string
}

// The chart begins a little before the answer, so that it shows the change. No figure covers more than longestWindow.
const (
	leadIn        = 5 * time.Second
	longestWindow = 2 * time.Minute
)

// begin starts to follow the figure. If Snapshots do not contain it, there is no chart, and the lab stays in view.
func (c *measurement) begin(past []telemetry.Snapshot) {
	if c.Prediction == nil || c.Value == nil {
		return
	}
	*c = measurement{Prediction: c.Prediction, begun: true, live: true}
	for _, s := range past {
		c.add(s)
	}
}

func (c *measurement) add(s telemetry.Snapshot) {
	if !c.live {
		return
	}
	s.Exchanges = nil
	c.recent = slices.DeleteFunc(append(c.recent, s), func(old telemetry.Snapshot) bool { return s.Time.Sub(old.Time) > longestWindow })
	p := point{time: s.Time, value: math.NaN()}
	if v, ok := c.Value(c.recent); ok {
		p.value = v
	}
	if len(s.Faults) > 0 {
		f := s.Faults[0]
		p.fault = string(topology.FaultSymbol(f.Kind)) + " " + f.Kind + " " + f.Target
	}
	c.points = append(c.points, p)
}

func (c *measurement) withUnit(number string) string { return strings.TrimSpace(number + " " + c.Unit) }

func (c *measurement) yours() string {
	return "you: " + c.withUnit(strconv.FormatFloat(c.Answer, 'g', 7, 64))
}

// summary returns a line of text to show if a view has replaced the chart.
func (c *measurement) summary() string {
	if n := len(c.points); c.live && n > 0 && !math.IsNaN(c.points[n-1].value) {
		return c.yours() + "  now: " + c.withUnit(figure.PreciseCount(c.points[n-1].value))
	}
	return c.yours()
}

// drawMeasurement draws the figure over time, with the learner's number as a line.
func (m *Model) drawMeasurement(r cell.Region, c *measurement) {
	body := r.Sub(0, 1, r.W, r.H-1)
	title, span := "measuring", ""
	if n := len(c.points); n > 0 {
		span = figure.Duration(c.points[n-1].time.Sub(c.points[0].time).Round(time.Second))
		if now := c.points[n-1].value; !math.IsNaN(now) {
			title = "now " + c.withUnit(figure.PreciseCount(now))
		}
	}
	if !c.live {
		title = "measured, in " + c.Unit
	}
	rule(r, strings.TrimSuffix(title, ", in "), span, cell.First)
	c.plot(body.Sub(0, 0, body.W-1, body.H), c.yours(), m.theme.Braille)
}

func (c *measurement) plot(r cell.Region, yours string, braille bool) {
	p := chart.Plot{Braille: braille, Format: figure.Count}
	p.Samples = p.Columns(r.W)
	values, top := make([]float64, p.Samples), c.Answer
	for i := range values {
		values[i] = math.NaN()
		if len(c.points) == 0 {
			continue
		}
		at := c.points[i*len(c.points)/len(values)]
		values[i] = at.value
		if at.value > top {
			top = at.value
		}
		if last := len(p.Bands) - 1; last >= 0 && p.Bands[last].To == i && p.Bands[last].Text == at.fault {
			p.Bands[last].To++
		} else if at.fault != "" {
			p.Bands = append(p.Bands, chart.Band{From: i, To: i + 1, Text: at.fault})
		}
	}
	p.Max = chart.Nice(top * 1.2)
	if c.Unit == "%" && top <= 100 {
		p.Max = min(p.Max, 100)
	}
	p.Lines = []chart.Line{{Values: values, Style: cell.In(cell.First)}}
	p.Level = &chart.Level{Value: c.Answer, Text: yours, Style: cell.In(cell.Warn)}
	p.Draw(r)
}
