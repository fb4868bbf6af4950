package lint

import (
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
)

// controls reports the numbers of questions that cannot be read, and tolerances that accept a typical mistake.
func (l *linter) controls(answers answerfile.File) {
	for i, e := range l.lab.Exercises {
		if e.Predict == nil || e.Predict.Number == nil {
			continue
		}
		at, given := fmt.Sprintf("exercises[%d]", i), answers.ByID[e.ID]
		c, err := given.Numbers(e)
		switch {
		case err != nil:
			problem := answers.Problem(e.ID, "exercise %s has a number that a learner could not enter: %s", e.ID, err)
			if len(given.WrongNumbers) == 0 {
				problem.Severity = diag.Warning // such a lab must still load
			}
			l.found = append(l.found, problem)
		case c != nil && len(c.Wrong) == 0 && l.folder.OfCatalogue:
			l.found = append(l.found,
				answers.Problem(e.ID, "exercise %s names no typical mistake: add %s", e.ID, answerfile.WrongNumbersKey))
		}
		if err := checkControl(e); err != nil {
			l.at(diag.Error, at+".predict.number.tolerance", "exercise %s: %s", e.ID, err)
		}
		if err := checkPersonalControls(e); err != nil {
			l.at(diag.Error, at+".personal", "the personal number of exercise %s: %s", e.ID, err)
		}
	}
}

func checkControl(e format.Exercise) error {
	c, err := answer.ControlOf(e)
	if c == nil {
		return err
	}
	accepted := c.Accepted(e.Predict.Number.Tolerance)
	for _, wrong := range c.Wrong {
		if accepted.Contains(wrong) {
			return fmt.Errorf("the tolerance accepts %.4g to %.4g, and so the wrong number %g: reduce it, "+
				"or add a limit such as \"<20\" or \">30\" to the wrong numbers", accepted.Low, accepted.High, wrong)
		}
	}
	return nil
}

func checkPersonalControls(e format.Exercise) error {
	if e.Personal == nil || e.Personal.Control.IsZero() {
		return nil
	}
	for _, values := range e.Personal.Samples() {
		personal, err := e.With(values)
		if err == nil {
			err = checkControl(personal)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
