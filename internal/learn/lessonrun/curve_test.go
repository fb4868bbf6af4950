package lessonrun

import (
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestALessonShowsACurveAsACardAndAsText(t *testing.T) {
	for _, slug := range []string{"deadlines", "retry-storm", "queue-autoscaling"} {
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		curves, err := builtin.Curves(lab.Format)
		require.NoError(t, err)
		require.NotEmpty(t, curves, slug)

		for _, c := range curves {
			steps := StepsOf(lab)
			step := steps[slices.IndexFunc(steps, func(s lesson.Step) bool { return s.Title == c.Step })]
			assert.Nil(t, step.Declared, "it leaves the lab alone")

			page, con := &heldPage{}, console.New(nil, io.Discard, io.Discard)
			con.Page = page
			cards := resultCards{ws: workspace.New(workspace.Config{}, con), lab: &grader.Lab{Lab: lab}}
			cards.turn(step)
			cards.showCurve(step)
			assert.Equal(t, c.Card(), page.card)

			assert.Contains(t, lesson.Outline(WithCurvesAsText(lab.Format, steps)), c.Text(curveWidth))
		}
	}
}

func TestACurveThatDdsctlDoesNotHaveIsUnknown(t *testing.T) {
	lab := &format.Lab{Lesson: []format.LessonStep{
		{Show: "The turn", Scenario: "../own.yaml", Figures: []string{"Goodput"}, Conclusion: "It collapses."},
	}}
	text := lesson.Outline(WithCurvesAsText(lab, lesson.Of("", lab)))

	assert.Contains(t, text, `unknown: ddsctl has no built-in scenario "../own.yaml"`)
	assert.NotContains(t, text, "It collapses.")
	assert.NotContains(t, text, "Measured")
}
