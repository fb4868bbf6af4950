package labs

import (
	"io"

	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// ModelSolution is how an exercise is passed: the key solution in the answers file. A learner's copy contains only its
// numbers, which are sealed.
type ModelSolution = answerfile.ModelSolution

// WrongSolution is a tempting way to do a task without its idea: an entry of the key wrong in the answers file.
type WrongSolution = answerfile.WrongSolution

// Round is a part of a solution: edits that are applied together, and the command lines after them.
type Round = answerfile.Round

// Replacement replaces every occurrence of a text in a file. If Old is empty, it appends New.
type Replacement = answerfile.Replacement

// ModelSolutions returns the solutions in the answers file, by exercise.
func (l *Lab) ModelSolutions() (map[string]ModelSolution, error) {
	all := map[string]ModelSolution{}
	answers, err := l.readAnswers()
	for id, s := range answers.ByID {
		if s.Model != nil {
			all[id] = *s.Model
		}
	}
	return all, err
}

// WrongSolutions returns the wrong solutions in the answers file, by exercise.
func (l *Lab) WrongSolutions() (map[string][]WrongSolution, error) {
	all := map[string][]WrongSolution{}
	answers, err := l.readAnswers()
	for id, s := range answers.ByID {
		if len(s.Wrong) > 0 {
			all[id] = s.Wrong
		}
	}
	return all, err
}

func (l *Lab) readAnswers() (answerfile.File, error) {
	if l.Format == nil {
		return answerfile.File{}, nil
	}
	return answerfile.ReadSolutions(labfile.Folder{Files: l.files, Shown: l.Source})
}

// Seal hides the answers and explanations of a lab's exercises, in its lab.yaml and in its answers file, so that nobody
// reads them by accident. It returns the IDs of the changed exercises. The rest of the files stays the same, byte for
// byte. random is the source of the salts.
func Seal(dir string, random io.Reader) ([]string, error) { return answerfile.Seal(dir, random) }

// Unseal restores the plain text of answers, explanations and hints, so that they can be edited. It returns the IDs of
// the changed exercises.
func Unseal(dir string) ([]string, error) { return answerfile.Unseal(dir) }
