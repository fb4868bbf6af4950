package curve

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// Measurements are the numbers behind the figures of a scenario. They contain no texts and no formulas, so those can
// change without a new run.
type Measurements struct {
	// Sources has a fingerprint for each file that the numbers depend on.
	Sources map[string]string `json:"sources"`
	// Designs has the values of each entry of compare, or those of the only run.
	Designs []Values `json:"designs"`
}

// Values has a number for each value of a line and each of its phases. It is nil if the run could not measure it.
type Values map[string]map[string]*float64

// Entries returns the entries of a scenario's compare, or one without a name.
func Entries(s *script.Scenario) []script.Compare {
	if len(s.Compare) == 0 {
		return []script.Compare{{}}
	}
	return s.Compare
}

// Measure returns the values that some figures need from a run.
func Measure(specs []figure.Spec, run record.Record) (Values, error) {
	if err := run.Draw(specs); err != nil {
		return nil, err
	}

	values := Values{}
	for i, spec := range specs {
		for j, l := range spec.Lines {
			if l.Value != "" && values[l.Value] == nil {
				values[l.Value] = map[string]*float64{}
			}
			for phase := range l.At {
				values[l.Value][phase] = valueIn(run.Figures[i].Lines[j], phase)
			}
		}
	}
	return values, nil
}

// valueIn returns what a line has measured in a phase, with four significant digits, or nil.
func valueIn(l figure.Drawn, phase string) *float64 {
	at := slices.IndexFunc(l.Points, func(p figure.Point) bool { return p.Phase == phase })
	if at < 0 {
		return nil
	}

	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(l.Points[at].Y, 'g', 4, 64), 64) // it was just formatted
	return &rounded
}

// Figure returns one of a scenario's figures, with the lines of all designs.
func (m Measurements) Figure(s *script.Scenario, spec figure.Spec) (figure.Figure, error) {
	entries := Entries(s)
	if len(entries) != len(m.Designs) {
		return figure.Figure{}, errors.New("it was recorded with another number of designs")
	}

	var designs []design
	for i, entry := range entries {
		f, err := m.Designs[i].figure(spec)
		if err != nil {
			return figure.Figure{}, err
		}
		designs = append(designs, design{entry.Name, []figure.Figure{f}})
	}
	return merge(designs)[0], nil
}

func (v Values) figure(spec figure.Spec) (figure.Figure, error) {
	f, err := figure.Of(spec, expect.Run{}) // it has the formulas, but no measurements
	if err != nil {
		return f, err
	}

	for i, l := range spec.Lines {
		byParameter := func(a, b string) int { return cmp.Or(cmp.Compare(l.At[a], l.At[b]), cmp.Compare(a, b)) }
		drawn := &f.Lines[i]
		drawn.Missing = nil

		for _, phase := range slices.SortedFunc(maps.Keys(l.At), byParameter) {
			switch y, isRecorded := v[l.Value][phase]; {
			case !isRecorded:
				return f, fmt.Errorf("%s was not recorded during %s", l.Value, phase)
			case y == nil:
				drawn.Missing = append(drawn.Missing, l.At[phase])
			default:
				drawn.Points = append(drawn.Points, figure.Point{X: l.At[phase], Y: *y, Phase: phase})
			}
		}
	}
	return f, nil
}
