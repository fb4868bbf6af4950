package lint_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

const predictingLab = `version: 1
title: T
views: [{name: load, title: load, widget: shares, series: [{value: failures, part: failed}]}]
experiments: [{name: slow, label: slow, steps: [{wait: 1s}], figure: failed, value: failed}]
exercises:
  - {id: partition, title: T, text: T, predict: &which {choices: [{key: a, text: A}, {key: b, text: B}], answer: b}}
  - {id: other, title: T, text: T, predict: *which}
  - {id: task, title: T, text: T, do: &do {checks: [{text: up, expect: errors < 1%}]}}
  - {id: late, title: T, text: T, needs: [partition], do: *do}
lesson:
  - show: Before
  - {exercise: partition, answered_by: Cut}
  - show: Read
  - {show: Cut, quantity: q, readings: [{label: l, given: 1}], conclusion: c}
  - {exercise: other}
  - {exercise: task}
  - {exercise: late}
`

func TestLintReportsAQuestionThatNothingAnswers(t *testing.T) {
	lint := func(changes ...string) (said string) {
		dir := fixture.Write(t, t.TempDir(), map[string]string{
			"compose.yaml": "services: {web: {image: ddsctl/redis}}\n",
			"lab.yaml":     strings.NewReplacer(changes...).Replace(predictingLab),
			"guide.md": "# A\n\n## Do\n\n### Before\n\n### Read\n\n```sh\n$ ddsctl lab up a\n```\n\n" +
				"### Cut\n\n```sh\n$ date\n```\n\n## Why\n",
		})
		findings, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)

		for _, f := range findings {
			if !strings.Contains(f.Text, "plain text") && !strings.Contains(f.Text, "no hints") {
				said += fmt.Sprintf("%s: %s\n", f.Severity, f.Text)
			}
		}
		return said
	}

	usual := lint()
	require.NotRegexp(t, `error|answer`, usual)
	for _, name := range []string{"none", "task", "slow"} {
		assert.Equal(t, usual, lint("by: Cut", "by: "+name), name)
	}

	for _, c := range []struct{ old, new, want string }{
		{"by: Cut", "by: Gone", `error: no step or experiment is called "Gone"`},
		{"by: Cut", "by: Before", `error: "Before" does not come after the question`},
		{"by: Cut", "by: Read", `error: "Read" neither runs nor measures anything`},
		{"by: Cut", "by: other", `error: "other" is a question with choices`},
		{"by: Cut", "by: late", `error: "late" needs the verdict on "partition"`},
		{"exercise: task", "exercise: task, answered_by: late", "error: only a question with choices"},
		{"exercise: other", "exercise: other, answered_by: Cut", `error: "Cut" already answers "partition"`},
		{"exercise: other", "exercise: other, view: load", "warning: other has a view, but nothing runs for it"},
	} {
		assert.Contains(t, lint(c.old, c.new), c.want)
	}
	assert.Contains(t, lint(", answered_by: Cut", "", "exercise: other", "exercise: other, answered_by: none"),
		"warning: partition gets its verdict at once: if the next step shows the answer")
	assert.Equal(t, usual, lint(", answered_by: Cut", ""), "a lab that is older than the key stays without findings")
	assert.Contains(t, lint("by: Cut", "by: task", "name: slow", "name: task"), "both a step and an experiment")
}
