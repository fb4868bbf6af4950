package guidetext

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const source = "// swap writes.\r\nfunc swap() {\n\tif same {\n\t\tput(\"$1\")\n\t}\n\n\tretry()\n}\n\n" +
	"def next():\n    pass\n\nend\n```sh\n"

func read(t *testing.T, selection string) (string, error) {
	all := Excerpts("Text.\n\n`a.go`:\n\n```go " + selection + "\nstale\n```\n\n```sh\n$ ls\n```\n")
	require.Len(t, all, 1)
	require.Equal(t, 3, all[0].Line)
	return all[0].Read(func(string) ([]byte, error) { return []byte(source), nil })
}

func TestAnExcerptIsABlockOrARange(t *testing.T) {
	for selection, want := range map[string]string{
		`from="// swap"`: "// swap writes.\nfunc swap() {\n" +
			"  if same {\n    put(\"$1\")\n  }\n\n  retry()\n}\n",
		`from="if same"`:             "if same {\n  put(\"$1\")\n}\n",
		`from="def next"`:            "def next():\n    pass\n",
		`from="if same" to="\"$1\""`: "if same {\n  put(\"$1\")\n",
	} {
		code, err := read(t, selection)
		require.NoError(t, err)
		require.Equal(t, want, code)
	}
}

func TestAnExcerptThatCannotBeQuotedSaysWhy(t *testing.T) {
	for selection, want := range map[string]string{
		`from="swap"`:          "but is in 2",
		`from="gone"`:          "but is in 0",
		`from="end" to="swap"`: "is in no line",
		`from="end" to="sh"`:   "cannot contain",
	} {
		_, err := read(t, selection)
		require.ErrorContains(t, err, want)
	}
}

func TestReadersSeeTheCodeWithoutItsSelection(t *testing.T) {
	filled := FillExcerpts("`a`:\n\n```go from=\"x\"\n```\n", func(Excerpt) string { return "$1\n" })
	require.Equal(t, "`a`:\n\n```go from=\"x\"\n$1\n```\n", filled)
	require.Equal(t, "`a`:\n\n```go\n$1\n```\n", PlainExcerpts(filled))
}
