package wordwrap_test

import (
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

func TestLinesBreakAtSpacesAndNeverAtHyphens(t *testing.T) {
	for text, want := range map[string][]string{
		"":                           {""},
		"run it with --dry-run":      {"run it", "with", "--dry-run"},
		"use --dry-run":              {"use", "--dry-run"},
		"fits right in":              {"fits right", "in"},
		"a  b\n\n  c":                {"a  b", "", "  c"},
		"a 0123456789012 b":          {"a", "0123456789", "012 b"},
		"日本語の長い文章":                   {"日本語の長", "い文章"},
		"\x1b[1mfits\x1b[m right in": {"\x1b[1mfits\x1b[m right", "in"},
	} {
		require.Equal(t, want, wordwrap.Text(text, 10), text)
	}
	require.Equal(t, []string{"no limit"}, wordwrap.Text("no limit", 0))
	require.Equal(t, []string{"日", "本"}, wordwrap.Text("日本", 1))
}

func TestAParagraphHasSingleSpaces(t *testing.T) {
	require.Equal(t, []string{"a b c", "d"}, wordwrap.Paragraph(" a  b\n\tc d\n", 5))
}

func TestAWholeWordSticksOut(t *testing.T) {
	require.Equal(t, []string{"a", "sidecar", "b c", "adapter"}, wordwrap.WholeWords("a sidecar b c adapter", 4))
}

func TestAContinuedLineOfAListingKeepsItsIndentation(t *testing.T) {
	require.Equal(t, []string{"  a: one", "  two three", "b"},
		wordwrap.Indented([]string{"  a: one two three", "b"}, 11))
}

func TestEveryLineFitsAndNoLetterIsLost(t *testing.T) {
	letters := func(lines ...string) string { return strings.Join(strings.Fields(strings.Join(lines, "")), "") }
	property.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching(`[ab 日é-]{0,80}`).Draw(t, "text")
		width := rapid.IntRange(10, 30).Draw(t, "width")

		for _, lines := range [][]string{wordwrap.Text(text, width), wordwrap.Indented([]string{text}, width)} {
			require.Equal(t, letters(text), letters(lines...))
			for _, line := range lines {
				require.LessOrEqual(t, ansi.StringWidth(line), width)
			}
		}
	})
}
