package slide

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Commands shows command lines.
func Commands(lines []string) (b Block) {
	for _, line := range lines {
		b = append(b, Plain("$ "+line, cell.Accent)...)
	}
	return b
}

// Diff shows the changed lines of a file, each of which begins with a plus or a minus.
func Diff(file string, lines []string) Block {
	indent := columns // that all lines share
	for _, line := range lines {
		if text := strings.TrimLeft(line[1:], " "); text != "" {
			indent = min(indent, len(line)-1-len(text))
		}
	}

	b := Plain(file, cell.Dim)
	for _, line := range lines {
		ink := cell.Good
		if line[0] == '-' {
			ink = cell.Bad
		}
		text := plainIn(line[min(len(line), 1+indent):], cell.In(ink), columns-2)
		b = append(b, beside(Plain(line[:1], ink), 2, text)...)
	}
	return b
}
