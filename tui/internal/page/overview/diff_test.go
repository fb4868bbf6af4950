package overview

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
)

func TestALongDiffShowsItsLargestChange(t *testing.T) {
	diff := []trylist.Line{{Text: "timeout 10s"}, {Text: "timeout 1s", Added: true},
		{Text: "server a"}, {Text: "server a on-error mark-down", Added: true}}
	require.Equal(t, diff[2:], mainLines(diff, 2))
	require.Equal(t, diff, mainLines(diff, 4))
}

func TestALongLineShowsWhereItChanged(t *testing.T) {
	const same = "server payments payments:8080 check inter 1s rise 2 "
	diff := []trylist.Line{{Text: same + "fall 3"}, {Text: same + "fall 10", Added: true}}
	require.Equal(t, "… rise 2 fall 3", fromChange(diff[0], diff, 17))
	require.Equal(t, "… rise 2 fall 10", fromChange(diff[1], diff, 17))
}

// At 80x24, the panel has this much room for a diff.
const smallWidth, smallHeight = 76, 3

// smallPanel returns the words that a small panel shows of a diff.
func smallPanel(t *testing.T, diff []trylist.Line) (words []string) {
	rows, _ := diffRows(diff, smallWidth, smallHeight)
	require.LessOrEqual(t, len(rows), smallHeight, diff)
	for _, row := range rows {
		require.LessOrEqual(t, row.Width(), smallWidth)
		words = append(words, strings.Fields(row[1].Text)...)
	}
	return words
}

func TestAChangeInTheMiddleOfALongLineIsShownInBothVersions(t *testing.T) {
	same := strings.Repeat(" --same value", 20)
	diff := []trylist.Line{{Where: "web", Text: "run" + same + " --limit 1" + same},
		{Where: "web", Text: "run" + same + " --limit 10" + same, Added: true}}
	require.Subset(t, smallPanel(t, diff), []string{"--limit", "1", "10"})
}

func TestThePanelShowsEveryNewWordOfTheMainLineOfEachVariant(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, e := range catalogue {
		lab, err := labs.Open(t.Context(), e.Slug, labs.Options{Inspect: true})
		require.NoError(t, err)
		for name, variant := range lab.Format.Variants {
			for file, replacement := range variant.Files {
				before, after := settingsOf(t, lab, file), settingsOf(t, lab, replacement)
				diff := slices.Concat(onlyIn(before, after, file, false), onlyIn(after, before, file, true))
				if len(diff) == 0 {
					continue
				}

				oldWords, shown := strings.Fields(strings.Join(before, " ")), smallPanel(t, diff)
				for word := range strings.FieldsSeq(mainLines(diff, 1)[0].Text) {
					if !slices.Contains(oldWords, word) {
						require.Contains(t, strings.Join(shown, ""), word, "%s %s", e.Slug, name)
					}
				}
			}
		}
	}
}

// settingsOf returns the lines of a file that are neither empty nor comments.
func settingsOf(t *testing.T, lab *labs.Lab, file string) (lines []string) {
	text, err := lab.File(file)
	require.NoError(t, err)
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && !strings.HasPrefix(words[0], "#") {
			lines = append(lines, strings.Join(words, " "))
		}
	}
	return lines
}

func onlyIn(these, others []string, file string, added bool) (lines []trylist.Line) {
	for _, text := range these {
		if !slices.Contains(others, text) {
			lines = append(lines, trylist.Line{Where: file, Added: added, Text: text})
		}
	}
	return lines
}
