package format

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// TaskResult is the number that decides a task: what one of its checks has measured.
type TaskResult struct {
	// Check is the position of that check in the task, starting with 1. It has expect, history, or a command with
	// number.
	Check int `json:"check" yaml:"check" jsonschema:"required,minimum=1"`
	// Count is the name of the count to show, if the check has a history.
	Count string `json:"count,omitempty" yaml:"count,omitempty"`
	// Label is the name of the model solution's bar, such as with four replicas. A learner's own bar has another one.
	Label string `json:"label" yaml:"label" jsonschema:"required,minLength=1,maxLength=24"`
	// Unit is the unit of the number, after scale.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
	// Scale multiplies the check's number, such as 100 for a fraction in %. Default: 1.
	Scale float64 `json:"scale,omitempty" yaml:"scale,omitempty"`
	// Before is an earlier step that measures the same: a numeric question, or a show step with a labelled claim. The
	// number on its card is the baseline.
	Before string `json:"before,omitempty" yaml:"before,omitempty"`
}

// fix checks what the step at an index fixes, and the keys that make its card a table or a task's own number.
func (c *check) fix(at string, l *Lab, index int) {
	s, earlier := l.Lesson[index], l.Lesson[:index]
	isFixed := func(other LessonStep) bool { return cmp.Or(other.Show, other.Exercise) == s.Fixes }
	if s.Fixes != "" && !slices.ContainsFunc(earlier, isFixed) {
		c.add(strict.Join(at, "fixes"), "no earlier step is called %q: name its exercise or heading", s.Fixes)
	}
	if s.Problem != "" && s.Fixes == "" {
		c.add(strict.Join(at, "problem"), "only a fix states a problem: add fixes, or leave it out")
	}

	switch {
	case s.Experiment == "" && s.Result == nil:
		return
	case s.Experiment != "" && s.Result != nil:
		c.add(at, "a step has one card: leave out experiment or result")
	case s.Experiment != "":
		c.stepExperiment(at, s, l)
	default:
		c.taskResult(at, s, l)
		c.resultBaseline(at, s, l, earlier)
	}

	if s.Conclusion == "" {
		c.add(at, "the card needs a sentence: add conclusion")
	}
	if s.Moment != nil && s.Moment.Cure != nil {
		c.add(at, "experiment and result replace the moment's cure: leave it out")
	}
}

func (c *check) stepExperiment(at string, s LessonStep, l *Lab) {
	if s.Quantity != "" || s.Baseline != "" || s.Given != nil {
		c.add(at, "the experiment names its figure and its control: leave out quantity, baseline and given")
	}

	at = strict.Join(at, "experiment")
	i := slices.IndexFunc(l.Experiments, func(e Experiment) bool { return e.Name == s.Experiment })
	isShown := func(d Candidate) bool { return d.Variant == s.Variant }
	switch {
	case i < 0:
		c.add(at, "the lab has no experiment %q: declare it under experiments", s.Experiment)
	case len(l.Experiments[i].Designs) == 0:
		c.add(at, "%q compares no designs: add designs to it", s.Experiment)
	case l.exerciseOf(s).Predict != nil:
		c.add(at, "a question changes no design: name the experiment in answered_by")
	case s.Show != "" && !slices.ContainsFunc(l.Experiments[i].Designs, isShown):
		c.add(at, "the step runs none of the designs of %q: give it the variant of one", s.Experiment)
	}
}

func (c *check) taskResult(at string, s LessonStep, l *Lab) {
	if s.Quantity == "" {
		c.add(at, "the card needs a title: add quantity")
	}

	at = strict.Join(at, "result")
	checks := l.exerciseOf(s).Checks()
	if s.Result.Check < 1 || s.Result.Check > len(checks) {
		c.add(at, "the step has no check %d: name a check of its task, starting with 1", s.Result.Check)
		return
	}

	named := checks[s.Result.Check-1]
	switch {
	case (named.History != nil) != (s.Result.Count != ""):
		c.add(at, "a check with a history needs count, and no other check has one")
	case named.History == nil && named.Expect == "" && !named.Command.PrintsNumber():
		c.add(at, "the check %q measures no number: name one with expect, history, or number", named.Text)
	}
}

func (c *check) resultBaseline(at string, s LessonStep, l *Lab, earlier []LessonStep) {
	before := s.Result.Before
	hasValue := before != "" || s.Given != nil
	if (s.Baseline != "") != hasValue || (before != "" && s.Given != nil) {
		c.add(at, "a baseline needs its name in baseline, and its value in either given or result.before")
	}
	if before == "" {
		return
	}

	at = strict.Join(at, "result.before")
	i := slices.IndexFunc(earlier, func(other LessonStep) bool { return cmp.Or(other.Show, other.Exercise) == before })
	if i < 0 {
		c.add(at, "no earlier step is called %q: name its exercise or heading", before)
		return
	}

	asked := l.exerciseOf(earlier[i]).Predict
	switch {
	case slices.ContainsFunc(earlier[i].Claims, func(claim Claim) bool { return claim.Label != "" }):
	case asked == nil || asked.Number == nil:
		c.add(at, "%q measures no number: name a numeric question, or a step with a labelled claim", before)
	case asked.Number.Unit != s.Result.Unit:
		c.add(at, "%q is measured in %q: give the result that unit", before, asked.Number.Unit)
	}
}
