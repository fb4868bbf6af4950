package format

import "reflect"

// curve checks a step that shows figures of a scenario.
func (c *check) curve(at string, s LessonStep) {
	required := LessonStep{Show: s.Show, Scenario: s.Scenario, Figures: s.Figures, Conclusion: s.Conclusion}
	switch {
	case s.Show == "" || !reflect.DeepEqual(s, required):
		c.add(at, "a curve is a step of its own, which runs nothing: give it only show, scenario, figures and "+
			"conclusion")
	case s.Scenario == "":
		c.add(at, "figures belong to a scenario: add scenario")
	case len(s.Figures) == 0:
		c.add(at, "the card needs a chart: add figures, with one or two titles from the scenario")
	case s.Conclusion == "":
		c.add(at, "the card needs a sentence: add conclusion")
	}
}
