package userfile_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

func TestLineEndsFindsTheLinesOfTheDecodedText(t *testing.T) {
	// In UTF-16, the letters of the third line have the bytes of CR and LF.
	lines := []string{"name\r\n", "\n", "\u4e0a \u0a0d \u0d0a\r", "\r\n", "a\tb\n", "last"}
	for name, e := range map[string]encoding.Encoding{
		"UTF-8":                unicode.UTF8,
		"UTF-16LE":             unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		"UTF-16BE":             unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
		"UTF-16LE without BOM": unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM),
		"UTF-16BE without BOM": unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM),
	} {
		var file []byte
		var want []int
		for i := range lines {
			var err error
			file, err = e.NewEncoder().Bytes([]byte(strings.Join(lines[:i+1], "")))
			require.NoError(t, err)
			want = append(want, len(file))
		}
		require.Equal(t, want, slices.Collect(userfile.LineEnds(file)), name)
		text, _, err := userfile.DecodeText(file)
		require.NoError(t, err)
		require.Equal(t, "name\n\n\u4e0a \u0a0d \u0d0a\n\na\tb\nlast", text, name)
	}
}
