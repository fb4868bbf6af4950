package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// supportsItsConclusion checks that a card's conclusion depends on its measurement, and that this has supported it.
func supportsItsConclusion(t *testing.T, lab *format.Lab, step moment.Played) {
	if step.Card == nil {
		return
	}
	assert.False(t, step.Card.Inconclusive, "%s: %s", step.Name, step.Card.Sentence)
	if len(step.ConclusionIf) > 0 {
		return
	}

	if d := step.Demonstration; d != nil {
		for _, bar := range step.Card.Bars {
			isReading := slices.ContainsFunc(d.Readings, func(r format.Reading) bool { return r.Label == bar.Label })
			assert.False(t, isReading && bar.Kind == card.Claimed,
				"%s: its conclusion would stand beside any number for %q: add conclusion_if", step.Name, bar.Label)
		}
	}
	for _, ex := range lab.Exercises {
		if ex.ID == step.Name && step.Question != nil && step.Moment == nil {
			assert.False(t, ex.Predict.Control.IsZero(),
				"%s: its conclusion would stand beside any number: add its solution, or conclusion_if", step.Name)
		}
	}
}

func TestACardHasNoConclusionThatItsNumbersContradict(t *testing.T) {
	const name, conclusion = "Count the lines", "The lines wait in the log."
	s := opened(t, named(t, "log-normalizer"))
	r, err := s.Load(t.Context())
	require.NoError(t, err)
	require.Contains(t, playedFrom(t, s.Lab, r).held(t, name), conclusion)

	counts := regexp.MustCompile(`(?m)^app +\d+ +\d+`)
	for _, n := range r.Notes {
		if n.Step == name && n.Claim != nil { // the claims still hold, but no line has had to wait
			n.Claim.Basis.Printed = counts.ReplaceAllString(n.Claim.Basis.Printed, "app 500 500")
		}
	}
	p := playedFrom(t, s.Lab, r)
	picture, err := r.DrawCard(t.Context(), p.step(t, name), p.views, 80, 20)
	require.NoError(t, err)

	for _, drawn := range []string{p.held(t, name), picture.Encode(&cell.Palette{Plain: true})} {
		drawn = strings.Join(strings.Fields(drawn), " ")
		assert.NotContains(t, drawn, conclusion)
		assert.Contains(t, drawn, "▶ This run has not shown the expected effect "+
			"(with a record, normalizer dead: 500 lines; written: 500 lines).")
	}
}
