package format

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// The names of the figures on the card of a numeric question, or of a task with a result.
const (
	FigureMeasured = "measured"
	FigureBaseline = "baseline"
)

// Premise is an entry of a step's conclusion_if. Left names a figure of the card, and Right another one or a number.
type Premise struct{ Left, Operator, Right string }

var premiseParts = lazyre.New(`^(.+) (<|<=|==|>=|>) (.+)$`)

// ParsePremise reads a comparison such as "lost == 0".
func ParsePremise(text string) (Premise, error) {
	parts := premiseParts.FindStringSubmatch(text)
	if parts == nil {
		return Premise{}, fmt.Errorf(
			"%q compares nothing: put <, <=, ==, >= or > between spaces, as in lost == 0", text)
	}
	return Premise{Left: parts[1], Operator: parts[2], Right: parts[3]}, nil
}

// Figures returns the names of the figures that the premise compares.
func (p Premise) Figures() []string {
	if _, err := strconv.ParseFloat(p.Right, 64); err == nil {
		return []string{p.Left}
	}
	return []string{p.Left, p.Right}
}

// Holds reports whether the premise is true. value returns the number for each of its Figures.
func (p Premise) Holds(value func(figure string) float64) bool {
	left := value(p.Left)
	right, err := strconv.ParseFloat(p.Right, 64)
	if err != nil {
		right = value(p.Right)
	}

	switch p.Operator {
	case "<":
		return left < right
	case "<=":
		return left <= right
	case ">=":
		return left >= right
	case ">":
		return left > right
	}
	return left == right
}

// conclusionIf checks that the premises of a step compare figures of its card. asked is nil unless it is a question.
func (c *check) conclusionIf(at string, s LessonStep, asked *Predict) {
	known := figuresOf(s, asked)
	for i, text := range s.ConclusionIf {
		at := fmt.Sprintf("%s.conclusion_if[%d]", at, i)
		premise, err := ParsePremise(text)
		if err != nil {
			c.add(at, "%s", err)
			continue
		}

		for _, name := range premise.Figures() {
			switch first := slices.Index(known, name); {
			case len(known) == 0:
				c.add(at, "only a card with readings, labelled claims or a measured number has figures: leave it out")
			case first < 0:
				c.add(at, "the card has no figure %q: use one of \"%s\"", name, strings.Join(known, `", "`))
			case slices.Contains(known[first+1:], name):
				c.add(at, "two figures are called %q: give one of them another label", name)
			}
		}
	}
}

// figuresOf returns the names that the premises of a step can use.
func figuresOf(s LessonStep, asked *Predict) (names []string) {
	switch {
	case s.Result != nil, asked != nil && asked.Number != nil:
		if s.Baseline != "" {
			return []string{FigureMeasured, FigureBaseline}
		}
		return []string{FigureMeasured}
	case s.Quantity == "":
		return nil
	}

	for _, r := range s.Readings {
		names = append(names, r.Label)
	}
	for _, claim := range s.Claims {
		if claim.Expect != "" {
			names = append(names, claim.Figure())
		}
	}
	return names
}

// Figure returns the name of the number that a claim measures.
func (c Claim) Figure() string {
	if c.Label != "" {
		return c.Label
	}
	return c.Text
}
