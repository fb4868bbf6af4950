package format

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Moment is the time at which the view of a step shows what the step is about. The lesson holds the view there.
type Moment struct {
	// Text is one sentence about what the view shows. It is only shown if the moment has come.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1,maxLength=150"`
	// When are conditions in the language of series, such as failures{workload=shop} > 20. Each compares the sum of the
	// numbers that it selects. The moment is the first time after the step's fault at which all of them are met.
	When []string `json:"when" yaml:"when" jsonschema:"required,minItems=1" names:"series"`
	// Before are conditions that describe the lab ahead of the step's fault. Each measurement of its last two seconds
	// must meet them. Faults and measurements that come earlier are the set-up, which the view leaves out.
	Before []string `json:"before,omitempty" yaml:"before,omitempty" names:"series"`
	// After are conditions that must have been met earlier in the step, in a single measurement.
	After []string `json:"after,omitempty" yaml:"after,omitempty" names:"series"`
	// Window is the period over which the numbers of when are averaged. Default: 3s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Mark is the name of the row to point at, or another text in that row.
	Mark string `json:"mark,omitempty" yaml:"mark,omitempty"`
	// Main makes it the one moment that stands for the whole lab.
	Main bool `json:"main,omitempty" yaml:"main,omitempty"`
	// Cure is deprecated: give the step fixes, and experiment or result. It compares the moment with an earlier one.
	Cure *Cure `json:"cure,omitempty" yaml:"cure,omitempty"`
}

// Cure compares a moment with an earlier one. Both are drawn in the view of the later step.
type Cure struct {
	// Of is the earlier step: the ID of its exercise, or the heading that it shows.
	Of string `json:"of" yaml:"of" jsonschema:"required,minLength=1"`
	// Figure is the name of the one figure that the fix changes, such as requests that fail.
	Figure string `json:"figure" yaml:"figure" jsonschema:"required,minLength=1,maxLength=40"`
	// Value is that figure in the language of series. Its numbers are added up, and averaged over each moment's window.
	Value string `json:"value" yaml:"value" jsonschema:"required,minLength=1" names:"series"`
	// Unit is the unit of the value, as in a view.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
}

// moments checks the moments of a lesson.
func (c *check) moments(l *Lab) {
	hasMain := false
	for i, s := range l.Lesson {
		if s.Moment == nil {
			continue
		}
		at := fmt.Sprintf("lesson[%d].moment", i)
		hasChoices := func(e Exercise) bool { return e.ID == s.Exercise && len(e.Choices()) > 0 }
		switch {
		case s.View == "":
			c.add(at, "a moment is shown in a view: add view to the step")
		case slices.ContainsFunc(l.Exercises, hasChoices):
			c.add(at, "a question with choices measures nothing: move the moment to the step that shows the result")
		case s.Moment.Main && hasMain:
			c.add(strict.Join(at, "main"), "an earlier step has the main moment: leave it out")
		}
		hasMain = hasMain || s.Moment.Main
		c.duration(strict.Join(at, "window"), s.Moment.Window, time.Second, time.Minute)
		c.conditions(strict.Join(at, "when"), s.Moment.When)
		c.conditions(strict.Join(at, "before"), s.Moment.Before)
		c.conditions(strict.Join(at, "after"), s.Moment.After)
		if s.Moment.Cure != nil {
			c.cure(strict.Join(at, "cure"), *s.Moment.Cure, l.Lesson[:i])
		}
	}
}

func (c *check) cure(at string, cure Cure, earlier []LessonStep) {
	cured := func(s LessonStep) bool { return s.Moment != nil && cmp.Or(s.Show, s.Exercise) == cure.Of }
	if !slices.ContainsFunc(earlier, cured) {
		c.add(strict.Join(at, "of"),
			"no earlier step with a moment is called %q: name its exercise or heading", cure.Of)
	}
	if _, err := series.Parse(cure.Value); err != nil {
		c.add(strict.Join(at, "value"), "%s", err)
	}
}

func (c *check) conditions(at string, texts []string) {
	for i, text := range texts {
		if _, err := series.ParseCondition(text); err != nil {
			c.add(fmt.Sprintf("%s[%d]", at, i), "%s", err)
		}
	}
}
