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

// measuredPart matches what differs between two runs of a command: numbers with their units, and the width of columns.
var measuredPart = regexp.MustCompile(`\d[\d.,]* ?([µnm]?s\b)?|\s+`)

// excerpt returns the part of a command's output that corresponds to the sample in a document. It starts at the line
// with the wording of the sample's first one. If the sample ends with "...", it has the sample's length.
func excerpt(sample, output string) (string, error) {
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

func TestASampleFollowsTheOutputOfItsCommand(t *testing.T) {
	const output = "starting\np50   980 µs\np99   2 ms\ndone\n"
	for sample, want := range map[string]string{
		"":                                 output,
		"...\np50 1.5 ms\n":                "...\np50   980 µs\np99   2 ms\ndone\n",
		"...\np50 1.5 ms\np99 3 ms\n...\n": "...\np50   980 µs\np99   2 ms\n...\n",
	} {
		got, err := excerpt(sample, output)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	_, err := excerpt("median 1 ms\n", output)
	require.ErrorContains(t, err, `the document shows "median 1 ms"`)
}
