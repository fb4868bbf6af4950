package format

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const labWithExperiment = `version: 1
title: A lab
variants:
  fix: {compose: spare.yaml}
experiments:
  - name: outage
    label: kill the server
    steps: [{inject: [kill, web]}]
    figure: failed requests
    value: failed
    designs:
      - {label: one server}
      - {label: add a spare, variant: fix, should: help}
`

func TestAnExperimentMustSayWhatItComparesAndExpects(t *testing.T) {
	_, err := Decode("lab.yaml", []byte(labWithExperiment))
	require.NoError(t, err)

	for _, c := range []struct{ old, new, want string }{
		{"    value: failed\n", "", "needs one of command, value"},
		{"    value: failed\n", "    value: failed\n    view: all\n", `no view "all"`},
		{"    designs:", "    must: [{expect: errors < 1%}]\n    designs:", "otherwise"},
		{"    designs:", "    must: [{expect: errors < 1%, otherwise: a, during: steps}]\n    designs:", "and settle"},
		{"    designs:", "    must: [{expect: errors < 1%, otherwise: a, during: all}]\n    designs:", "window"},
		{"    designs:", "    may: {harm: true}\n    designs:", "harm"},
		{
			"    designs:",
			"    price: {figure: a, value: p50, worth: b, must: [{expect: errors < 1%, otherwise: c}]}\n    designs:",
			"move must to the experiment",
		},
		{"    designs:", "    price_in_words: a\n    price: {figure: a, value: p50, worth: b}\n    designs:", "worth"},
		{"    designs:", "    condition: " + strings.Repeat("a", 77) + "\n    designs:", "76"},
		{"should: help}", "should: help, costs: more}\n    price_in_words: a", "compares a measured price"},
		{"variant: fix,", "variant: other,", `no variant "other"`},
		{"variant: fix, ", "", "its own label and its own variant"},
		{", should: help", "", "add should"},
		{"should: help", "should: harm", "add why"},
		{"one server}", "one server, should: help}", "the first design is the control"},
		{"      - {label: one server}\n", "", "list the control"},
	} {
		require.Contains(t, labWithExperiment, c.old)
		_, err := Decode("lab.yaml", []byte(strings.Replace(labWithExperiment, c.old, c.new, 1)))
		require.ErrorContains(t, err, c.want)
	}
}
