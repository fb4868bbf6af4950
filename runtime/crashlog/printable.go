package crashlog

import (
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/redact"
)

// This file prepares a line that a node has printed for a report.

// MaxLineLength is the number of characters that are kept.
const MaxLineLength = 200

var (
	colours = lazyre.New(`\x1b\[[0-9;]*m`)
	// parameter matches a value in a query, which may be personal data whatever its name is.
	parameter = lazyre.New(`([?&][\w.-]+=)[^\s&"']+`)
)

// PrintableLine returns the beginning of a line, without credentials and control characters.
func PrintableLine(line string) string { return CutLine(line, MaxLineLength) }

// CutLine is like Line, but keeps the given number of characters.
func CutLine(line string, length int) string {
	line = redact.Text(colours.ReplaceAllString(line, ""))
	line = parameter.ReplaceAllString(line, "${1}"+redact.Mask)
	runes := []rune(strings.TrimSpace(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, line)))
	if len(runes) > length {
		return string(runes[:length]) + "..."
	}
	return string(runes)
}
