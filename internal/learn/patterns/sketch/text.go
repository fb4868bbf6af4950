package sketch

import (
	"fmt"
	"math"
	"strings"
	"unicode/utf8"
)

// The length of a full bar in a terminal, and that of a line of text.
const (
	barColumns  = 30
	textColumns = 70
)

// connectorColumns is the width of the arrows between two columns.
const connectorColumns = 5

// Text returns the diagram and the bars for a terminal. ✗ marks a failing part, and brackets mark the pattern.
func (c Comparison) Text() string {
	var lines []string
	for _, p := range c.panels() {
		lines = append(lines, p.heading)
		lines = append(lines, p.diagram.lines()...)
		lines = append(lines, "")
	}
	if !c.HasBars() {
		return strings.TrimSpace(strings.Join(lines, "\n"))
	}

	lines = append(lines, wrap(c.Condition, textColumns)...)
	lines = append(lines, c.Gain.lines("Gain")...)
	lines = append(lines, c.Price.lines("Price")...)
	return strings.Join(lines, "\n")
}

func (s System) lines() []string {
	rows := 2 // the note of a single part is below its name
	for _, column := range s {
		rows = max(rows, len(column))
	}

	var lines []string
	for row := range rows {
		var line strings.Builder
		line.WriteString("  ")
		for i, column := range s {
			if i > 0 {
				line.WriteString(connector(s[i-1], column, row))
			}
			line.WriteString(columnRow(column, row))
		}

		if trimmed := strings.TrimRight(line.String(), " "); trimmed != "" {
			lines = append(lines, trimmed)
		}
	}
	return append(lines, s.machineLines()...)
}

// machineLines returns a brace below the parts that run on one machine, if there are any.
func (s System) machineLines() []string {
	from, to := s.machine()
	if from == to {
		return nil
	}

	start := func(column int) int {
		at := 2 + column*connectorColumns
		for _, before := range s[:column] {
			at += utf8.RuneCountInString(columnRow(before, 0))
		}
		return at
	}
	label := "└ " + machineLabel + " "
	rest := start(to) - connectorColumns - start(from) - utf8.RuneCountInString(label) - 1
	return []string{strings.Repeat(" ", start(from)) + label + strings.Repeat("─", max(rest, 0)) + "┘"}
}

// columnRow returns one row of a column, padded to the column's width.
func columnRow(column []Part, row int) string {
	var texts []string
	for _, p := range column {
		texts = append(texts, p.markedName()+p.noteInParentheses())
	}
	if len(column) == 1 {
		texts = []string{column[0].markedName(), column[0].Note}
	}

	own, columns := "", 0
	for i, text := range texts {
		columns = max(columns, utf8.RuneCountInString(text))
		if i == row {
			own = text
		}
	}
	return fmt.Sprintf("%-*s", columns, own)
}

func (p Part) markedName() string {
	name := p.Name
	if p.HasPattern {
		name = "[" + name + "]"
	}
	if p.Failing {
		name = "✗ " + name
	}
	return name
}

// connector returns one row of the arrows between two columns. The line of an idle part is dashed, and has no head.
func connector(from, to []Part, row int) string {
	last := max(len(from), len(to)) - 1
	if row > last {
		return strings.Repeat(" ", connectorColumns)
	}

	tail, head := " ", " "
	switch {
	case row < len(from) && from[row].Idle:
		tail = "╌"
	case row < len(from):
		tail = "─"
	}
	switch {
	case row < len(to) && to[row].Idle:
		head = "╌"
	case row < len(to):
		head = "▶"
	}

	if last == 0 {
		if from[0].Idle || to[0].Idle {
			return " ╌╌╌ "
		}
		return " ──▶ "
	}
	return " " + tail + junction(row, last, len(to) > 1) + head + " "
}

func junction(row, last int, fansOut bool) string {
	switch {
	case row == 0:
		return "┬"
	case fansOut && row == last:
		return "└"
	case fansOut:
		return "├"
	case row == last:
		return "┘"
	}
	return "┤"
}

func (m Measure) lines(name string) []string {
	heading := fmt.Sprintf("%s (%s)", name, m.direction())
	if m.Unmeasured != "" {
		return []string{heading, "  " + strings.Join(wrap(m.Unmeasured, textColumns), "\n  ")}
	}

	lines := []string{heading + ": " + m.Title}
	for _, b := range m.bars() {
		filled := strings.Repeat("▇", int(math.Ceil(b.length*barColumns))) // only zero is empty
		lines = append(lines, fmt.Sprintf("  %-7s %s", b.label, strings.TrimSpace(filled+" "+b.text)))
	}
	return lines
}
