package acceptance

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// sampleBlock matches a command in a document, together with its output.
var sampleBlock = regexp.MustCompile("(?s)```console\n\\$ ([^\n]+)\n(.*?)```")

// omitted stands for the lines before or after an excerpt.
const omitted = "..."

// measuredPart matches what differs between two runs of a command: numbers with their units, the width of columns,
// and which of the contenders a, b and c has won a race.
var measuredPart = regexp.MustCompile(`\d[\d.,]* ?([µnm]?s\b)?|\s+|\b[abc]\b`)

// sampledPart returns the part of a command's output that corresponds to the sample in a document. It starts at the
// line with the wording of the sample's first one. If the sample ends with "...", it has the sample's length.
func sampledPart(sample, output string) (string, error) {
	lines := strings.Split(strings.TrimRight(output, "\n"), "\n")
	shown := strings.Split(strings.TrimRight(strings.TrimPrefix(sample, omitted+"\n"), "\n"), "\n")
	first := slices.IndexFunc(lines, func(line string) bool {
		return sample == "" || measuredPart.ReplaceAllString(line, "") == measuredPart.ReplaceAllString(shown[0], "")
	})
	if first < 0 {
		return "", fmt.Errorf("the document shows %q, but the command printed:\n%s", shown[0], output)
	}
	lines = lines[first:]
	if last := len(shown) - 1; shown[last] == omitted && last < len(lines) {
		lines = append(lines[:last], omitted)
	}
	if first > 0 {
		lines = slices.Insert(lines, 0, omitted)
	}
	return strings.Join(lines, "\n") + "\n", nil
}

// withSample returns a document whose sample for a command line is taken from its output. If the document shows the
// line several times, as before and after a fix, the number of earlier runs selects the sample.
func withSample(document, line string, earlierRuns int, output string) (string, error) {
	blocks := slices.DeleteFunc(sampleBlock.FindAllStringSubmatchIndex(document, -1), func(at []int) bool {
		return document[at[2]:at[3]] != line
	})
	if len(blocks) == 0 {
		return document, nil
	}
	at := blocks[min(earlierRuns, len(blocks)-1)]
	start, end := at[4], at[5]
	sample, err := sampledPart(document[start:end], output)
	return document[:start] + sample + document[end:], err
}

func TestEachRunOfARepeatedCommandHasItsOwnSample(t *testing.T) {
	page := func(first, second string) string {
		return "```console\n$ try\n" + first + "```\n\nFix it.\n\n```console\n$ try\n" + second + "```\n"
	}
	text, err := withSample(page("fails in 1 s\n", "holds in 2 s\n"), "try", 0, "fails in 3 s\n")
	require.NoError(t, err)
	text, err = withSample(text, "try", 1, "holds in 4 s\n")
	require.NoError(t, err)
	require.Equal(t, page("fails in 3 s\n", "holds in 4 s\n"), text)
	_, err = withSample(text, "try", 1, "fails in 5 s\n")
	require.ErrorContains(t, err, `the document shows "holds in 4 s"`)
}

func TestASampleFollowsTheOutputOfItsCommand(t *testing.T) {
	const output = "starting\np50   980 µs\np99   2 ms\ndone\n"
	for sample, want := range map[string]string{
		"":                                 output,
		"...\np50 1.5 ms\n":                "...\np50   980 µs\np99   2 ms\ndone\n",
		"...\np50 1.5 ms\np99 3 ms\n...\n": "...\np50   980 µs\np99   2 ms\n...\n",
	} {
		got, err := sampledPart(sample, output)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	_, err := sampledPart("median 1 ms\n", output)
	require.ErrorContains(t, err, `the document shows "median 1 ms"`)
}
