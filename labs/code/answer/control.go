package answer

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Control is what the author of a question knows about its number, in the question's unit.
type Control struct {
	Right float64
	// Wrong are the numbers that typical mistakes lead to.
	Wrong []float64
	// Min and Max are the limits beyond which the question's own facts rule an answer out, or nil.
	Min, Max *float64
}

// The signs that turn a wrong number into a limit: all numbers below it are wrong, or all numbers above it.
const below, above = "<", ">"

// cutSign divides a wrong number into its sign, which may be "", and the rest.
func cutSign(text string) (sign, number string) {
	if strings.HasPrefix(text, below) || strings.HasPrefix(text, above) {
		return text[:1], strings.TrimSpace(text[1:])
	}
	return "", text
}

// NewControl reads the numbers of a question as a learner would type them.
func NewControl(ex format.Exercise, right string, wrong []string) (Control, error) {
	var numbers []string
	for _, text := range append([]string{right}, wrong...) {
		sign, rest := cutSign(text)
		number, err := Read(ex, rest)
		if err != nil {
			return Control{}, err
		}
		numbers = append(numbers, sign+number)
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

func parseControl(words []string) (c Control, _ error) {
	for i, word := range words {
		sign, number := cutSign(word)
		v, err := strconv.ParseFloat(number, 64)
		switch {
		case err != nil, math.IsNaN(v), math.IsInf(v, 0), i == 0 && sign != "":
			return Control{}, fmt.Errorf("%q is not a plain number", word)
		case i == 0:
			c.Right = v
		case sign == below:
			c.Min = &v
		case sign == above:
			c.Max = &v
		default:
			c.Wrong = append(c.Wrong, v)
		}
	}

	if !c.allows(c.Right) {
		return Control{}, fmt.Errorf("the wrong numbers rule out the right one, %s", decimal(c.Right))
	}
	return c, nil
}

// allows reports whether a number is within the limits.
func (c Control) allows(v float64) bool { return format.Range{Min: c.Min, Max: c.Max}.Contains(v) }

// String returns the control as the key of that name has it.
func (c Control) String() string {
	var text strings.Builder
	text.WriteString(decimal(c.Right))
	for _, wrong := range c.Wrong {
		text.WriteString(" " + decimal(wrong))
	}
	if c.Min != nil {
		text.WriteString(" " + below + decimal(*c.Min))
	}
	if c.Max != nil {
		text.WriteString(" " + above + decimal(*c.Max))
	}
	return text.String()
}
