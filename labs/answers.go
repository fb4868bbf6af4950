package labs

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/mark"
	"github.com/ddsctl/ddsctl/labs/strict"
)

// solution is the part of an exercise that the learner must not see in advance.
type solution struct {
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

// solutionOf returns the answer and the explanation of an exercise.
func solutionOf(e format.Exercise) solution {
	s := solution{Explanation: e.Explanation, Misconceptions: e.Misconceptions}
	if e.Predict != nil {
		s.Answer, s.control = e.Predict.Answer, e.Predict.Control
	}
	if e.Personal != nil {
		s.Personal, s.personalControl = e.Personal.Explanation, e.Personal.Control
	}
	return s
}

// answersFile is the file that the key answers of a lab.yaml names. The zero value stands for a lab without one.
type answersFile struct {
	*strict.Places
	text []byte
	byID map[string]solution
}

// answers reads the answers file of a lab.
func (p location) answers(lab *format.Lab) (answersFile, error) {
	if lab.Answers == "" {
		return answersFile{}, nil
	}
	text, err := readText(p.files, lab.Answers)
	if err != nil {
		return answersFile{}, mark.Problems{lab.Problem("answers", "cannot read the answers: %s", err)}.Err()
	}
	return decodeAnswers(p.shownFile(lab.Answers), text, lab)
}

// withPlaceOfAnswer adds where the key answer belongs, if an answers file has it in another place.
func withPlaceOfAnswer(err error) error {
	const unknown = `unknown key "answer"`
	problems, _ := errors.AsType[mark.Problems](err)
	for i, p := range problems {
		if strings.HasPrefix(p.Text, unknown) {
			problems[i].Text = unknown + ": write the right choice directly under the exercise's id, beside explanation"
		}
	}
	return err
}

// decodeAnswers decodes an answers file, and checks it against the exercises of the lab. The error is mark.Problems.
func decodeAnswers(name string, text []byte, lab *format.Lab) (answersFile, error) {
	file := answersFile{text: text}
	var err error
	if file.Places, err = strict.Decode(name, text, &file.byID, "the answers file"); err != nil {
		return answersFile{}, withPlaceOfAnswer(err)
	}
	var problems mark.Problems
	var ids []string
	for i, e := range lab.Exercises {
		ids = append(ids, e.ID)
		own, given := solutionOf(e), file.byID[e.ID]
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
			refuse("answer", "exercise %q also has an answer in %s: remove one of them", e.ID, FormatFile)
		case e.Choices() == nil:
			refuse("answer", "exercise %q has no choices: leave out answer", e.ID)
		default:
			if _, ok := given.Answer.Reveal(e.ID, e.Predict.Choices); !ok {
				refuse("answer", "the answer is not one of the choices of exercise %q: %s", e.ID, strings.Join(e.Choices(), ", "))
			}
		}
		if key, why := given.Model.mistake("solution", e); why != "" {
			refuse(key, "exercise %q %s", e.ID, why)
		}
		if len(given.WrongNumbers) > 0 && !given.hasNumber() {
			refuse(wrongNumbersKey, "exercise %q has wrong numbers, but no right one: add solution.number", e.ID)
		}
		if _, personal := given.wrongNumbers(); len(personal) > 0 && !given.hasPersonalNumber() {
			refuse(wrongNumbersKey, "exercise %q has wrong numbers with a placeholder: add solution.personal", e.ID)
		}
		if given.hasNumber() && !own.control.IsZero() {
			refuse("solution.number", "exercise %q also has a control in %s: remove one of them", e.ID, FormatFile)
		}
		for k, wrong := range given.Wrong {
			if key, why := wrong.mistake(fmt.Sprintf("wrong[%d]", k), e); why != "" {
				refuse(key, "exercise %q %s", e.ID, why)
			}
		}
		if _, err := given.Explanation.Open(e.ID); err != nil {
			refuse("explanation", "%s", err)
		} else if !given.Explanation.IsZero() && !own.Explanation.IsZero() {
			refuse("explanation", "exercise %q also has an explanation in %s: remove one of them", e.ID, FormatFile)
		}
		if !given.Misconceptions.IsZero() && !own.Misconceptions.IsZero() {
			refuse("misconceptions", "exercise %q also has misconceptions in %s: remove one of them", e.ID, FormatFile)
		}
		given.checkMisconceptions(e, refuse)
		switch _, err := given.Personal.Open(e.ID); {
		case given.Personal.IsZero():
		case err != nil:
			refuse("personal", "%s", err)
		case e.Personal == nil:
			refuse("personal", "exercise %q has no key personal in %s: add it, or remove this explanation", e.ID, FormatFile)
		case !own.Personal.IsZero():
			refuse("personal", "exercise %q also has a personal explanation in %s: remove one of them", e.ID, FormatFile)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(file.byID)) {
		if !slices.Contains(ids, id) {
			problems = append(problems, file.Problem(id, "%s has no exercise %q%s", FormatFile, id, meant(id, ids)))
		}
	}
	return file, problems.Err()
}

// checkMisconceptions checks the misconceptions of an exercise together with its answer, whichever file has them.
func (s solution) checkMisconceptions(e format.Exercise, refuse func(key, text string, args ...any)) {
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
func (f answersFile) addTo(lab *format.Lab) error {
	salts := rand.NewChaCha8([32]byte{})
	for i, e := range lab.Exercises {
		s, err := f.byID[e.ID].sealed(e, salts)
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

// isFile reports whether name refers to a file of the lab's folder, also in another case or through a link.
func isFile(files fs.FS, name, file string) bool {
	if file == "" {
		return false
	}
	a, errA := fs.Stat(files, name)
	b, errB := fs.Stat(files, file)
	return strings.EqualFold(name, file) || errA == nil && errB == nil && os.SameFile(a, b)
}
