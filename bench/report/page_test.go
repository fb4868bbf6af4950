package main

import (
	"encoding/json"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func readDocument(t *testing.T, name string) string {
	text, err := os.ReadFile("../../" + name)
	require.NoError(t, err)
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// tableRows returns the rows of the tables in a text, without their headers.
func tableRows(t *testing.T, text string) []string {
	rows := regexp.MustCompile(`(?m)^\| [^|-].*$`).FindAllString(text, -1)
	require.NotEmpty(t, rows)
	return rows
}

func TestThePublishedPageIsShortAndEveryRowHasEnoughRounds(t *testing.T) {
	text := readDocument(t, "docs/benchmarks.md")
	require.LessOrEqual(t, len(strings.Fields(text)), 1500)
	for _, row := range tableRows(t, text) {
		if strings.Contains(row, notMeasured) {
			continue
		}
		cells := strings.Split(row, " | ")
		rounds, err := strconv.Atoi(cells[len(cells)-2])
		require.NoError(t, err, row)
		require.GreaterOrEqual(t, rounds, minRounds, row)
	}
}

func TestTheFiguresOfTheReadmeAreRowsOfThePage(t *testing.T) {
	_, figures, _ := strings.Cut(readDocument(t, "README.md"), "\n## Figures\n")
	figures, _, _ = strings.Cut(figures, "\n## ")
	published := readDocument(t, "docs/benchmarks.md")
	for _, row := range tableRows(t, figures) {
		if !strings.Contains(published, "\n"+row) {
			t.Errorf("no row of docs/benchmarks.md starts with this row of README.md; copy its first three cells:\n%s", row)
		}
	}
}

func TestThePageHasThePublishedResults(t *testing.T) {
	var sections []*section
	require.NoError(t, json.Unmarshal([]byte(readDocument(t, "bench/published.json")), &sections))
	require.Equal(t, strings.ReplaceAll(document(sections), "\r\n", "\n"), readDocument(t, "docs/benchmarks.md"),
		"go run ./bench/report /dev/null bench/published.json >docs/benchmarks.md")
}
