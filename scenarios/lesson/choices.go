package lesson

import (
	"cmp"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// A lesson shows the choices of a question shuffled, with other labels than their keys. The keys keep their meaning in
// stored answers.
const (
	plainKeys = "abcdefg"
	// labels has neither a plain key nor a key of the prompt. A question uses the last ones.
	labels = "tuvwxyz"
)

// relabelled returns a question as a lesson shows it, and the key for each label. It returns other exercises as they
// are: keys other than a, b, c have a meaning, and a personal question is shuffled already.
func relabelled(ex format.Exercise) (shown format.Exercise, keys map[string]string) {
	count := len(ex.Choices())
	if count == 0 || ex.Drawn != nil || !strings.HasPrefix(plainKeys, strings.Join(ex.Choices(), "")) {
		return ex, nil
	}
	question := *ex.Predict
	question.Choices = answer.Shuffled(ex)
	keys = map[string]string{}
	for i, c := range question.Choices {
		label := string(labels[len(labels)-count+i])
		keys[label], question.Choices[i].Key = c.Key, label
	}
	ex.Predict = &question
	return ex, keys
}

// keyOf returns the key of the choice that a line names as the screen shows it, or "".
func keyOf(shown format.Exercise, keys map[string]string, line string) string {
	if len(shown.Choices()) == 0 {
		return ""
	}
	label, _ := answer.Read(shown, line) // the line may be something else
	return cmp.Or(keys[label], label)
}
