// Package answerfile reads and checks a lab's answers file, and seals what learners must not read by accident.
package answerfile

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// Entry is the part of an exercise that the learner must not see in advance.
type Entry struct {
	Answer      format.Answer   `yaml:"answer"`
	Explanation format.Secret   `yaml:"explanation"`
	Personal    format.Secret   `yaml:"personal"` // the explanation of the personal form
	Model       *ModelSolution  `yaml:"solution"`
	Wrong       []WrongSolution `yaml:"wrong"`

	Misconceptions format.Misconceptions `yaml:"misconceptions"`
	WrongNumbers   []string              `yaml:"wrong_numbers"`

	// A lab.yaml has these instead of the numbers.
	control, personalControl format.Secret
}

// entryOf returns the answer and the explanation of an exercise.
func entryOf(e format.Exercise) Entry {
	s := Entry{Explanation: e.Explanation, Misconceptions: e.Misconceptions}
	if e.Predict != nil {
		s.Answer, s.control = e.Predict.Answer, e.Predict.Control
	}
	if e.Personal != nil {
		s.Personal, s.personalControl = e.Personal.Explanation, e.Personal.Control
	}
	return s
}

// File is the file that the key answers of a lab.yaml names. The zero value stands for a lab without one.
type File struct {
	*strict.Places
	text []byte
	// ByID has the entry of each exercise.
	ByID map[string]Entry
}

// ReadLab reads the lab.yaml if there is one, and adds the answers from its answers file.
func ReadLab(folder labfile.Folder) (*format.Lab, error) {
	lab, err := folder.ReadFormat()
	if err != nil || lab == nil {
		return nil, err
	}
	answers, err := read(folder, lab)
	if err != nil {
		return nil, hint.Wrap(err, "docs/authors/writing-exercises.md explains the answers file")
	}
	return lab, answers.addTo(lab)
}

// read reads the answers file of a lab.
func read(folder labfile.Folder, lab *format.Lab) (File, error) {
	if lab.Answers == "" {
		return File{}, nil
	}
	text, err := labfile.ReadText(folder.Files, lab.Answers)
	if err != nil {
		return File{}, diag.Problems{lab.Problem("answers", "cannot read the answers: %s", err)}.Err()
	}
	return decodeAnswers(folder.ShownFile(lab.Answers), text, lab)
}

// withPlaceOfAnswer adds where the key answer belongs, if an answers file has it in another place.
func withPlaceOfAnswer(err error) error {
	const unknown = `unknown key "answer"`
	problems, _ := errors.AsType[diag.Problems](err)
	for i, p := range problems {
		if p.UnknownKey == "answer" {
			problems[i].Text = unknown + ": write the right choice directly under the exercise's id, beside explanation"
		}
	}
	return err
}

// decodeAnswers decodes an answers file, and checks it against the exercises of the lab. The error is diag.Problems.
func decodeAnswers(name string, text []byte, lab *format.Lab) (File, error) {
	file := File{text: text}
	var err error
	if file.Places, err = strict.Decode(name, text, &file.ByID, "the answers file"); err != nil {
		return File{}, withPlaceOfAnswer(err)
	}
	var problems diag.Problems
	var ids []string
	for i, e := range lab.Exercises {
		ids = append(ids, e.ID)
		own, given := entryOf(e), file.ByID[e.ID]
		refuse := func(key, text string, args ...any) {
			problems = append(problems, file.Problem(strict.Join(e.ID, key), text, args...))
		}
		switch {
		case given.Answer.IsZero():
			if own.Answer.IsZero() && e.Choices() != nil {
				problems = append(problems, lab.Problem(fmt.Sprintf("exercises[%d].predict", i),
					"a question with choices needs an answer: add it to %s, below %s", lab.Answers, e.ID))
			}
		case !own.Answer.IsZero():
			refuse("answer", "exercise %q also has an answer in %s: remove one of them", e.ID, labfile.Format)
		case e.Choices() == nil:
			refuse("answer", "exercise %q has no choices: leave out answer", e.ID)
		default:
			if _, ok := given.Answer.Reveal(e.ID, e.Predict.Choices); !ok {
				refuse("answer", "the answer is not one of the choices of exercise %q: %s", e.ID,
					strings.Join(e.Choices(), ", "))
			}
		}
		if key, why := given.Model.mistake("solution", e); why != "" {
			refuse(key, "exercise %q %s", e.ID, why)
		}
		if len(given.WrongNumbers) > 0 && !given.hasNumber() {
			refuse(WrongNumbersKey, "exercise %q has wrong numbers, but no right one: add solution.number", e.ID)
		}
		if _, personal := given.wrongNumbers(); len(personal) > 0 && !given.hasPersonalNumber() {
			refuse(WrongNumbersKey, "exercise %q has wrong numbers with a placeholder: add solution.personal", e.ID)
		}
		if given.hasNumber() && !own.control.IsZero() {
			refuse("solution.number", "exercise %q also has a control in %s: remove one of them", e.ID, labfile.Format)
		}
		for k, wrong := range given.Wrong {
			if key, why := wrong.mistake(fmt.Sprintf("wrong[%d]", k), e); why != "" {
				refuse(key, "exercise %q %s", e.ID, why)
			}
		}
		if _, err := given.Explanation.Open(e.ID); err != nil {
			refuse("explanation", "%s", err)
		} else if !given.Explanation.IsZero() && !own.Explanation.IsZero() {
			refuse("explanation", "exercise %q also has an explanation in %s: remove one of them", e.ID, labfile.Format)
		}
		if !given.Misconceptions.IsZero() && !own.Misconceptions.IsZero() {
			refuse("misconceptions", "exercise %q also has misconceptions in %s: remove one of them", e.ID,
				labfile.Format)
		}
		given.checkMisconceptions(e, refuse)
		switch _, err := given.Personal.Open(e.ID); {
		case given.Personal.IsZero():
		case err != nil:
			refuse("personal", "%s", err)
		case e.Personal == nil:
			refuse("personal", "exercise %q has no key personal in %s: add it, or remove this explanation", e.ID,
				labfile.Format)
		case !own.Personal.IsZero():
			refuse("personal", "exercise %q also has a personal explanation in %s: remove one of them", e.ID,
				labfile.Format)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(file.ByID)) {
		if !slices.Contains(ids, id) {
			problems = append(problems,
				file.Problem(id, "%s has no exercise %q%s", labfile.Format, id, spelling.DidYouMean(id, ids)))
		}
	}
	return file, problems.Err()
}

// checkMisconceptions checks the misconceptions of an exercise together with its answer, whichever file has them.
func (s Entry) checkMisconceptions(e format.Exercise, refuse func(key, text string, args ...any)) {
	if !s.Answer.IsZero() && e.Predict != nil {
		answered := *e.Predict
		answered.Answer = s.Answer
		e.Predict = &answered
	}
	e.Misconceptions = cmp.Or(s.Misconceptions, e.Misconceptions)
	e.CheckMisconceptions(refuse)
}

// addTo puts the answers into the exercises of the lab. It seals them, so that code that prints or stores an exercise
// cannot give them away. The salts are fixed, so all copies of a lab are equal.
func (f File) addTo(lab *format.Lab) error {
	salts := rand.NewChaCha8([32]byte{})
	for i, e := range lab.Exercises {
		s, err := f.ByID[e.ID].sealed(e, salts)
		if err != nil {
			return err
		}
		if !s.Answer.IsZero() {
			e.Predict.Answer = s.Answer
		}
		if !s.Explanation.IsZero() {
			lab.Exercises[i].Explanation = s.Explanation
		}
		if !s.Misconceptions.IsZero() {
			lab.Exercises[i].Misconceptions = s.Misconceptions
		}
		if !s.Personal.IsZero() {
			e.Personal.Explanation = s.Personal
		}
		if err := s.addControls(e); err != nil {
			return err
		}
	}
	return nil
}
