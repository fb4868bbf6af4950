package main

import (
	"encoding/json"
	"fmt"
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

func TestTheSpeedsOfTheReadmeAreRowsOfThePageAndIncludeALoss(t *testing.T) {
	wordsOfRow := map[string]string{
		"start the lab sharded-redis":               "a lab starts in",
		"a request that passes an active fault":     "a request passes a fault in",
		"show the status of sharded-redis, at once": "a lab's status takes",
	}
	readme, found, losses := readDocument(t, "README.md"), 0, 0
	for _, row := range tableRows(t, readDocument(t, "docs/benchmarks.md")) {
		cells := strings.Split(strings.Trim(row, "| "), " | ")
		words, quoted := wordsOfRow[cells[0]]
		if !quoted {
			continue
		}
		found++
		if want := fmt.Sprintf("%s %s (%s)", words, cells[1], cells[2]); !strings.Contains(readme, want) {
			t.Errorf("README.md must say %q, like docs/benchmarks.md", want)
		}
		if better := cells[len(cells)-1]; better != "ddsctl" && better != "even" {
			losses++
		}
	}
	require.Len(t, wordsOfRow, found, "the page lacks a row that the README quotes")
	require.Positive(t, losses, "the README must also quote a row that ddsctl loses")
}

func TestThePageHasThePublishedResults(t *testing.T) {
	var sections []*section
	require.NoError(t, json.Unmarshal([]byte(readDocument(t, "bench/published.json")), &sections))
	require.Equal(t, strings.ReplaceAll(document(sections), "\r\n", "\n"), readDocument(t, "docs/benchmarks.md"),
		"go run ./bench/report /dev/null bench/published.json >docs/benchmarks.md")
}
