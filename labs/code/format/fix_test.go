package format

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const labWithFixes = labWithExperiment + `lesson:
  - exercise: outage
  - {show: A spare, variant: fix, fixes: outage, problem: All fail., experiment: outage, conclusion: It helps.}
  - exercise: tune
    quantity: failed requests
    baseline: one server
    result: {check: 2, label: tuned, unit: "%", scale: 100, before: outage}
    conclusion: It is better.
exercises:
  - id: outage
    title: An outage
    text: How many fail?
    predict: {number: {unit: "%", measure: {value: errors, scale: 100}, tolerance: {absolute: 5}}}
  - id: tune
    title: Tune it
    text: Tune it.
    do:
      checks:
        - {text: it runs, command: {node: web, run: ["true"]}}
        - {text: few fail, expect: errors < 1%}
`

func TestAFixMustNameWhatItsCardShows(t *testing.T) {
	_, err := Decode("lab.yaml", []byte(labWithFixes))
	require.NoError(t, err)

	for _, c := range []struct{ old, new, want string }{
		{"fixes: outage", "fixes: tune", `no earlier step is called "tune"`},
		{"fixes: outage, ", "", "only a fix states a problem"},
		{"experiment: outage", "experiment: storm", `no experiment "storm"`},
		{", conclusion: It helps.", "", "add conclusion"},
		{"conclusion: It helps.", "conclusion: It helps., quantity: q", "leave out quantity"},
		{"{label: add a spare, variant: fix,", "{label: add a spare, variant: other,", "none of the designs"},
		{"- exercise: outage", "- {exercise: outage, experiment: outage}", "a question changes no design"},
		{"    quantity: failed requests\n", "    experiment: outage\n", "a step has one card"},
		{"    quantity: failed requests\n", "", "add quantity"},
		{"check: 2", "check: 3", "no check 3"},
		{"check: 2", "check: 1", `"it runs" measures no number`},
		{"check: 2", "check: 2, count: ok", "no other check has one"},
		{"    baseline: one server\n", "", "a baseline needs its name"},
		{"before: outage", "before: tune", `no earlier step is called "tune"`},
		{"before: outage", "before: A spare", `"A spare" measures no number`},
		{`tuned, unit: "%"`, "tuned, unit: s", `is measured in "%"`},
	} {
		_, err := Decode("lab.yaml", []byte(strings.Replace(labWithFixes, c.old, c.new, 1)))
		assert.ErrorContains(t, err, c.want)
	}
}
