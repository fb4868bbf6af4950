// Package curve puts the figures of a scenario's designs into one chart, and stores their measurements. Reports,
// lessons, lectures and the manual all get their curves from it.
package curve

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// design is the figures of one run, with the name of their lines.
type design struct {
	name    string
	figures []figure.Figure
}

// Merge returns the figures of some runs. Those with the same title, parameter and dimension become one.
func Merge(runs []record.Record) []figure.Figure {
	var designs []design
	for i, name := range namesOf(runs) {
		designs = append(designs, design{name, runs[i].Figures})
	}
	return merge(designs)
}

// namesOf returns a different name for each run. If that takes a number, it is the run's position.
func namesOf(runs []record.Record) (names []string) {
	isLive := func(r record.Record) bool { return r.Environment.Network != "simulation" }
	for _, r := range runs {
		name := cmp.Or(r.Design, r.Variant, r.Lab)
		if !isLive(r) && slices.ContainsFunc(runs, isLive) {
			name += " (simulated)"
		}
		names = append(names, name)
	}

	if len(slices.Compact(slices.Sorted(slices.Values(names)))) < len(names) {
		for i, name := range names {
			names[i] = fmt.Sprintf("%d · %s", i+1, name)
		}
	}
	return names
}

func merge(designs []design) (merged []figure.Figure) {
	var parts [][]part // of each merged figure
	for i, d := range designs {
		for _, f := range d.figures {
			own := part{f, i, d.name}
			at := slices.IndexFunc(parts, own.belongsTo)
			if at < 0 {
				at, parts = len(parts), append(parts, nil)
			}
			parts[at] = append(parts[at], own)
		}
	}

	for _, all := range parts {
		merged = append(merged, join(all, len(designs) > 1))
	}
	return merged
}

// part is the figure of one design.
type part struct {
	figure.Figure
	design int
	name   string
}

func (p part) belongsTo(others []part) bool {
	last := others[len(others)-1]
	measuresTheSame := p.Title == last.Title && p.Parameter == last.Parameter && p.Dimension == last.Dimension
	return measuresTheSame && p.design != last.design
}

// join returns one figure with the measured lines of all parts, and then each formula once.
func join(parts []part, namesDesigns bool) figure.Figure {
	joined := parts[0].Figure
	joined.Lines = nil

	var formulas []figure.Drawn
	for _, p := range parts {
		measured := slices.DeleteFunc(slices.Clone(p.Lines), isFormula)
		for _, l := range measured {
			switch {
			case namesDesigns && len(measured) == 1:
				l.Name = p.name
			case namesDesigns:
				l.Name = p.name + ": " + l.Name
			}
			joined.Lines = append(joined.Lines, l)
		}

		for _, l := range p.Lines {
			isDrawn := func(other figure.Drawn) bool { return other.Formula == l.Formula }
			if isFormula(l) && !slices.ContainsFunc(formulas, isDrawn) {
				formulas = append(formulas, l)
			}
		}
	}

	joined.Lines = append(joined.Lines, formulas...)
	return joined
}

func isFormula(l figure.Drawn) bool { return l.Formula != "" }

// IsMeasured reports whether a figure has a measured point.
func IsMeasured(f figure.Figure) bool {
	return slices.ContainsFunc(f.Lines, func(l figure.Drawn) bool { return !isFormula(l) && len(l.Points) > 0 })
}

// Segments divides a line where a measurement is missing, so that no stroke suggests a value there.
func Segments(l figure.Drawn) (segments [][]figure.Point) {
	start := 0
	for i, p := range l.Points {
		isBehind := func(x float64) bool { return x > p.X && x < l.Points[i+1].X }
		if i+1 == len(l.Points) || slices.ContainsFunc(l.Missing, isBehind) {
			segments = append(segments, l.Points[start:i+1])
			start = i + 1
		}
	}
	return segments
}
