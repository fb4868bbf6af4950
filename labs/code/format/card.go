package format

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// Reading is a row of a result card. It has exactly one of match, value and given.
type Reading struct {
	// Label names the row.
	Label string `json:"label" yaml:"label" jsonschema:"required,minLength=1,maxLength=36"`
	// Match is a regular expression (RE2) for the output of the step's commands. The row shows its first group, or else
	// all that it matches.
	Match string `json:"match,omitempty" yaml:"match,omitempty"`
	// Value is in the language of series. Its numbers are added up, and averaged over the window of the step's moment.
	Value string `json:"value,omitempty" yaml:"value,omitempty" names:"series"`
	// Given is a number that the lesson states, such as a limit. The card marks it as given.
	Given *float64 `json:"given,omitempty" yaml:"given,omitempty"`
	// Unit is the unit of a number, as in a view. The rows have bars if all are numbers with the same unit.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
}

// resultCard checks the keys that describe a step's result card. asked is its exercise, or the zero value.
func (c *check) resultCard(at string, s LessonStep, asked Exercise) {
	if s.Question != "" && asked.Predict == nil {
		c.add(strict.Join(at, "question"), "this step asks no question: move it to the step that does")
	}

	hasLabels := slices.ContainsFunc(s.Claims, func(claim Claim) bool { return claim.Label != "" })
	switch {
	case hasLabels || len(s.Readings) > 0:
		c.claimBars(at, s, hasLabels)
		c.readings(at, s)
	case s.Quantity != "" || s.Baseline != "" || s.Given != nil || s.Conclusion != "":
		c.questionBars(at, s, asked.Predict)
	}
}

func (c *check) questionBars(at string, s LessonStep, asked *Predict) {
	measuresBaseline := s.Baseline != "" && s.Given == nil
	switch {
	case asked == nil || asked.Number == nil:
		c.add(at, "quantity, baseline, given and conclusion need a numeric question, or a claim with a label, "+
			"or readings")
	case s.Given != nil && s.Baseline == "":
		c.add(strict.Join(at, "given"), "the value needs a name: add baseline")
	case measuresBaseline && (s.Moment == nil || asked.Number.Measure.Value == ""):
		c.add(strict.Join(at, "baseline"), "it can only be measured with a moment and a measure.value: add given")
	}
}

func (c *check) claimBars(at string, s LessonStep, hasLabels bool) {
	switch {
	case hasLabels && (s.Quantity == "" || s.Moment == nil):
		c.add(at, "a claim with a label is drawn on a result card: add quantity and moment")
	case !hasLabels && s.Baseline != "":
		c.add(strict.Join(at, "baseline"), "it measures the first claim with a label: add a label to one")
	}
	if s.Given != nil {
		c.add(strict.Join(at, "given"), "only a question has a given value: leave it out")
	}

	for i, claim := range s.Claims {
		if claim.Label != "" && claim.Expect == "" {
			c.add(fmt.Sprintf("%s.claims[%d].label", at, i), "needs expect, whose value it names")
		}
	}
}

func (c *check) readings(at string, s LessonStep) {
	switch {
	case len(s.Readings) == 0:
	case s.Show == "":
		c.add(strict.Join(at, "readings"), "the card of an exercise shows its verdict: leave them out")
	case s.Quantity == "":
		c.add(at, "readings are drawn on a result card: add quantity, which is its title")
	case s.Conclusion == "" && s.Moment == nil:
		c.add(at, "a result card ends with a sentence: add conclusion")
	}

	for i, r := range s.Readings {
		c.reading(fmt.Sprintf("%s.readings[%d]", at, i), r, s)
	}
}

func (c *check) reading(at string, r Reading, s LessonStep) {
	c.oneOf(at, "a reading", map[string]bool{"match": r.Match != "", "value": r.Value != "", "given": r.Given != nil})
	c.pattern(strict.Join(at, "match"), r.Match)

	checksOutput := func(claim Claim) bool { return claim.Match != "" || claim.Prints != "" }
	if r.Match != "" && !slices.ContainsFunc(s.Claims, checksOutput) {
		c.add(strict.Join(at, "match"), "a card only quotes output that was checked: add a claim with match")
	}
	if r.Value == "" {
		return
	}

	if _, err := series.Parse(r.Value); err != nil {
		c.add(strict.Join(at, "value"), "%s", err)
	}
	if s.Moment == nil {
		c.add(strict.Join(at, "value"), "it is measured at the step's moment: add moment")
	}
}
