package answerfile

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

const controlKey = "control"

// WrongNumbersKey is the key of the numbers that typical mistakes lead to.
const WrongNumbersKey = "wrong_numbers"

// Numbers returns the numbers that the answers file has for a question, or nil if it has no right one.
func (s Entry) Numbers(e format.Exercise) (*answer.Control, error) {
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
func (s Entry) wrongNumbers() (ordinary, personal []string) {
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
func (s Entry) addControls(e format.Exercise) (err error) {
	salt := make([]byte, format.SaltSize)
	if c, _ := s.Numbers(e); c != nil {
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

func (s Entry) hasNumber() bool         { return s.Model != nil && s.Model.Number != "" }
func (s Entry) hasPersonalNumber() bool { return s.Model != nil && s.Model.Personal != "" }

// appendToNumber adds the sealed values of a question about a number to its mappings predict and personal, the later
// one first. A mapping in flow style gets no control, and the lab is copied without one.
func (s Entry) appendToNumber(lab *format.Lab, lines []string, at string, e format.Exercise) ([]string, error) {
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
