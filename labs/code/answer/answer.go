// Package answer reads the answer to a question as people write it.
//
//	answer.Read(question, "(B)") // "b"
//	answer.Read(question, "2 s") // "2000", if the question's unit is ms
//
// Read uses only what the learner can see: the choices, the unit, the range and the text of the question. A Control has
// what the author knows.
package answer

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// AmbiguousError means that an answer has several readings that the question allows.
type AmbiguousError struct {
	Text string
	// Spellings has an unambiguous spelling for each reading.
	Spellings []string
}

func (e *AmbiguousError) Error() string {
	return fmt.Sprintf("%q is ambiguous: do you mean %s?", e.Text, strings.Join(e.Spellings, " or "))
}

// Read returns the canonical form of an answer, which is stored and graded: the key of a choice, or a plain decimal
// number in the question's unit. The canonical form is not meant to be read again: 0.5 is ambiguous for a percentage.
func Read(ex format.Exercise, text string) (string, error) {
	if ex.Predict.Number == nil {
		return choice(ex.Predict.Choices, text)
	}
	n := ex.Predict.Number
	values, err := readings(ex, inASCII(text))
	if err != nil {
		return "", err
	}
	allowed := format.Range{Min: n.Min, Max: n.Max}
	tooLow := n.Min != nil && values[0] < *n.Min
	values = slices.DeleteFunc(values, func(v float64) bool { return !allowed.Contains(v) })
	switch {
	case tooLow:
		return "", fmt.Errorf("%s is out of range: the minimum is %s", text, spell(*n.Min, n.Unit))
	case len(values) == 0:
		return "", fmt.Errorf("%s is out of range: the maximum is %s", text, spell(*n.Max, n.Unit))
	case len(values) == 1:
		return decimal(values[0]), nil
	}
	ambiguous := &AmbiguousError{Text: text}
	for _, v := range values {
		ambiguous.Spellings = append(ambiguous.Spellings, spell(v, n.Unit))
	}
	return "", ambiguous
}

// choice returns the key of the choice that a text names by its key, by its text or by both.
func choice(choices []format.Choice, text string) (string, error) {
	said := words(text)
	for _, prefix := range []string{"answer ", "option ", "choice "} {
		said = strings.TrimPrefix(said, prefix)
	}
	first, rest, _ := strings.Cut(said, " ")
	key := strings.Trim(first, "()[].:,")
	for _, c := range choices {
		if c.Key == key && (rest == "" || strings.TrimLeft(rest, "-:) ") == words(c.Text)) {
			return c.Key, nil
		}
	}
	for _, c := range choices {
		if words(text) == words(c.Text) {
			return c.Key, nil
		}
	}
	return "", fmt.Errorf("%q is not one of the choices", text)
}

var (
	markup = strings.NewReplacer("`", "", "*", "", `"`, "")
	// aroundDigits matches the text before the first digit, and the text after the last one.
	aroundDigits = lazyre.New(`^\D+|\D+$`)
)

// words returns a text in lower case, with single spaces, and without markup and final punctuation.
func words(text string) string { return normalized(markup.Replace(text)) }

// numberWords is like words, but removes nothing between digits.
func numberWords(text string) string {
	return normalized(aroundDigits.ReplaceAllStringFunc(text, markup.Replace))
}

func normalized(text string) string {
	text = strings.Join(strings.Fields(strings.ToLower(inASCII(text))), " ")
	return strings.TrimRight(text, ".!? ")
}

func decimal(v float64) string { return strconv.FormatFloat(v, 'f', -1, 64) }

// Short returns an answer that Read has returned, for the screen. A fraction such as 1/3 loses its endless decimals.
func Short(v float64) float64 {
	// With its point, the mantissa of such a fraction is this long even if its last digit is a zero.
	mantissa, _, _ := strings.Cut(strconv.FormatFloat(math.Abs(v), 'e', -1, 64), "e")
	if len(mantissa) < precision || v == math.Trunc(v) {
		return v
	}

	const significant = 3
	places := significant - 1 - math.Floor(math.Log10(math.Abs(v)))
	scale := math.Pow(10, max(1, places))
	return math.Round(v*scale) / scale
}

// Shown is like Short, but returns text.
func Shown(v float64) string { return decimal(Short(v)) }

// spell writes a number so that it has one reading.
func spell(v float64, unit string) string {
	text := decimal(v)
	if len(decimals(text)) > 1 {
		text += "0"
	}
	if unit == "%" {
		return text + "%"
	}
	return strings.TrimSpace(text + " " + unit)
}
