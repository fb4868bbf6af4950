package labtest

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// describe returns an error with its hint.
func describe(err error) string { return strings.TrimSpace(err.Error() + "\n" + hint.Of(err)) }

func comparison(expected, measured string) string {
	if expected == "" {
		return measured
	}
	return fmt.Sprintf("expected %s, measured %s", expected, console.OrNothing(measured))
}

// sentence joins the parts that are not empty.
func sentence(parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(part string) bool { return part == "" }), "; ")
}

// lastLines returns the end of an output, with a line break before each line.
func lastLines(text string) (end string) {
	const shownLines, shownWidth = 5, 200

	lines := strings.FieldsFunc(text, func(r rune) bool { return r == '\n' || r == '\r' })
	for _, line := range lines[max(0, len(lines)-shownLines):] {
		end += "\n" + strings.ToValidUTF8(line[:min(len(line), shownWidth)], "")
	}
	return end
}
