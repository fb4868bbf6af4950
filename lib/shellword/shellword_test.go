package shellword_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/shellword"
)

func TestQuotesAndBackslashesWorkAsInAShell(t *testing.T) {
	for line, want := range map[string][]string{
		" ":                          nil,
		"delay  web->db\n\t--for 5s": {"delay", "web->db", "--for", "5s"},
		`--body='{"why": "full"}'`:   {`--body={"why": "full"}`},
		`"say \"hi\"" a\ b ''`:       {`say "hi"`, "a b", ""},
		`'^\d+' "^\d+" $HOME`:        {`^\d+`, `^\d+`, "$HOME"},
	} {
		words, err := shellword.Split(line)
		require.NoError(t, err)
		require.Equal(t, want, words, line)
	}

	_, err := shellword.Split("--operation 'POST /charge")
	require.EqualError(t, err, "missing closing quote '")
}
