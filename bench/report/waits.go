package main

import (
	"fmt"
	"slices"
	"strings"
)

// earlier is the subject for an earlier build of ddsctl.
const earlier = "earlier"

// waitsHeading begins the table of waits.
const waitsHeading = "## What a learner waits for"

// wait is a cell in the table of waits, which have no peer and get no verdict.
type wait struct {
	Row    string `json:"row"`
	Column string `json:"column"`
	Text   string `json:"text"`
}

// cell returns the median of a wait. If an earlier build was measured too, it adds the ratio and that build's median.
func (m *measure) cell() string {
	switch {
	case m.invalid != "":
		return notMeasured + m.invalid
	case len(m.values[ours]) == 0:
		return notMeasured + "no lab has it"
	case len(m.values[earlier]) == 0:
		return m.median(ours)
	}
	c, err := m.compare(earlier)
	if err != nil {
		return notMeasured + err.Error()
	}
	return fmt.Sprintf("%s (**%s** of %s)", m.median(ours), digits(c.ratio.median), m.median(earlier))
}

// waitTable returns a section of the page, or "" if there are no waits. Each row must have the same columns.
func waitTable(waits []wait) string {
	if len(waits) == 0 {
		return ""
	}
	var rows, columns []string
	cells := map[string][]string{}
	for _, w := range waits {
		if !slices.Contains(rows, w.Row) {
			rows = append(rows, w.Row)
		}
		if !slices.Contains(columns, w.Column) {
			columns = append(columns, w.Column)
		}
		cells[w.Row] = append(cells[w.Row], w.Text)
	}

	var b strings.Builder
	fmt.Fprintf(&b, "\n%s\n\n| | %s |\n", waitsHeading, strings.Join(columns, " | "))
	fmt.Fprintf(&b, "| --- |%s\n", strings.Repeat(" --- |", len(columns)))
	for _, row := range rows {
		fmt.Fprintf(&b, "| %s | %s |\n", row, strings.Join(cells[row], " | "))
	}
	return b.String()
}
