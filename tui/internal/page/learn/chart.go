package learn

import (
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
)

// maxSummaryWidth is the room beside the title of a view on a terminal with 80 columns.
const maxSummaryWidth = 38

func withUnit(c *lesson.Measurement, number string) string {
	return strings.TrimSpace(number + " " + c.Unit)
}

func yours(c *lesson.Measurement) string {
	return "you: " + withUnit(c, strconv.FormatFloat(c.Answer, 'g', 7, 64))
}

// summary returns a line of text to show if a view has replaced the chart.
func summary(c *lesson.Measurement) string {
	n := len(c.Points)
	if !c.Live || n == 0 || math.IsNaN(c.Points[n-1].Value) {
		return yours(c)
	}

	now := "  now: " + withUnit(c, numfmt.PreciseCount(c.Points[n-1].Value))
	if cell.Width(yours(c)+now) > maxSummaryWidth { // a long unit appears only once
		return strings.TrimSuffix(yours(c), " "+c.Unit) + now
	}
	return yours(c) + now
}

// drawMeasurement draws the figure over time, with the learner's number as a line.
func (p *learn) drawMeasurement(r cell.Region, c *lesson.Measurement) {
	body := r.Sub(0, 1, r.W, r.H-1)
	title, span := "measuring", ""
	if n := len(c.Points); n > 0 {
		span = numfmt.Duration(c.Points[n-1].Time.Sub(c.Points[0].Time).Round(time.Second))
		if now := c.Points[n-1].Value; !math.IsNaN(now) {
			title = "now " + withUnit(c, numfmt.PreciseCount(now))
		}
	}
	if !c.Live {
		title = "measured, in " + c.Unit
	}

	styled.Rule(r, strings.TrimSuffix(title, ", in "), span, cell.First)
	plot(body.Sub(0, 0, body.W-1, body.H), c, p.Screen.Look.Theme.Braille)
}

func plot(r cell.Region, c *lesson.Measurement, braille bool) {
	p := timeplot.Plot{Braille: braille, Format: numfmt.Count}
	p.Samples = p.Columns(r.W)
	values, top := make([]float64, p.Samples), c.Answer
	for i := range values {
		values[i] = math.NaN()
		if len(c.Points) == 0 {
			continue
		}
		at := c.Points[i*len(c.Points)/len(values)]
		values[i] = at.Value
		if at.Value > top {
			top = at.Value
		}
		if last := len(p.Bands) - 1; last >= 0 && p.Bands[last].To == i && p.Bands[last].Text == at.Fault {
			p.Bands[last].To++
		} else if at.Fault != "" {
			p.Bands = append(p.Bands, timeplot.Band{From: i, To: i + 1, Text: at.Fault})
		}
	}

	p.Max = timeplot.Nice(top * 1.2)
	if c.Unit == "%" && top <= 100 {
		p.Max = min(p.Max, 100)
	}
	p.Lines = []timeplot.Line{{Values: values, Style: cell.In(cell.First)}}
	p.Level = &timeplot.Level{Value: c.Answer, Text: yours(c), Style: cell.In(cell.Warn)}
	p.Draw(r)
}
