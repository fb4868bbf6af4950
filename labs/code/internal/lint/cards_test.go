package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestLintWarnsOfACardThatLacksItsQuantity(t *testing.T) {
	const lab = `version: 1
title: a
views: [{name: v, title: v, widget: levels, series: [{value: cpu}]}]
experiments: [{name: e, label: e, figure: f, value: cpu, steps: [{inject: [pause, web]}]}]
exercises:
  - {id: q, title: q, text: "What fails?", predict: {choices: [{key: a, text: a}, {key: b, text: b}], answer: a}}
lesson: [{exercise: q, %s}, {show: Look, view: v, %s}]
`
	const asks, moment = "answered_by: Look", "moment: {text: t, when: [cpu > 1]"

	for _, c := range []struct {
		question, step string
		warns          bool
	}{
		{asks, "nodes: [web]", true},
		{asks, moment + "}", true},
		{asks, moment + ", mark: web}", false},
		{asks, "quantity: q, conclusion: c, readings: [{label: l, given: 1}]", false},
		{asks, "experiment: e, conclusion: c", false},
		{"view: v", "nodes: [web]", false}, // as in a released lab
	} {
		dir := fixture.Write(t, t.TempDir(), map[string]string{
			"compose.yaml": "services:\n  web:\n    image: edited\n",
			"lab.yaml":     fmt.Sprintf(lab, c.question, c.step),
			"guide.md":     "# A\n\n## Do\n\n### Look\n\nLook.\n",
		})
		findings, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)

		warned := false
		for _, f := range findings {
			if strings.Contains(f.Text, `answers "q", but has no card with the quantity`) {
				warned = true
				assert.Equal(t, diag.Warning, f.Severity)
			}
		}
		assert.Equal(t, c.warns, warned, "%v: %v", c, findings)
	}
}
