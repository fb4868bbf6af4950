package report

import (
	"math"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Sizes of a chart, in pixels.
const (
	chartWidth  = 760.0
	chartHeight = 210.0
	leftMargin  = 66.0
	rightMargin = 14.0
	topMargin   = 44.0
	lowerMargin = 24.0
)

// frame is the plot area of a chart with time on the x axis.
type frame struct {
	scene  *vector.Scene
	end    time.Duration
	lowest float64 // exponents of a logarithmic axis
	most   float64
	log    bool
	lower  float64 // how much lower the plot area starts, because the legend has several rows
}

func newFrame(title string, run record.Record, lowest, most float64, log bool, names ...string) *frame {
	f := &frame{end: max(run.Duration(), time.Second), lowest: lowest, most: most, log: log}
	f.open(title, names)
	f.scene.Bold(vector.Point{X: 0, Y: 14}, title, 13, vector.Ink, vector.Start)
	return f
}

// open creates the picture with space for a legend with these names.
func (f *frame) open(title string, names []string) {
	if rows := legendRows(title, names); rows > 0 {
		f.lower = float64(rows-1) * legendRow
	}
	f.scene = vector.New(chartWidth, chartHeight+f.lower, title)
}

func (f *frame) top() float64    { return topMargin + f.lower }
func (f *frame) bottom() float64 { return chartHeight + f.lower - lowerMargin }

func (f *frame) x(at time.Duration) float64 {
	part := min(max(float64(at)/float64(f.end), 0), 1)
	return leftMargin + part*(chartWidth-leftMargin-rightMargin)
}

func (f *frame) y(v float64) float64 {
	part := v / f.most
	if f.log {
		part = math.Log(max(v, f.lowest)/f.lowest) / math.Log(f.most/f.lowest)
	}
	return f.bottom() - min(max(part, 0), 1)*(f.bottom()-f.top())
}

// values draws the y axis.
func (f *frame) values(write unit) {
	line := func(v float64) {
		y := f.y(v)
		f.scene.Line([]vector.Point{{X: leftMargin, Y: y}, {X: chartWidth - rightMargin, Y: y}}, vector.Style{Stroke: vector.Grid, Width: 1})
		f.scene.Text(vector.Point{X: leftMargin - 6, Y: y + 4}, write(v), 10.5, vector.Faint, vector.End)
	}
	if f.log {
		for v := f.lowest; v <= f.most*1.0001; v *= 10 {
			line(v)
		}
		return
	}
	for _, v := range marks(f.most, 4) {
		line(v)
	}
}

// backdrop draws the axes, the bands of faults and the starts of phases.
func (f *frame) backdrop(run record.Record, write unit) {
	floor, ceiling := f.bottom(), f.top()
	f.values(write)
	for _, seconds := range marks(f.end.Seconds(), 8) { // a sum of Durations would overflow if a record's clock is wrong by centuries
		at := time.Duration(seconds * float64(time.Second))
		f.scene.Text(vector.Point{X: f.x(at), Y: f.scene.Height - 8}, clock(at), 10.5, vector.Faint, vector.Middle)
	}
	for _, fault := range run.Faults {
		from, to := f.x(fault.Start), f.x(fault.End)
		f.scene.Box(from, ceiling, max(to-from, 1.5), floor-ceiling, vector.Style{Fill: vector.Fault, Opacity: 0.13}, fault.Label())
		f.scene.Line([]vector.Point{{X: from, Y: ceiling}, {X: from, Y: floor}}, vector.Style{Stroke: vector.Fault, Width: 1, Opacity: 0.6})
	}
	for _, phase := range run.Phases {
		x := f.x(phase.Start)
		if phase.Start > 0 {
			f.scene.Line([]vector.Point{{X: x, Y: ceiling}, {X: x, Y: floor}}, vector.Style{Stroke: vector.Faint, Width: 1, Dashed: true, Opacity: 0.6})
		}
		if width := f.x(phase.End) - x; width > float64(len(phase.Name))*5.2 {
			f.scene.Text(vector.Point{X: x + 3, Y: ceiling - 3}, phase.Name, 9.5, vector.Faint, vector.Start)
		}
	}
}

const (
	letterWidth = 6.1
	legendRow   = 15.0
)

func legendWidth(name string) float64 { return float64(len([]rune(name)))*letterWidth + 26 }

// legendPlaces returns the position of each name: in the first row, to the right of the title, and in further rows if
// they do not fit.
func legendPlaces(title string, names []string) []vector.Point {
	total := 0.0
	for _, name := range names {
		total += legendWidth(name)
	}
	start := float64(len([]rune(title)))*7.4 + 16
	at := vector.Point{X: max(chartWidth-rightMargin-total, start), Y: 14}
	var places []vector.Point
	for _, name := range names {
		if at.X+legendWidth(name) > chartWidth && at.X > start {
			at = vector.Point{X: start, Y: at.Y + legendRow}
		}
		places = append(places, at)
		at.X += legendWidth(name)
	}
	return places
}

func legendRows(title string, names []string) int {
	places := legendPlaces(title, names)
	if len(places) == 0 {
		return 0
	}
	return int(math.Round((places[len(places)-1].Y-places[0].Y)/legendRow)) + 1
}

// legend draws the names of all lines at the top right.
func (f *frame) legend(names []string, colors []vector.Color) {
	for i, at := range legendPlaces(f.scene.Title, names) {
		f.scene.Box(at.X, at.Y-8, 12, 8, vector.Style{Fill: colors[i], Round: 2}, "")
		f.scene.Text(vector.Point{X: at.X + 16, Y: at.Y}, names[i], 10.5, vector.Ink, vector.Start)
	}
}

// timeChart draws series over the run. most is the maximum of the y axis, so that two runs can be compared. If it is 0,
// the run's own maximum is used.
func timeChart(title string, run record.Record, lines []series, write unit, log bool, most float64) *vector.Scene {
	for _, s := range lines {
		most = max(most, s.largest())
	}
	lowest := 0.0
	if log {
		lowest, most = decades(lines, most)
	} else if most == 0 {
		most = 1
	} else {
		distance := axis.Step(most, 4)
		most = math.Ceil(most/distance) * distance
	}
	var names []string
	var colors []vector.Color
	for _, s := range lines {
		names = append(names, s.name)
	}
	f := newFrame(title, run, lowest, most, log, names...)
	f.backdrop(run, write)
	for i, s := range lines {
		points := make([]vector.Point, len(s.values))
		for j, v := range s.values {
			points[j] = vector.Point{X: f.x(s.at[j]), Y: f.y(v)}
			if math.IsNaN(v) {
				points[j].Y = math.NaN()
			}
		}
		if s.color > 0 {
			i = s.color - 1
		}
		style := vector.Style{Stroke: vector.Series(i), Width: 1.6}
		style.Dashed = s.name == "asked" || i >= 6
		f.scene.Line(points, style)
		colors = append(colors, vector.Series(i))
	}
	if len(lines) == 0 {
		f.scene.Text(vector.Point{X: chartWidth / 2, Y: chartHeight / 2}, "nothing was measured", 12, vector.Faint, vector.Middle)
	}
	f.legend(names, colors)
	return f.scene
}

// decades returns the powers of ten that enclose the positive values.
func decades(lines []series, most float64) (lowest, highest float64) {
	least := math.Inf(1)
	for _, s := range lines {
		for _, v := range s.values {
			if v > 0 {
				least = min(least, v)
			}
		}
	}
	if math.IsInf(least, 1) {
		least = 1e-4
	}
	if most <= 0 {
		most = 1
	}
	lowest = math.Pow(10, math.Floor(math.Log10(least)))
	highest = math.Pow(10, math.Ceil(math.Log10(most)))
	if highest <= lowest {
		highest = lowest * 10
	}
	return lowest, highest
}
