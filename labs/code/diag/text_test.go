package diag_test

import (
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
)

func TestTextOfEveryEditorIsRead(t *testing.T) {
	for name, data := range map[string]string{
		"plain": "a: ü\n", "UTF-8 with a mark": "\ufeffa: ü\n",
		"UTF-16, little endian": "\xff\xfea\x00:\x00 \x00\xfc\x00\n\x00", "UTF-16, big endian": "\xfe\xff\x00a\x00:\x00 \x00\xfc\x00\n",
	} {
		text, err := diag.Text("x", []byte(data))
		require.NoError(t, err, name)
		require.Equal(t, "a: ü\n", string(text), name)
	}
	_, err := diag.Text("lab.yaml", []byte("a: 1\nü: K\xe4se\n"))
	var problems diag.Problems
	require.ErrorAs(t, err, &problems)
	require.Equal(t, "lab.yaml:2:5", problems[0].Place())
	require.Contains(t, problems[0].Text, "UTF-8")

	_, err = diag.Text("lab.yaml", []byte("a\x00:\x00 \x001\x00"))
	require.ErrorContains(t, err, "UTF-16 without a byte order mark: save the file with the encoding UTF-8")
}

func FuzzText(f *testing.F) {
	f.Add([]byte("\xff\xfea"))
	f.Add([]byte("a\xe4"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if text, err := diag.Text("x", data); err == nil && !utf8.Valid(text) {
			t.Fatalf("%q became %q", data, text)
		}
	})
}
