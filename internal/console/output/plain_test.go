package output

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNothingThatATerminalObeysIsLeft(t *testing.T) {
	for text, want := range map[string]string{
		"plain":                          "plain",
		"über\tuns\n":                    "über\tuns\n",
		"a\x1b[2Jb":                      "ab",         // clears the screen
		"a\x1b]0;title\x07b":             "ab",         // sets the window title
		"a\x1b]52;c;cm0gLXJmIH4=\x1b\\b": "ab",         // writes to the clipboard
		"rm -rf /\rls":                   "rm -rf /ls", // overwrites the line
		"a\bb\x00c\x7fd":                 "abcd",
		"a\u202erid\u202c":               "arid", // reverses the text
		"\x1b[31mred\x1b[0m":             "red",
		"unfinished \x1b[3":              "unfinished ",
	} {
		require.Equal(t, want, Plain(text), "%q", text)
	}
	require.NotContains(t, Plain("a\u009b2Jb"), "\u009b")
}

func TestColoursOfOurOwnStay(t *testing.T) {
	require.Equal(t, "\x1b[31mred\x1b[0m and bold", Tame("\x1b[31mred\x1b[0m\x1b[2J and\x07 bold"))
	// Removing a sequence must not turn the text around it into a new one.
	require.NotContains(t, Tame("\x1b\x1b[0m[2J"), "\x1b[2J")
}

func TestATableShowsNoSequencesOfOthers(t *testing.T) {
	var out bytes.Buffer
	require.NoError(t, Print(&out, Table, nil, Rows{Header: []string{"TITLE"}, Cells: [][]string{{"a\x1b[2J\x1b]0;x\x07b"}}}))
	require.Equal(t, "TITLE\nab\n", out.String())
}
