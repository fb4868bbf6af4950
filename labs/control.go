package labs

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/answer"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
)

const (
	controlKey      = "control"
	wrongNumbersKey = "wrong_numbers"
)

// numbers returns the numbers that the answers file has for a question, or nil if it has no right one.
func (s solution) numbers(e format.Exercise) (*answer.Control, error) {
	if !s.hasNumber() {
		return nil, nil
	}
	wrong, _ := s.wrongNumbers()
	c, err := answer.NewControl(e, s.Model.Number, wrong)
	if err != nil {
		return nil, err
	}
	return &c, nil
}

// spaceAfterSign makes one word of a limit.
var spaceAfterSign = strings.NewReplacer("< ", "<", "> ", ">")

// wrongNumbers returns those of the ordinary form of a question, and those of its personal form, which have a
// placeholder.
func (s solution) wrongNumbers() (ordinary, personal []string) {
	for _, number := range s.WrongNumbers {
		if strings.Contains(number, "{{") {
			personal = append(personal, spaceAfterSign.Replace(number))
		} else {
			ordinary = append(ordinary, number)
		}
	}
	return ordinary, personal
}

// addControls seals the numbers of the answers file into a question. It leaves out those that it cannot read, which
// the linter reports.
func (s solution) addControls(e format.Exercise) (err error) {
	salt := make([]byte, format.SaltSize)
	if c, _ := s.numbers(e); c != nil {
		e.Predict.Control, err = format.SealText(e.ID, c.String(), salt)
	}
	if err == nil && s.hasPersonalNumber() {
		salt[0]++
		_, wrong := s.wrongNumbers()
		numbers := append([]string{s.Model.Personal}, wrong...)
		e.Personal.Control, err = format.SealText(e.ID, strings.Join(numbers, " "), salt)
	}
	return err
}

func (s solution) hasNumber() bool         { return s.Model != nil && s.Model.Number != "" }
func (s solution) hasPersonalNumber() bool { return s.Model != nil && s.Model.Personal != "" }

// appendToNumber adds the sealed values of a question about a number to its mappings predict and personal, the later
// one first. A mapping in flow style gets no control, because released versions copy such a lab.
func (s solution) appendToNumber(lab *format.Lab, lines []string, at string, e format.Exercise) ([]string, error) {
	type entry struct {
		path, key string
		value     format.Secret
	}
	var entries []entry
	if !s.Personal.IsZero() {
		entries = append(entries, entry{at + ".personal", "explanation", e.Personal.Explanation})
	}
	if s.hasPersonalNumber() {
		entries = append(entries, entry{at + ".personal", controlKey, e.Personal.Control})
	}
	if s.hasNumber() && !e.Predict.Control.IsZero() {
		entries = append(entries, entry{at + ".predict", controlKey, e.Predict.Control})
	}
	line := func(e entry) int { return lab.Problem(e.path, "").Line }
	slices.SortStableFunc(entries, func(a, b entry) int { return line(b) - line(a) })
	for _, e := range entries {
		longer, err := appendEntry(lab, lines, e.path, e.key+": "+written(e.value))
		if err == nil {
			lines = longer
		} else if e.key != controlKey {
			return nil, err
		}
	}
	return lines, nil
}

// controls reports the numbers of questions that cannot be read, and tolerances that accept a typical mistake.
func (l *linter) controls() {
	answers, err := l.place.answersAlone()
	if l.lab == nil || err != nil {
		return // format has reported it
	}
	for i, e := range l.lab.Exercises {
		if e.Predict == nil || e.Predict.Number == nil {
			continue
		}
		at, given := fmt.Sprintf("exercises[%d]", i), answers.byID[e.ID]
		c, err := given.numbers(e)
		switch {
		case err != nil:
			problem := answers.Problem(e.ID, "exercise %s has a number that a learner could not enter: %s", e.ID, err)
			if len(given.WrongNumbers) == 0 {
				problem.Severity = mark.Warning // released versions accept such a lab
			}
			l.found = append(l.found, problem)
		case c != nil && len(c.Wrong) == 0 && l.place.isOfCatalogue():
			l.found = append(l.found,
				answers.Problem(e.ID, "exercise %s names no typical mistake: add %s", e.ID, wrongNumbersKey))
		}
		if err := checkControl(e); err != nil {
			l.at(mark.Error, at+".predict.number.tolerance", "exercise %s: %s", e.ID, err)
		}
		if err := checkPersonalControls(e); err != nil {
			l.at(mark.Error, at+".personal", "the personal number of exercise %s: %s", e.ID, err)
		}
	}
}

func checkControl(e format.Exercise) error {
	c, err := answer.ControlOf(e)
	if c == nil {
		return err
	}
	accepted := c.Accepted(e.Predict.Number.Tolerance, c.Right)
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
