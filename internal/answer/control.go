package answer

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/labs/format"
)

// Control is what the author of a question knows about its number, in the question's unit.
type Control struct {
	Right float64
	// Wrong are the numbers that typical mistakes lead to.
	Wrong []float64
}

// NewControl reads the numbers of a question as a learner would type them.
func NewControl(ex format.Exercise, right string, wrong []string) (Control, error) {
	var numbers []string
	for _, text := range append([]string{right}, wrong...) {
		number, err := Read(ex, text)
		if err != nil {
			return Control{}, err
		}
		numbers = append(numbers, number)
	}
	return parseControl(numbers)
}

// ControlOf returns the control of a question about a number, or nil if it has none.
func ControlOf(ex format.Exercise) (*Control, error) {
	text, err := ex.Predict.Control.Open(ex.ID)
	numbers := strings.Fields(text)
	if len(numbers) == 0 {
		return nil, err
	}
	c, err := parseControl(numbers)
	if err != nil {
		return nil, err
	}
	return &c, nil
}

func parseControl(words []string) (Control, error) {
	var numbers []float64
	for _, word := range words {
		v, err := strconv.ParseFloat(word, 64)
		if err != nil || math.IsNaN(v) || math.IsInf(v, 0) {
			return Control{}, fmt.Errorf("%q is not a plain number", word)
		}
		numbers = append(numbers, v)
	}
	return Control{Right: numbers[0], Wrong: numbers[1:]}, nil
}

// String returns the control as the key of that name has it.
func (c Control) String() string {
	text := decimal(c.Right)
	for _, wrong := range c.Wrong {
		text += " " + decimal(wrong)
	}
	return text
}

// Span is a range of numbers, with its bounds.
type Span struct{ Low, High float64 }

// Contains reports whether a number is in the span.
func (s Span) Contains(v float64) bool { return s.Low <= v && v <= s.High }

// Around returns the numbers that a tolerance allows for a value.
func Around(t format.Tolerance, v float64) Span {
	allowed := Allowed(t, v)
	return Span{v - allowed, v + allowed}
}

// Allowed returns how far a right answer may be from a value.
func Allowed(t format.Tolerance, v float64) float64 { return max(t.Absolute, t.Relative*math.Abs(v)) }

// Confirms reports whether a lab has measured what it measures for its author. A measurement that would be a wrong
// answer confirms nothing, and neither does one that the screen rounds to a typical mistake.
func (c Control) Confirms(t format.Tolerance, measured float64) bool {
	isNear := Around(t, c.Right).Contains(measured) || Around(t, measured).Contains(c.Right)
	return isNear && c.Accepted(t, measured).Contains(measured) && !slices.Contains(c.Wrong, figure.Rounded(measured))
}

// Accepted returns the right answers after a measurement that the control Confirms. They are those near the author's
// number, and those near the measurement unless they are nearer to a typical mistake.
func (c Control) Accepted(t format.Tolerance, measured float64) Span {
	known, seen := Around(t, c.Right), Around(t, measured)
	for _, wrong := range c.Wrong {
		if halfway := (wrong + c.Right) / 2; wrong < c.Right {
			seen.Low = max(seen.Low, halfway)
		} else {
			seen.High = min(seen.High, halfway)
		}
	}
	return Span{min(known.Low, seen.Low), max(known.High, seen.High)}
}

// Right returns the numbers that answer a question after a measurement. control may be nil.
func Right(n format.Number, control *Control, measured float64) Span {
	if control == nil {
		return Around(n.Tolerance, measured)
	}
	return control.Accepted(n.Tolerance, measured)
}
