package lesson

import "strings"

// WithoutAnswers returns a guide without the sections that answer its questions: what to watch, and why it happens. The
// note takes the place of the first of them.
func WithoutAnswers(guide, note string) string {
	var b strings.Builder
	fenced, hidden := false, false
	for line := range strings.Lines(guide) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		if !fenced && strings.HasPrefix(line, "## ") {
			section := sectionOf(line)
			hidden = section == "watch" || section == "why"
		}
		switch {
		case !hidden:
			b.WriteString(line)
		case note != "":
			b.WriteString(note + "\n\n")
			note = ""
		}
	}
	return b.String()
}
