package patterns

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/figure"
)

func TestASentenceQuotesOnlyWhatACurveHasMeasured(t *testing.T) {
	c := newPage(inBrowser).plot(curve.Recorded{Scenario: "flaky", Figures: []figure.Figure{{
		Dimension: expect.Ratio,
		Lines: []figure.Drawn{
			{Name: "retries", Points: []figure.Point{{X: 10, Y: 0.0123}, {X: 70, Y: 0.456}}, Missing: []float64{20}},
			{Name: "theory", Formula: "x / 100", Points: []figure.Point{{X: 20, Y: 0.2}}},
		},
	}}})
	render := func(text string) (string, error) { return c.render(`{{define "flaky"}}` + text + `{{end}}`) }

	text, err := render(`{{.At 0 "retries" 10}}, and {{.At 0 "retries" 70}} at {{.Setting 70}}`)
	require.NoError(t, err)
	assert.Equal(t, "**1.2 %**, and **46 %** at 70", text)

	for action, problem := range map[string]string{
		`.At 0 "retries" 20`: `has not measured "retries" at 20`,
		`.At 0 "theory" 20`:  `has not measured "theory" at 20`,
		`.Setting 20`:        "has no measurement at 20",
		`.Pictures`:          "write a sentence for each",
	} {
		_, err := render("{{" + action + "}}")
		assert.ErrorContains(t, err, problem)
	}
}
