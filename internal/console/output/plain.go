package output

import (
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Plain removes everything from a text that a terminal would interpret instead of showing: escape sequences, control
// characters except line ends and tabs, and characters that change the writing direction. Titles, guides and logs may
// come from untrusted sources.
func Plain(text string) string {
	if !strings.ContainsFunc(text, obeyed) {
		return text
	}
	return strings.Map(func(r rune) rune {
		if obeyed(r) {
			return -1
		}
		return r
	}, ansi.Strip(text))
}

// painted matches escape sequences for colours and bold text, which ddsctl uses itself.
var painted = lazyre.New("\x1b\\[[0-9;:]*m")

// Tame is like Plain, but keeps colours, for texts that ddsctl has coloured.
func Tame(text string) string {
	if !strings.ContainsFunc(text, obeyed) {
		return text
	}
	var b strings.Builder
	end := 0
	for _, at := range painted.FindAllStringIndex(text, -1) {
		b.WriteString(Plain(text[end:at[0]]))
		b.WriteString(text[at[0]:at[1]])
		end = at[1]
	}
	b.WriteString(Plain(text[end:]))
	return b.String()
}

func obeyed(r rune) bool {
	return unicode.IsControl(r) && r != '\n' && r != '\t' || r > unicode.MaxASCII && unicode.Is(unicode.Bidi_Control, r)
}
