package format

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/labs/code/strict"
)

// The keys of the misconceptions of a question about a number.
const (
	TooLow  = "low"
	TooHigh = "high"
)

// Misconceptions are the sentences for the wrong answers to a question. They are sealed as a whole, because their keys
// show which choices are wrong.
type Misconceptions struct {
	Secret // a mapping in YAML
}

// UnmarshalTextMap reads sentences by their keys.
func (m *Misconceptions) UnmarshalTextMap(sentences map[string]string) error {
	if len(sentences) == 0 {
		return errors.New("there is no sentence: add one for a wrong answer, or leave out misconceptions")
	}
	var b strings.Builder
	keys := slices.Sorted(maps.Keys(sentences))
	if slices.Equal(keys, []string{TooHigh, TooLow}) {
		slices.Reverse(keys)
	}
	for _, key := range keys {
		fmt.Fprintf(&b, "%s: %s\n", plainKey(key), plainSentence(strings.TrimSpace(sentences[key])))
	}
	m.value = b.String()
	return nil
}

// plainSentence returns a sentence for YAML as its author would write it: with quotes only if it needs them.
func plainSentence(sentence string) string {
	var read any
	if yaml.Unmarshal([]byte(sentence), &read) == nil && read == any(sentence) && sentence != "" {
		return sentence
	}
	return fmt.Sprintf("%q", sentence)
}

// plainKey returns a key for YAML, which reads some words and numbers as other things than text.
func plainKey(key string) string {
	if key == TooLow || key == TooHigh || len(key) == 1 && 'a' <= key[0] && key[0] <= 'm' {
		return key
	}
	return fmt.Sprintf("%q", key)
}

// Sentences returns the sentences by their keys. exercise must be the exercise for which they were sealed.
func (m Misconceptions) Sentences(exercise string) (map[string]string, error) {
	text, err := m.Open(exercise)
	if err != nil {
		return nil, err
	}
	var sentences map[string]string
	if yaml.Unmarshal([]byte(text), &sentences) != nil {
		return nil, errors.New("misconceptions must be a mapping with a sentence for each wrong answer")
	}
	return sentences, nil
}

// Schema describes the sentences to editors.
func (Misconceptions) Schema() string {
	return `{
		"description": "sentences by the key of a wrong choice, or by low and high; or all of them after sealed:",
		"anyOf": [
			{"type": "object", "additionalProperties": {"type": "string"}},
			{"type": "string", "pattern": "^` + sealMark + `"}
		]
	}`
}

// WrongAnswers returns the keys that the misconceptions of an exercise can have.
func (e Exercise) WrongAnswers() []string {
	if e.Predict != nil && e.Predict.Number != nil {
		return []string{TooLow, TooHigh}
	}
	return slices.DeleteFunc(e.Choices(), func(key string) bool { return e.Predict.Answer.Is(e.ID, key) })
}

// CheckMisconceptions calls refuse for each problem of the exercise's misconceptions, with its path in the exercise.
func (e Exercise) CheckMisconceptions(refuse func(path, format string, args ...any)) {
	const at = "misconceptions"
	sentences, err := e.Misconceptions.Sentences(e.ID)
	switch {
	case err != nil:
		refuse(at, "%s", err)
		return
	case len(sentences) > 0 && e.Predict == nil:
		refuse(at, "exercise %q is a task, and only questions have misconceptions: write a hint instead", e.ID)
		return
	}
	wrong := e.WrongAnswers()
	for _, key := range slices.Sorted(maps.Keys(sentences)) {
		switch at := strict.Join(at, key); {
		case slices.Contains(wrong, key) && sentences[key] == "":
			refuse(at, "the sentence for %s is empty: write it, or leave it out", key)
		case slices.Contains(wrong, key):
		case slices.Contains(e.Choices(), key):
			refuse(at, "%s is a right choice of exercise %q: move its sentence into the explanation", key, e.ID)
		default:
			refuse(at, "%q is not a wrong answer to exercise %q: use %s", key, e.ID, strings.Join(wrong, ", "))
		}
	}
}

// moved returns the sentences under new keys, which are given by the old ones.
func (m Misconceptions) moved(exercise string, keys map[string]string) (Misconceptions, error) {
	sentences, err := m.Sentences(exercise)
	if err != nil || len(sentences) == 0 {
		return m, err
	}
	renamed := map[string]string{}
	for key, sentence := range sentences {
		renamed[keys[key]] = sentence
	}
	if err := m.UnmarshalTextMap(renamed); err != nil {
		return m, err
	}
	m.Secret, err = SealText(exercise, m.value, make([]byte, SaltSize))
	return m, err
}
