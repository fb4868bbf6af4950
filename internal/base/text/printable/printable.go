// Package printable prepares a line that a node has printed for a report.
package printable

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/base/text/redact"
)

// MaxLength is the number of characters that are kept.
const MaxLength = 200

var (
	colours = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	// parameter matches a value in a query, which may be personal data whatever its name is.
	parameter = regexp.MustCompile(`([?&][\w.-]+=)[^\s&"']+`)
)

// Line returns the beginning of a line, without credentials and control characters.
func Line(line string) string { return Cut(line, MaxLength) }

// Cut is like Line, but keeps the given number of characters.
func Cut(line string, length int) string {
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
