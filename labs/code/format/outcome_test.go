package format_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestAnOutcomeIsChecked(t *testing.T) {
	const valid = `name: a, value: "stat:x", bad_if: "> 0", bad: b`
	with := func(keys string) string { return `{name: a, bad: b, bad_if: "> 0", ` + keys + `}` }
	for figures, problem := range map[string]string{
		"{" + valid + "}":                                           "",
		"{" + valid + "}, {" + valid + "}":                          `two figures are called "a"`,
		"{" + valid + ", window: 2m}":                               "must be from 1s to 1m",
		"{" + valid + `, good: "{count} ok"}`:                       "{count} stands for nothing",
		"{" + valid + `, good: "{value} {is|are} fine for {time}"}`: "",

		with(`value: "increase(stat:x{node=a})"`):          "",
		with(`value: "max(stat:x)"`):                       "no function max",
		with(`value: faliures`):                            "did you mean failures?",
		with(`value: "increase(stat:x)", total: "stat:y"`): "in both value and total",
		with(`value: failures, total: answered, unit: s`):  "leave out its unit",

		`{name: a, value: p50, bad: b, bad_if: ">= 250ms"}`: "",
		`{name: a, value: p50, bad: b, bad_if: "250ms"}`:    "is not a comparison",
		`{name: a, value: p50, bad: b, bad_if: "> NaN"}`:    "is not a comparison",
		`{name: a, value: p50, bad: b}`:                     "bad_if",
	} {
		_, err := format.Decode("lab.yaml", []byte("{version: 1, title: t, outcome: {figures: ["+figures+"]}}"))
		if problem == "" {
			require.NoError(t, err, figures)
		} else {
			assert.ErrorContains(t, err, problem, figures)
		}
	}
}
