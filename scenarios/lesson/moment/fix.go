package moment

import (
	"cmp"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Result is what the card of a task needs to know about the number that decides it.
type Result struct {
	format.TaskResult

	// Source is the check that measures the number.
	Source     format.Check `json:"source"`
	Quantity   string       `json:"quantity"`
	Baseline   string       `json:"baseline,omitempty"`
	Given      *float64     `json:"given,omitempty"`
	Conclusion string       `json:"conclusion"`
}

// declareFix sets what a step fixes, and its experiment or its result.
func (s *Step) declareFix(lab *format.Lab, declared format.LessonStep) {
	s.Fixes = declared.Fixes
	if m := declared.Moment; m != nil && m.Cure != nil {
		s.Fixes = cmp.Or(s.Fixes, m.Cure.Of)
	}

	for _, e := range lab.Experiments {
		if e.Name == declared.Experiment {
			s.Comparison = comparisonOf(e, declared)
		}
	}
	for _, ex := range lab.Exercises {
		if ex.ID == declared.Exercise {
			s.Result = resultOf(ex, declared)
		}
	}
}

// comparisonOf returns the comparison of a step, without any trials.
func comparisonOf(e format.Experiment, declared format.LessonStep) *experiment.Comparison {
	c := &experiment.Comparison{Recorded: experiment.Table{Experiment: e}, Conclusion: declared.Conclusion}
	for _, d := range e.Designs {
		if declared.Show != "" && d.Variant == declared.Variant {
			c.Subject = d.Label
		}
	}
	return c
}

func resultOf(task format.Exercise, declared format.LessonStep) *Result {
	r := declared.Result
	if r == nil || r.Check < 1 || r.Check > len(task.Checks()) {
		return nil
	}
	return &Result{
		TaskResult: *r, Source: task.Checks()[r.Check-1],
		Quantity: declared.Quantity, Baseline: declared.Baseline, Given: declared.Given,
		Conclusion: declared.Conclusion,
	}
}

// NumberOn returns the first number that the step of a card has measured, or nil. c can be nil.
func NumberOn(c *card.Card) *float64 {
	if c == nil {
		return nil
	}
	for _, b := range c.Bars {
		if b.Kind == card.Measured || b.Kind == card.Claimed {
			return new(numfmt.Rounded(b.Value))
		}
	}
	return nil
}

// fixCard returns the table of a step's experiment, or its task's own number. It returns nil if there is neither.
func (s Step) fixCard(v Verdict) *card.Card {
	r := s.Result
	if r == nil || v.Result == nil {
		return s.Comparison.Card(time.Time{})
	}

	c := &card.Card{Title: r.Quantity, Unit: r.Unit, Sentence: r.Conclusion}
	switch {
	case r.Given != nil:
		c.Bars = append(c.Bars, card.Number(card.Baseline, r.Baseline+" (given)", *r.Given, r.Unit))
	case v.Before != nil:
		c.Bars = append(c.Bars, card.Number(card.Baseline, r.Baseline, *v.Before, r.Unit))
	}
	c.Bars = append(c.Bars, card.Number(card.Claimed, r.Label, *v.Result, r.Unit))
	return c
}
