package lesson

import (
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// WithoutAnswers returns a guide without the parts that answer its questions: what its commands print, what to watch,
// why it happens, and further reading. The note takes the place of the first hidden section.
func WithoutAnswers(guide, note string) string {
	var b strings.Builder
	for _, s := range guidetext.Sections(guidetext.RemoveSamples(guide)) {
		switch {
		case !s.Kind.Answers():
			b.WriteString(s.Heading + s.Text)
		case note != "":
			b.WriteString(note + "\n\n")
			note = ""
		}
	}
	return b.String()
}

// numbered matches an item of a numbered list, with its indented lines.
var numbered = lazyre.New(`(?m)^\d+\. .*(\n +\S.*)*`)

// Predictions returns the numbered questions of a guide's section Predict, or "" if there are none.
func Predictions(guide string) string {
	return strings.Join(numbered.FindAllString(parse(guide).predict, -1), "\n")
}
