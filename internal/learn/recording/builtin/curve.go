package builtin

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// Curves returns the curves of a lab's lesson, in their order. lab may be nil.
func Curves(lab *format.Lab) (all []curve.Recorded, _ error) {
	for _, declared := range curveSteps(lab) {
		r, err := Curve(declared)
		if err != nil {
			return nil, fmt.Errorf("the curve of the step %q: %w", declared.Show, err)
		}
		all = append(all, r)
	}
	return all, nil
}

// CurveOf returns the curve that a step of a lab's lesson shows, or nil if it is another kind of step. A curve that
// cannot be read has a Problem.
func CurveOf(lab *format.Lab, step lesson.Step) *curve.Recorded {
	for _, declared := range curveSteps(lab) {
		if step.ID != "show "+declared.Show {
			continue
		}

		r, err := Curve(declared)
		if err != nil {
			r.Figures, r.Problem = nil, err.Error()
		}
		return &r
	}
	return nil
}

func curveSteps(lab *format.Lab) []format.LessonStep {
	if lab == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(lab.Lesson), func(s format.LessonStep) bool { return s.Scenario == "" })
}

// ErrNoCurve means that ddsctl has no measurements of a figure.
var ErrNoCurve = errors.New("ddsctl has no recording of this figure")

// Curve returns the figures that a step names, with the recorded measurements of their scenario.
func Curve(declared format.LessonStep) (curve.Recorded, error) {
	r := curve.Recorded{Scenario: declared.Scenario, Step: declared.Show, Conclusion: declared.Conclusion}
	s, specs, err := namedFigures(declared)
	if err != nil {
		return r, err
	}

	text, err := recordings.ReadFile("curves/" + declared.Scenario + ".json")
	if err != nil {
		return r, ErrNoCurve
	}
	var measured curve.Measurements
	if err := json.Unmarshal(text, &measured); err != nil {
		return r, fmt.Errorf("read the recording of %s: %w", declared.Scenario, err)
	}

	for _, spec := range specs {
		f, err := measured.Figure(s, spec)
		if err != nil {
			return r, fmt.Errorf("%w: %w", ErrNoCurve, err)
		}
		r.Figures = append(r.Figures, f)
	}
	return r, nil
}

// namedFigures returns the scenario of the library that a step names, and the figures of that step.
func namedFigures(declared format.LessonStep) (s *script.Scenario, specs []figure.Spec, _ error) {
	if names := library.Names(); !slices.Contains(names, declared.Scenario) {
		advice := "`ddsctl scenario list` lists them"
		if near := spelling.Nearest(declared.Scenario, names); near != "" {
			advice = fmt.Sprintf("did you mean %q?", near)
		}
		return nil, nil, fmt.Errorf("ddsctl has no built-in scenario %q; %s", declared.Scenario, advice)
	}

	found, err := library.Open(declared.Scenario)
	if err != nil {
		return nil, nil, err
	}
	s = found.Scenario

	var titles []string
	for _, spec := range s.Figures {
		titles = append(titles, spec.Title)
	}
	for _, title := range declared.Figures {
		switch at := slices.Index(titles, title); {
		case len(titles) == 0:
			return nil, nil, fmt.Errorf("the scenario %s has no figures; name another scenario", found.Name)
		case at < 0:
			return nil, nil, fmt.Errorf(`the scenario %s has no figure %q; it has "%s"`,
				found.Name, title, strings.Join(titles, `", "`))
		default:
			specs = append(specs, s.Figures[at])
		}
	}
	return s, specs, nil
}
