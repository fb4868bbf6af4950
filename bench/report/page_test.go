package main

import (
	"cmp"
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

// figure returns the number at the end of a cell, with a time in seconds.
func figure(t *testing.T, cell string) float64 {
	found := regexp.MustCompile(`([0-9][0-9.,]*) ?([^ 0-9]*)$`).FindStringSubmatch(cell)
	require.NotNil(t, found, cell)
	value, err := strconv.ParseFloat(strings.ReplaceAll(found[1], ",", ""), 64)
	require.NoError(t, err)

	return value * cmp.Or(map[string]float64{"ms": 1e-3, "µs": 1e-6}[found[2]], 1)
}

func TestEachPublishedRatioMatchesItsFigures(t *testing.T) {
	for _, row := range tableRows(t, readDocument(t, "docs/benchmarks.md")) {
		if strings.Contains(row, notMeasured) {
			continue
		}
		cells := strings.Split(row, " | ")
		const rounding = 0.015 // of three numbers with three digits
		require.InEpsilon(t, figure(t, cells[1])/figure(t, cells[2]), figure(t, cells[3]), rounding, row)
	}
}

// cellsOfRow returns the cells of a row of the published page: its name, ddsctl's figure, the peer's, and so on.
func cellsOfRow(t *testing.T, name string) []string {
	for _, row := range tableRows(t, readDocument(t, "docs/benchmarks.md")) {
		if cells := strings.Split(strings.Trim(row, "| "), " | "); cells[0] == name {
			return cells
		}
	}
	require.FailNow(t, "the page lacks a row that the README quotes", name)
	return nil
}

func TestTheReadmeQuotesOneRowOfThePageAndNamesALoss(t *testing.T) {
	readme := readDocument(t, "README.md")

	start := cellsOfRow(t, "start the lab sharded-redis")
	require.Contains(t, readme, fmt.Sprintf("a lab starts in %s (%s)", start[1], start[2]))

	delay := cellsOfRow(t, "inject a link delay")
	require.Contains(t, readme, delay[len(delay)-1]+" injects a delay much sooner")
}

func TestThePageHasThePublishedResults(t *testing.T) {
	var sections []*section
	require.NoError(t, json.Unmarshal([]byte(readDocument(t, "bench/published.json")), &sections))
	require.Equal(t, strings.ReplaceAll(document(sections), "\r\n", "\n"), readDocument(t, "docs/benchmarks.md"),
		"go run ./bench/report /dev/null bench/published.json >docs/benchmarks.md")
}
