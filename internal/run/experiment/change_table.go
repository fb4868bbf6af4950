package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// changeRow has the name of a figure, its values on both sides, and how they compare.
type changeRow [4]string

// rows returns the headings, and a row for each figure under the fault and without it.
func (c *changeReport) rows() []changeRow {
	rows := []changeRow{{fmt.Sprintf("median of %d rounds", c.Rounds), c.control, workingTree, ""}}
	for _, f := range c.Figures {
		row := changeRow{f.Name, f.Before.String(), f.After.String(), f.Outcome}
		if f.Agree > 0 && f.Outcome != rounds.Unclear {
			row[3] = fmt.Sprintf("%s in %d of %d", f.Outcome, f.Agree, c.Rounds)
		}
		if f.Key == rounds.Failed {
			rows = append(rows, changeRow{"requests", fmt.Sprint(c.requests[0]), fmt.Sprint(c.requests[1])})
		}
		rows = append(rows, row)
	}

	rows = append(rows, changeRow{"without the fault:"})
	for _, f := range c.Figures {
		if f.Before.Healthy != nil && f.After.Healthy != nil {
			rows = append(rows, changeRow{f.Name, f.Before.Healthy.Text, f.After.Healthy.Text})
		}
	}
	return rows
}

// table returns the rows as text. A comparison that does not fit behind its row gets a line of its own.
func (c *changeReport) table(width int) string {
	const gap = 2
	rows := c.rows()

	var widths [3]int
	for r, row := range rows {
		for i := range widths {
			rows[r][i] = strings.Join(strings.Fields(output.Plain(row[i])), " ")
			widths[i] = max(widths[i], cell.Width(rows[r][i])+gap)
		}
	}

	var lines []string
	for _, row := range rows {
		var line strings.Builder
		for i, w := range widths {
			line.WriteString(row[i] + strings.Repeat(" ", w-cell.Width(row[i])))
		}

		figures := strings.TrimRight(line.String(), " ")
		start := min(cell.Width(line.String()), width-cell.Width(row[3]))
		switch room := start - cell.Width(figures); {
		case row[3] == "":
			lines = append(lines, figures)
		case room >= gap:
			lines = append(lines, figures+strings.Repeat(" ", room)+row[3])
		default:
			lines = append(lines, figures, strings.Repeat(" ", max(start, 0))+row[3])
		}
	}
	return strings.Join(lines, "\n")
}

// provenance names the two commits, and leads to the command.
func (c *changeReport) provenance() string {
	return fmt.Sprintf("This compares %s with the %s at %s:", c.control, workingTree, c.tree)
}

// tellNotes prints what stands below the verdict. paragraph wraps a text.
func (c *changeReport) tellNotes(con *console.Console, paragraph func(first, indent, text string)) {
	con.Tell("")
	for _, line := range c.coverage() {
		paragraph("", "  ", line)
	}

	for _, n := range c.Notes {
		paragraph("\n", "", n.Text)
		for _, line := range n.Example {
			con.Tell("    %s", output.Plain(line))
		}
	}

	paragraph("\n", "", c.provenance())
	con.Tell("%s", output.Plain(c.Command))
}

// plain returns the table with its notes as plain text. c can be nil.
func (c *changeReport) plain() string {
	const width = 120
	if c == nil {
		return ""
	}

	lines := c.coverage()
	if c.Rounds > 0 {
		lines = slices.Insert(lines, 0, c.table(width))
	}
	for _, n := range c.Notes {
		lines = append(append(lines, n.Text), n.Example...)
	}
	return output.Plain(strings.Join(append(lines, c.provenance(), c.Command), "\n"))
}
