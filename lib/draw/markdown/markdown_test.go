package markdown_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/lib/property"
)

func plain(lines []markdown.Line) string {
	return markdown.Canvas(lines).Encode(&cell.Palette{Plain: true})
}

func TestGuidesAndReadmesAreSet(t *testing.T) {
	const source = `# A *good* title

A paragraph
of two lines, \*escaped\* &amp; with ` + "`code that is long`" + ` in it.

## Do

- one
  goes on
- two
  1. inner

> said

` + "```sh\n- no item\n\tcode, and a line that is longer than all others\n```" + `

| name | meaning |
| --- | --- |
| a | the first of the letters that there are |
| bc | **two** |

<!-- nobody sees this -->

[the page](http://x.example/) ends here.
`
	require.Equal(t, `A good title

A paragraph of two lines, *escaped* &
with code that is long in it.

▸ Do

• one goes on
• two
  1. inner

│ said

  - no item
    code, and a line that is longer than all others

name  meaning
────  ────────────────────────────────
a     the first of the letters that
      there are
bc    two

the page http://x.example/ ends here.`, plain(markdown.Set(source, 38)))
}

func TestWordsKeepTheirStyleWhereTheyAreBroken(t *testing.T) {
	canvas := markdown.Canvas(markdown.Set("some **bold words** and `code`", 10))
	require.Equal(t, "some bold\nwords and\ncode", canvas.Encode(&cell.Palette{Plain: true}))
	require.Equal(t, cell.Bold, canvas.At(0, 1).Style.Attr, "words")
	require.Zero(t, canvas.At(6, 1).Style, "and")
	require.Equal(t, cell.Info, canvas.At(0, 2).Style.FG, "code")
}

func TestWhatOthersWriteDoesNotReachTheTerminal(t *testing.T) {
	text := plain(markdown.Set("a \x1b[31mred\x1b[0m &#27;[2J word\n\n    \x1b]0;title\x07code\n\n<b>\x1b[1m</b>\n", 80))
	require.NotContains(t, text, "\x1b")
	require.NotContains(t, text, "\x07")
	require.Contains(t, text, "red")
	require.Contains(t, text, "code")
}

func TestAnyTextIsSetAtAnyWidth(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		pieces := rapid.SliceOf(rapid.SampledFrom([]string{"# ", "- ", "1. ", "> ", "| a | b |\n|---|---|\n", "| c |\n", "`", "```\n", "*", "**", "[x](y)", "<b>", "\n", "\n\n", "    ", "word ",
			"a-very-long-word-that-fits-nowhere ", "ü ", "漢字 ", "\\", "&amp;", "\t", "  \n"})).Draw(t, "pieces")
		width := rapid.IntRange(-1, 120).Draw(t, "width")
		for _, l := range markdown.Set(strings.Join(pieces, ""), width) {
			for _, s := range l {
				if s.Text != cell.Sanitize(s.Text) {
					t.Fatalf("%q can control a terminal", s.Text)
				}
			}
		}
	})
}

func TestADiffIsColouredByItsSigns(t *testing.T) {
	var styles []cell.Style
	for _, line := range markdown.Set("```diff\n  - item\n-old\n+new\n```", 40) {
		styles = append(styles, line[0].Style)
	}
	require.Equal(t, []cell.Style{{}, cell.In(cell.Bad), cell.In(cell.Good)}, styles)
}
