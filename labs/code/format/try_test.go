package format_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestMistakesInTheTryListAreNamed(t *testing.T) {
	for entry, want := range map[string]string{
		"{label: a}":                                      "needs one of run, variant",
		"{label: a, run: b, variant: on}":                 "only one of run, variant",
		"{label: a, variant: other}":                      `no variant "other"`,
		"{variant: fast}":                                 "add a label",
		"{label: a, variant: fast, undo: b}":              "only be used with run",
		"{run: b, compare: {figure: a, value: failuers}}": "did you mean failures",
		"{run: b, label: a label that is far too long}":   "22",
	} {
		text := "version: 1\ntitle: a\nvariants: {fast: {compose: fast.yaml}}\ntry: [" + entry + "]\n"
		_, err := format.Decode("lab.yaml", []byte(text))
		require.ErrorContains(t, err, want, entry)
	}
}
