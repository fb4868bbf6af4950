package format

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
)

// Sealed texts in a lab.yaml are hidden, but not protected: the file contains everything that is needed to open them,
// and `ddsctl exercise answer --reveal` does so. Sealing prevents learners who scroll through the file from reading the
// answer by accident.

// SaltSize is the number of random bytes for sealing a text.
const SaltSize = 12

// Answer has the keys of the correct choices, in plain text or as salted hashes.
type Answer struct{ value string }

// Secret is a text, in plain text or sealed.
type Secret struct{ value string }

// sealMark is the prefix of sealed texts. A plain text must not start with it.
const sealMark = "sealed:"

// sumSize is the number of bytes that each correct choice has in a sealed answer, after the salt.
const sumSize = 16

// SealAnswer seals the correct choice of an exercise, or several in the form [b,c]. salt must have SaltSize random
// bytes.
func SealAnswer(exercise, choice string, salt []byte) Answer {
	raw := slices.Clone(salt)
	for _, key := range keysIn(choice) {
		raw = append(raw, answerSum(exercise, key, salt)...)
	}
	return Answer{sealMark + base64.RawStdEncoding.EncodeToString(raw)}
}

func answerSum(exercise, key string, salt []byte) []byte {
	sum := sha256.Sum256(fmt.Appendf(nil, "ddsctl answer\x00%s\x00%s\x00%s", salt, exercise, key))
	return sum[:sumSize]
}

// ClearAnswer returns an Answer in plain text.
func ClearAnswer(choice string) Answer { return Answer{choice} }

// listOf returns one key as it is, and several as a YAML list without spaces.
func listOf(keys []string) string {
	if len(keys) < 2 {
		return strings.Join(keys, "")
	}
	return "[" + strings.Join(keys, ",") + "]"
}

// keysIn is the inverse of listOf.
func keysIn(text string) []string {
	if strings.HasPrefix(text, "[") && strings.HasSuffix(text, "]") {
		return strings.Split(text[1:len(text)-1], ",")
	}
	return []string{text}
}

// IsZero reports whether there is no answer.
func (a Answer) IsZero() bool { return a.value == "" }

// Sealed reports whether the answer is sealed.
func (a Answer) Sealed() bool { return isSealed(a.value) }

// Is reports whether choice is correct.
func (a Answer) Is(exercise, choice string) bool {
	if !a.Sealed() {
		return a.value != "" && slices.Contains(keysIn(a.value), choice)
	}
	salt, sums := a.sums()
	want := answerSum(exercise, choice, salt)
	return slices.ContainsFunc(sums, func(sum []byte) bool { return subtle.ConstantTimeCompare(sum, want) == 1 })
}

// sums returns the parts of a sealed answer, or nil if it is damaged.
func (a Answer) sums() (salt []byte, sums [][]byte) {
	raw, err := unseal(a.value)
	if err != nil || len(raw) < SaltSize || (len(raw)-SaltSize)%sumSize != 0 {
		return nil, nil
	}
	return raw[:SaltSize], slices.Collect(slices.Chunk(raw[SaltSize:], sumSize))
}

// Reveal returns the first correct choice, and false unless each key of the answer is one of the choices.
func (a Answer) Reveal(exercise string, choices []Choice) (Choice, bool) {
	right := slices.DeleteFunc(slices.Clone(choices), func(c Choice) bool { return !a.Is(exercise, c.Key) })
	count := len(keysIn(a.value))
	if a.Sealed() {
		_, sums := a.sums()
		count = len(sums)
	}
	if len(right) == 0 || len(right) < count {
		return Choice{}, false
	}
	return right[0], true
}

// Open returns the answer in plain text.
func (a Answer) Open(exercise string, choices []Choice) Answer {
	var keys []string
	for _, c := range choices {
		if a.Is(exercise, c.Key) {
			keys = append(keys, c.Key)
		}
	}
	return Answer{listOf(keys)}
}

// SealText seals a text of an exercise. salt must have SaltSize random bytes.
func SealText(exercise, text string, salt []byte) (Secret, error) {
	aead, err := curtain(exercise)
	if err != nil {
		return Secret{}, err
	}
	if len(salt) != SaltSize {
		return Secret{}, fmt.Errorf("the salt has %d bytes instead of %d", SaltSize, len(salt))
	}
	box := aead.Seal(append([]byte(nil), salt...), salt, []byte(text), nil)
	return Secret{sealMark + base64.RawStdEncoding.EncodeToString(box)}, nil
}

// IsZero reports whether there is no text.
func (s Secret) IsZero() bool { return s.value == "" }

// Sealed reports whether the text is sealed.
func (s Secret) Sealed() bool { return isSealed(s.value) }

// Open returns the plain text. exercise must be the exercise for which it was sealed.
func (s Secret) Open(exercise string) (string, error) {
	if !s.Sealed() {
		return s.value, nil
	}
	raw, err := unseal(s.value)
	if err != nil {
		return "", err
	}
	aead, err := curtain(exercise)
	if err != nil {
		return "", err
	}
	if len(raw) < SaltSize {
		return "", errors.New("the sealed text is incomplete")
	}
	text, err := aead.Open(nil, raw[:SaltSize], raw[SaltSize:], nil)
	if err != nil {
		return "", fmt.Errorf("the sealed text was changed, or belongs to an exercise other than %q", exercise)
	}
	return string(text), nil
}

// openHints replaces sealed hints with their plain text.
func (l *Lab) openHints() error {
	for i, e := range l.Exercises {
		open := func(key string, first int, hints []Hint) error {
			for j, h := range hints {
				if !isSealed(h.Text) || strings.Contains(h.Text, " ") { // a hint in plain text may start with the same word
					continue
				}
				text, err := Secret{h.Text}.Open(e.ID)
				if err != nil {
					return diag.Problems{l.Problem(fmt.Sprintf("exercises[%d].%s[%d].text", i, key, j), "%s", err)}.Err()
				}
				hints[j].Text = text
				l.sealedHints = append(l.sealedHints, [2]int{i, first + j})
			}
			return nil
		}
		err := open("hints", 0, e.Hints)
		if err == nil && e.Personal != nil {
			err = open("personal.hints", len(e.Hints), e.Personal.Hints)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// HintIsSealed reports whether a hint is sealed in the file. Its Text is always plain. The indexes start at 0,
// and personal hints follow the others.
func (l *Lab) HintIsSealed(exercise, hint int) bool {
	return slices.Contains(l.sealedHints, [2]int{exercise, hint})
}

func curtain(exercise string) (cipher.AEAD, error) {
	key := sha256.Sum256([]byte("ddsctl explanation\x00" + exercise))
	block, err := aes.NewCipher(key[:])
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

func isSealed(value string) bool {
	return len(value) > len(sealMark) && value[:len(sealMark)] == sealMark
}

func unseal(value string) ([]byte, error) {
	raw, err := base64.RawStdEncoding.DecodeString(value[len(sealMark):])
	if err != nil {
		return nil, errors.New("the text after \"sealed:\" was not written by `ddsctl lab seal`")
	}
	return raw, nil
}

// UnmarshalText reads an answer.
func (a *Answer) UnmarshalText(text []byte) error { return read(&a.value, text) }

// UnmarshalTexts reads a list of correct choices.
func (a *Answer) UnmarshalTexts(keys []string) error {
	if len(keys) == 0 {
		return errors.New("the list has no choice: write the keys of the correct ones, such as [b, c]")
	}
	a.value = listOf(slices.Compact(slices.Sorted(slices.Values(keys))))
	return nil
}

// MarshalText returns the answer as it was read.
func (a Answer) MarshalText() ([]byte, error) { return []byte(a.value), nil }

// UnmarshalText reads a text.
func (s *Secret) UnmarshalText(text []byte) error { return read(&s.value, text) }

// MarshalText returns the text as it was read.
func (s Secret) MarshalText() ([]byte, error) { return []byte(s.value), nil }

func read(to *string, text []byte) error {
	if isSealed(string(text)) {
		if _, err := unseal(string(text)); err != nil {
			return err
		}
	}
	*to = string(text)
	return nil
}

// Schema describes an answer to editors.
func (Answer) Schema() string {
	return `{
		"description": "the key of the correct choice, a list of such keys, or their salted hashes after sealed:",
		"anyOf": [{"type": "string"}, {"type": "array", "items": {"type": "string"}, "minItems": 1}]
	}`
}

// Schema describes a text to editors.
func (Secret) Schema() string {
	return `{"description": "a text in Markdown, or a sealed text after sealed:", "type": "string"}`
}
