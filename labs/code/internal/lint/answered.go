package lint

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

// answeredBy reports the questions with choices that promise a result, but have nothing that shows it. A missing key
// is only a warning, and none in a lab that never uses the key.
func (l *linter) answeredBy(guide string) {
	steps := l.lab.Lesson
	usesKey := slices.ContainsFunc(steps, func(s format.LessonStep) bool { return s.AnsweredBy != "" })
	for i, s := range steps {
		hasChoices := func(e format.Exercise) bool { return e.ID == s.Exercise && len(e.Choices()) > 0 }
		if !slices.ContainsFunc(l.lab.Exercises, hasChoices) {
			continue
		}

		at := fmt.Sprintf("lesson[%d]", i)
		isIdleAnswer := func(later format.LessonStep) bool {
			return later.Show == s.AnsweredBy && isOnlyText(later, guide)
		}
		switch {
		case s.AnsweredBy != "":
			if slices.ContainsFunc(steps[i+1:], isIdleAnswer) {
				l.at(diag.Error, at+".answered_by", "%q neither runs nor measures anything, so it cannot answer %s: "+
					"give it commands or claims, or write answered_by: none", s.AnsweredBy, s.Exercise)
			}
		case s.View != "":
			l.at(diag.Warning, at+".view", "%s has a view, but nothing runs for it: name the step or experiment "+
				"that answers it with answered_by, or write answered_by: none", s.Exercise)
		case usesKey && i+1 < len(steps) && steps[i+1].Show != "":
			l.at(diag.Warning, at, "%s gets its verdict at once: if the next step shows the answer, add "+
				"answered_by: %q, and otherwise answered_by: none", s.Exercise, steps[i+1].Show)
		}
	}
}

// isOnlyText reports whether a step shows a section of the guide without running or measuring anything.
func isOnlyText(s format.LessonStep, guide string) bool {
	if len(s.Needs)+len(s.Claims) > 0 || s.Moment != nil {
		return false
	}

	for line := range strings.Lines(guidetext.Subsections(guide)[s.Show]) {
		if strings.HasPrefix(line, "$ ") && !strings.HasPrefix(line, "$ ddsctl lab up ") {
			return false
		}
	}
	return true
}
