package format_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

const personalLab = `version: 1
title: T
workloads: [{name: shop, target: "redis://proxy:6379"}]
exercises:
  - id: fails
    title: Fails
    text: 30 requests per second.
    points: 2
    predict:
      number: {unit: rps, max: 50, measure: {window: 4s, value: errors, scale: 30}, tolerance: {absolute: 2}}
    hints: [{text: A third of 30., cost: 1}]
    personal:
      parameters: {rate: [10, 20], node: [proxy, redis]}
      text: "{{rate}} requests per second, and {{ node }} dies."
      number:
        max: ~
        measure:
          steps: [{traffic: {rate: "{{rate}}"}}, {inject: [kill, "{{node}}"]}, {wait: "{{rate - 9}}s"}]
          scale: "{{rate * 0.07}}"
      hints: [{text: "A third of {{rate}}."}]
      explanation: "Not {{rate + 1}}."
  - {id: letters, title: L, text: L, predict: {answer: b, choices: [{key: a, text: A}, {key: b, text: B}, {key: c, text: C}]}}
  - {id: words, title: W, text: W, predict: {answer: redis, choices: [{key: proxy, text: P}, {key: redis, text: R}]}}
`

func TestParametersAreFilledIntoTextsAndSteps(t *testing.T) {
	lab, err := format.Decode("lab.yaml", []byte(personalLab))
	require.NoError(t, err)
	ex, err := lab.Exercises[0].With(map[string]string{"rate": "10", "node": "redis"})
	require.NoError(t, err)
	require.Equal(t, "10 requests per second, and redis dies.", ex.Text)
	require.Equal(t, []format.Hint{{Text: "A third of 10.", Cost: 1}}, ex.Hints)
	why, err := ex.Explanation.Open(ex.ID)
	require.NoError(t, err)
	require.Equal(t, "Not 11.", why)
	n := ex.Predict.Number
	require.Equal(t, "10 [kill redis] 1s 0.7", fmt.Sprint(n.Measure.Steps[0].Traffic.Rate, n.Measure.Steps[1].Inject, n.Measure.Steps[2].Wait, n.Measure.Scale))
	require.Equal(t, 4*time.Second, n.Measure.Window.Std(), "other keys stay")
	require.Nil(t, n.Max)

	untouched, err := format.Decode("lab.yaml", []byte(personalLab))
	require.NoError(t, err)
	common, err := lab.Exercises[0].For("")
	require.NoError(t, err)
	require.Equal(t, untouched.Exercises[0], common)
}

// Stored evidence contains only the seed, so a seed must give the same question in every version.
func TestASeedAlwaysGivesTheSameQuestion(t *testing.T) {
	lab, err := format.Decode("lab.yaml", []byte(personalLab))
	require.NoError(t, err)
	var got []string
	for _, seed := range []string{"1", "2", "3", "4"} {
		number, err := lab.Exercises[0].For(seed)
		require.NoError(t, err)
		choice, err := lab.Exercises[1].For(seed)
		require.NoError(t, err)
		got = append(got, fmt.Sprint(number.Drawn.Parameters, choice.Predict.Choices))
	}
	require.Equal(t, []string{
		"map[node:proxy rate:10] [{a A} {b B} {c C}]",
		"map[node:proxy rate:20] [{a C} {b A} {c B}]",
		"map[node:proxy rate:10] [{a C} {b B} {c A}]",
		"map[node:proxy rate:20] [{a C} {b A} {c B}]",
	}, got)
}

func TestChoicesAreShuffledAndTheRightTextStaysRight(t *testing.T) {
	lab, err := format.Decode("lab.yaml", []byte(personalLab))
	require.NoError(t, err)
	for i, want := range map[int]struct {
		text string
		keys int
	}{1: {"B", 3}, 2: {"R", 1}} {
		keys := map[string]int{}
		for seed := range 300 {
			ex, err := lab.Exercises[i].For(fmt.Sprint(seed))
			require.NoError(t, err)
			right, ok := ex.Predict.Answer.Reveal(ex.ID, ex.Predict.Choices)
			require.True(t, ok)
			require.Equal(t, want.text, right.Text)
			keys[right.Key]++
		}
		require.Len(t, keys, want.keys)
		for _, count := range keys {
			require.InDelta(t, 300/want.keys, count, 30)
		}
	}
}

func TestMistakesInAPersonalQuestionAreNamed(t *testing.T) {
	for _, c := range [][3]string{
		{"{{ node }}", "{{nod}}", "{{nod}}: there is no such parameter; use one of node, rate"},
		{"{{rate - 9}}", "{{node - 9}}", `the value "proxy" is not a number`},
		{"  scale: \"", "  scal: \"", `unknown key "scal"; did you mean "scale"?`},
		{"[10, 20]", "[10]", "at least two values"},
		{"[10, 20]", "[10, 2]", "-7s"},
		{"{rate: [", "{Rate: [", "not a valid name"},
		{`{traffic: {rate`, `{traffic: {workload: shops, rate`, `the lab has no workload "shops"`},
		{`{{rate}}."}]`, `{{rate}}.", cost: 1}]`, "leave out cost"},
		{`{{rate}}."}]`, `{{rate}}."}, {text: more}]`, "there are 2 hints"},
		{"text: L,", "text: L, personal: {parameters: {a: [1, 2]}, text: x, number: {}},", "only a question about a number"},
	} {
		require.Contains(t, personalLab, c[0])
		lab, err := format.Decode("lab.yaml", []byte(strings.Replace(personalLab, c[0], c[1], 1)))
		if err == nil {
			err = lab.CheckPersonal(nil, func(string, format.Number) {})
		}
		require.ErrorContains(t, err, c[2], c[1])
	}
}
