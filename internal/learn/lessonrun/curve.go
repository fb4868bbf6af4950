package lessonrun

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// curveWidth leaves room for the indentation of a code block in 80 columns.
const curveWidth = 76

// WithCurvesAsText returns a copy of the steps for scrolling text, which has no cards: each curve follows the text of
// its step.
func WithCurvesAsText(lab *format.Lab, steps []lesson.Step) []lesson.Step {
	steps = slices.Clone(steps)
	for i, s := range steps {
		if r := builtin.CurveOf(lab, s); r != nil {
			steps[i].Afterwards = "```\n" + r.Text(curveWidth) + "\n```\n\n" + r.Card().Sentence
		}
	}
	return steps
}

// showCurve shows the card of a step that has a curve. It is there from the start, because nothing runs.
func (c *resultCards) showCurve(s lesson.Step) {
	if r := builtin.CurveOf(c.lab.Format, s); r != nil {
		c.hold(r.Card())
	}
}
