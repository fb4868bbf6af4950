package answerfile

import (
	"encoding"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Seal hides the answers and explanations in the files of a lab, and returns the IDs of the changed exercises.
func Seal(dir string, random io.Reader) ([]string, error) {
	return rewrite(dir, false, func(s Entry, e format.Exercise) (Entry, error) { return s.sealed(e, random) })
}

// Unseal is the opposite of Seal. It also restores sealed hints.
func Unseal(dir string) ([]string, error) { return rewrite(dir, true, Entry.opened) }

func (s *Entry) secrets() []*format.Secret {
	return []*format.Secret{&s.Explanation, &s.Personal, &s.Misconceptions.Secret, &s.control, &s.personalControl}
}

// sealed returns the solution of an exercise with all its parts sealed.
func (s Entry) sealed(e format.Exercise, random io.Reader) (Entry, error) {
	salt := make([]byte, format.SaltSize)
	if !s.Answer.IsZero() && !s.Answer.Sealed() {
		if _, err := io.ReadFull(random, salt); err != nil {
			return s, fmt.Errorf("create a salt: %w", err)
		}
		s.Answer = format.SealAnswer(e.ID, written(s.Answer), salt)
	}
	for _, text := range s.secrets() {
		if text.IsZero() || text.Sealed() {
			continue
		}
		_, err := io.ReadFull(random, salt)
		if err != nil {
			return s, fmt.Errorf("create a salt: %w", err)
		}
		if *text, err = format.SealText(e.ID, written(*text), salt); err != nil {
			return s, err
		}
	}
	return s, nil
}

// opened returns the solution of an exercise in plain text.
func (s Entry) opened(e format.Exercise) (Entry, error) {
	if s.Answer.Sealed() {
		s.Answer = s.Answer.Open(e.ID, e.Predict.Choices)
	}
	for _, secret := range s.secrets() {
		text, err := secret.Open(e.ID)
		if err == nil {
			err = secret.UnmarshalText([]byte(text))
		}
		if err != nil {
			return s, err
		}
	}
	return s, nil
}

// rewrite replaces the answers and explanations of a lab with the results of change, in the file that contains them.
// With openHints, it also restores the plain text of sealed hints.
func rewrite(dir string, openHints bool, change func(Entry, format.Exercise) (Entry, error)) ([]string, error) {
	name := filepath.Join(dir, labfile.Format)
	text, err := userfile.ReadRegular(name, userfile.Text)
	if err != nil {
		return nil, fmt.Errorf("rewrite the lab in %s: %w", dir, err)
	}
	lab, err := format.Decode(name, text)
	if err != nil {
		return nil, err
	}
	answers, err := read(labfile.Folder{Shown: dir, Files: os.DirFS(filepath.Clean(dir))}, lab)
	if err != nil {
		return nil, err
	}
	inLab, inAnswers := map[string]string{}, map[string]string{}
	var ids []string
	for i, e := range lab.Exercises {
		before := len(inLab) + len(inAnswers)
		update := func(values map[string]string, old Entry, at, answerKey, personalKey string) error {
			s, err := change(old, e)
			if s.Answer != old.Answer {
				values[at+answerKey] = written(s.Answer)
			}
			if s.Explanation != old.Explanation {
				values[at+".explanation"] = written(s.Explanation)
			}
			if s.Personal != old.Personal {
				values[at+personalKey] = written(s.Personal)
			}
			if s.Misconceptions != old.Misconceptions {
				values[at+"."+misconceptionsKey] = written(s.Misconceptions)
			}
			if s.control != old.control {
				values[at+".predict."+controlKey] = written(s.control)
			}
			if s.personalControl != old.personalControl {
				values[at+".personal."+controlKey] = written(s.personalControl)
			}
			return err
		}
		at := fmt.Sprintf("exercises[%d]", i)
		if err := errors.Join(update(inLab, entryOf(e), at, ".predict.answer", ".personal.explanation"),
			update(inAnswers, answers.ByID[e.ID], e.ID, ".answer", ".personal")); err != nil {
			return nil, fmt.Errorf("exercise %s: %w", e.ID, err)
		}
		for j, h := range hintsOf(i, e) {
			if openHints && lab.HintIsSealed(i, j) {
				inLab[h.path] = h.Text
			}
		}
		if len(inLab)+len(inAnswers) > before {
			ids = append(ids, e.ID)
		}
	}
	if text, err = replaceValues(lab, text, inLab); err != nil {
		return nil, err
	}
	if len(inAnswers) > 0 {
		if err := answers.replace(filepath.Join(dir, lab.Answers), lab, inAnswers); err != nil {
			return nil, err
		}
	}
	if len(inLab) == 0 {
		return ids, nil
	}
	return ids, labfile.ReplaceFormat(name, text)
}

// replace replaces values in an answers file atomically, after checking that the new text is valid.
func (f File) replace(name string, lab *format.Lab, values map[string]string) error {
	text, err := replaceValues(f, f.text, values)
	if err != nil {
		return err
	}
	if _, err := decodeAnswers(name, text, lab); err != nil {
		return fmt.Errorf("%s was not changed, because the result would be invalid: %w", name, err)
	}
	return labfile.Replace(name, text)
}

// placedHint is a hint with the path of its text in lab.yaml.
type placedHint struct {
	format.Hint
	path string
}

// hintsOf returns the hints of the exercise with an index, followed by those of its personal form.
func hintsOf(index int, e format.Exercise) (hints []placedHint) {
	for j, h := range e.Hints {
		hints = append(hints, placedHint{h, fmt.Sprintf("exercises[%d].hints[%d].text", index, j)})
	}
	if e.Personal != nil {
		for j, h := range e.Personal.Hints {
			h.Cost = e.Hints[j].Cost
			hints = append(hints, placedHint{h, fmt.Sprintf("exercises[%d].personal.hints[%d].text", index, j)})
		}
	}
	return hints
}

func written(m encoding.TextMarshaler) string {
	text, err := m.MarshalText()
	if err != nil { // marshalling answers and secrets never fails
		return ""
	}
	return string(text)
}
