package pane

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Wrap breaks lines that are wider than the given number of columns, between words if possible. A continued line has the
// indentation of the first one.
func Wrap(lines []string, width int) []string {
	width = max(width, 10)
	var out []string
	for _, line := range lines {
		indent := line[:len(line)-len(strings.TrimLeft(line, " "))]
		if len(indent) > width/2 {
			indent = ""
		}
		for cell.Width(line) > width {
			head := cell.Head(line, width)
			if i := strings.LastIndexByte(head, ' '); i > len(indent) {
				head = head[:i]
			}
			out = append(out, head)
			line = indent + strings.TrimLeft(line[len(head):], " ")
		}
		out = append(out, line)
	}
	return out
}
