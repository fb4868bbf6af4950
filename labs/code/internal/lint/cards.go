package lint

import (
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// cards reports the steps that answer a question, and have no card with the quantity that decides it.
func (l *linter) cards() {
	if l.lab == nil {
		return
	}

	for _, question := range l.lab.Lesson {
		for i, s := range l.lab.Lesson {
			if s.Show != "" && s.Show == question.AnsweredBy && !namesItsQuantity(s) {
				l.at(diag.Warning, fmt.Sprintf("lesson[%d]", i), "this step answers %q, but has no card with the "+
					"quantity that decides it: add quantity and readings, or mark that row in its moment",
					question.Exercise)
			}
		}
	}
}

// curves reports the steps with a curve whose section of the guide has commands.
func (l *linter) curves(guide string) {
	for i, s := range l.lab.Lesson {
		if s.Scenario != "" && !isOnlyText(s, guide) {
			l.at(diag.Error, fmt.Sprintf("lesson[%d].show", i), "a step with a curve runs nothing: move the commands "+
				"of %q to another section", s.Show)
		}
	}
}

// namesItsQuantity reports whether a step's card has rows of its own or of an experiment, or points at a row of its
// view.
func namesItsQuantity(s format.LessonStep) bool {
	return s.Quantity != "" || s.Experiment != "" || (s.Moment != nil && s.Moment.Mark != "")
}
