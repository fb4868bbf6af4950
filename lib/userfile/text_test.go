package userfile_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

func encoded(t *testing.T, e encoding.Encoding, text string) []byte {
	t.Helper()
	file, err := e.NewEncoder().Bytes([]byte(text))
	require.NoError(t, err)
	return file
}

func TestUnicodeIsReadWhole(t *testing.T) {
	texts := []string{
		"", "a", "name\r\nJürgen 😀\rlast",
		strings.Repeat("Ada\n", 2000) + "Zoë",
		strings.Repeat("山田", 5000) + strings.Repeat("a", 100), // longer in UTF-8 than in UTF-16
	}
	for name, e := range map[string]encoding.Encoding{
		"UTF-8":             unicode.UTF8,
		"UTF-8 with a mark": unicode.UTF8BOM,
		"UTF-16LE":          unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		"UTF-16BE":          unicode.UTF16(unicode.BigEndian, unicode.UseBOM),
	} {
		for _, want := range texts {
			got, err := userfile.DecodeText(encoded(t, e, want))
			require.NoError(t, err, name)
			require.Equal(t, want, got, name)
		}
	}

	got, err := userfile.DecodeText([]byte("a\ufffd"))
	require.NoError(t, err)
	require.Equal(t, "a\ufffd", got, "the replacement character is valid UTF-8")
}

func TestOtherEncodingsAreRefusedWithTheCauseAndThePlace(t *testing.T) {
	const codePage, zeros, broken = "is not UTF-8, but", "without a byte order mark", "is not valid UTF-16"
	little := unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	big := unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)

	for name, test := range map[string]struct {
		file         []byte
		cause        string
		line, column int
	}{
		"Windows-1252":        {encoded(t, charmap.Windows1252, "Name\r\nJürgen"), codePage, 2, 2},
		"Mac Roman":           {encoded(t, charmap.Macintosh, "Name\rAda\rZoë"), codePage, 3, 3},
		"Shift JIS":           {encoded(t, japanese.ShiftJIS, "Name\n山田"), codePage, 2, 1},
		"late in the file":    {[]byte(strings.Repeat("Ada\n", 2000) + "ü\xeb"), codePage, 2001, 2},
		"after a UTF-8 mark":  {[]byte("\ufeffZo\xeb\n"), codePage, 1, 3},
		"UTF-16LE, no mark":   {encoded(t, little, "Name\nAda"), zeros, 1, 2},
		"UTF-16BE, no mark":   {encoded(t, big, "Name\nZoë"), zeros, 1, 1},
		"UTF-32":              {encoded(t, utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "Ada"), zeros, 1, 1},
		"half a surrogate":    {[]byte("\xff\xfea\x00\x00\xd8b\x00"), broken, 1, 2},
		"UTF-16 that was cut": {[]byte("\xff\xfea\x00b"), broken, 1, 2},
	} {
		text, err := userfile.DecodeText(test.file)
		var refused *userfile.EncodingError
		require.ErrorAs(t, err, &refused, name)
		require.Empty(t, text, name)
		require.Contains(t, refused.Cause, test.cause, name)
		require.Equal(t, []int{test.line, test.column}, []int{refused.Line, refused.Column}, name)

		_, err = userfile.DecodeCSV(test.file)
		require.Equal(t, "save it as CSV UTF-8", hint.Of(err), name)
	}
}

func TestACSVFileKeepsItsLineNumbersWithAnyLineEnding(t *testing.T) {
	text, err := userfile.DecodeCSV([]byte("\ufeffsep=;\r\na;b\r1;2\n"))
	require.NoError(t, err)
	require.Equal(t, "\na;b\n1;2\n", text)
}

func TestLinesAreCheckedAsTheyAreDecoded(t *testing.T) {
	// In UTF-16, the letters of the third line have the bytes of CR and LF.
	const text = "name\r\n\n\u4e0a \u0a0d \u0d0a\r\r\na\tb\rlast\r"
	for _, e := range []encoding.Encoding{unicode.UTF8BOM, unicode.UTF16(unicode.BigEndian, unicode.UseBOM)} {
		start, err := userfile.CheckCSVLines(encoded(t, e, text))
		require.NoError(t, err)
		require.Equal(t, userfile.WithLineFeeds(text), string(start))
	}

	longest := strings.Repeat("a", int(userfile.RowSize.Max())-1) + "\n"
	_, err := userfile.CheckCSVLines([]byte(longest))
	require.NoError(t, err)
	_, err = userfile.CheckCSVLines([]byte("a" + longest))
	require.ErrorContains(t, err, "longer than 1 MiB")
}
