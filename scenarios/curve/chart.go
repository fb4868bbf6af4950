package curve

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/chart"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
)

// Chart returns a figure as it is drawn, with its values in a unit that suits their size.
func Chart(f figure.Figure) chart.Chart {
	unit, size := unitOf(f)
	c := chart.Chart{Title: f.Title, Parameter: f.Parameter, Unit: unit, Log: f.Scale == figure.Log}
	c.Remarks = Remarks(f)

	for _, l := range f.Lines {
		line := chart.Line{Name: cmp.Or(l.Name, l.Value, l.Formula), Formula: isFormula(l)}
		for _, segment := range Segments(l) {
			var points []chart.Point
			for _, p := range segment {
				points = append(points, chart.Point{X: p.X, Y: p.Y / size})
			}
			line.Segments = append(line.Segments, points)
		}
		c.Lines = append(c.Lines, line)
	}
	return c
}

// unitOf returns the unit of a figure's axis, and its size in the base unit.
func unitOf(f figure.Figure) (unit string, size float64) {
	most := 0.0
	for _, l := range slices.DeleteFunc(slices.Clone(f.Lines), isFormula) {
		for _, p := range l.Points {
			most = max(most, math.Abs(p.Y))
		}
	}

	switch f.Dimension {
	case expect.Duration:
		if most < 2 {
			return " ms", 0.001
		}
		return " s", 1
	case expect.Ratio:
		return " %", 0.01
	case expect.Rate:
		return "/s", 1
	case expect.Bytes:
		return bytesUnit(most, "B")
	case expect.ByteRate:
		return bytesUnit(most, "B/s")
	case expect.Cores:
		return " cores", 1
	default:
		return "", 1
	}
}

func bytesUnit(most float64, base string) (unit string, size float64) {
	unit, size = " "+base, 1
	for _, prefix := range []string{"k", "M", "G"} {
		if most >= 1000*size {
			unit, size = " "+prefix+base, 1000*size
		}
	}
	return unit, size
}

// Remarks returns a sentence for everything in a figure that was not measured.
func Remarks(f figure.Figure) (remarks []string) {
	if !IsMeasured(f) {
		return []string{"unknown: nothing was measured"}
	}

	for _, l := range f.Lines {
		var missing []string
		for _, x := range l.Missing {
			missing = append(missing, chart.Number(x))
		}
		if len(missing) > 0 {
			remarks = append(remarks, "unknown: "+l.Name+" at "+strings.Join(missing, ", "))
		}
	}
	return remarks
}

// Table returns the numbers of a figure: a row for each measured value of the parameter, and a column for each line.
func Table(f figure.Figure) (header []string, rows [][]string) {
	header = []string{f.Parameter}
	var parameters []float64
	for _, l := range f.Lines {
		header = append(header, l.Name)
		parameters = append(parameters, l.Missing...)
		for _, p := range l.Points {
			if !isFormula(l) {
				parameters = append(parameters, p.X)
			}
		}
	}
	slices.Sort(parameters)

	unit, size := unitOf(f)
	for _, x := range slices.Compact(parameters) {
		row := []string{chart.Number(x)}
		for _, l := range f.Lines {
			var texts []string
			for _, y := range valuesAt(l, x) {
				texts = append(texts, numfmt.PreciseCount(y/size)+unit)
			}
			if slices.Contains(l.Missing, x) {
				texts = append(texts, "unknown")
			}
			row = append(row, strings.Join(texts, ", "))
		}
		rows = append(rows, row)
	}
	return header, rows
}

// valuesAt returns the values of a line at a parameter. There are several if it was measured in several phases.
func valuesAt(l figure.Drawn, x float64) (values []float64) {
	if formula, err := figure.Compile(l.Formula); err == nil {
		if y := formula.At(x); !math.IsNaN(y) && !math.IsInf(y, 0) {
			return []float64{y}
		}
		return nil
	}

	for _, p := range l.Points {
		if p.X == x {
			values = append(values, p.Y)
		}
	}
	return values
}
