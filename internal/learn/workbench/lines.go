package workbench

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

const keptColumn = 400

// CleanLine returns a line that is short, and safe to show in a terminal.
func CleanLine(line string) string {
	line = strings.TrimRight(line[:min(len(line), keptColumn)], "\r\n")
	return cell.Sanitize(strings.ReplaceAll(line, "\t", "    "))
}

// CleanLines returns the result of CleanLine for each line of a text.
func CleanLines(text string) (lines []string) {
	for line := range strings.Lines(text) {
		lines = append(lines, CleanLine(line))
	}
	return lines
}
