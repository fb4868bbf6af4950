package answerfile

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// WithSealedAnswers returns the text of a lab.yaml that contains the values of its answers file, sealed, instead of the
// name of that file. It also adds them to lab.
func WithSealedAnswers(folder labfile.Folder, lab *format.Lab, text []byte) ([]byte, error) {
	if lab.Answers == "" {
		return text, nil
	}
	answers, err := read(folder, lab)
	if err != nil {
		return nil, err
	}
	if err := answers.addTo(lab); err != nil {
		return nil, err
	}
	if text, err = diag.Text(labfile.Format, text); err != nil {
		return nil, err
	}
	lines := strings.SplitAfter(string(text), "\n")
	key := lab.Problem("answers", "must be on one line with its key")
	if key.Line > len(lines) || !strings.HasPrefix(lines[key.Line-1], "answers:") {
		return nil, diag.Problems{key}.Err()
	}
	lines[key.Line-1] = ""
	for i, e := range slices.Backward(lab.Exercises) { // from the end, so that the numbers of earlier lines stay valid
		at, given := fmt.Sprintf("exercises[%d]", i), answers.ByID[e.ID]
		if !given.Explanation.IsZero() {
			lines, err = appendEntry(lab, lines, at, "explanation: "+written(e.Explanation))
		}
		if err == nil && !given.Misconceptions.IsZero() {
			lines, err = appendEntry(lab, lines, at, misconceptionsKey+": "+written(e.Misconceptions))
		}
		if err == nil {
			lines, err = given.appendToNumber(lab, lines, at, e)
		}
		if err == nil && !given.Answer.IsZero() {
			lines, err = appendEntry(lab, lines, at+".predict", "answer: "+written(e.Predict.Answer))
		}
		if err != nil {
			return nil, err
		}
	}
	return []byte(strings.Join(lines, "")), nil
}

// WithSealedHints returns the text of a lab.yaml in which the hints that cost points are sealed.
func WithSealedHints(lab *format.Lab, text []byte) ([]byte, error) {
	hints := map[string]string{}
	for i, e := range lab.Exercises {
		for _, h := range hintsOf(i, e) {
			if h.Cost == 0 {
				continue
			}
			salt := sha256.Sum256([]byte(h.Text))
			sealed, err := format.SealText(e.ID, h.Text, salt[:format.SaltSize])
			if err != nil {
				return nil, err
			}
			hints[h.path] = written(sealed)
		}
	}
	return replaceValues(lab, text, hints)
}
