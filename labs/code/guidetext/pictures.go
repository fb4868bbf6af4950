package guidetext

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

var (
	comment = lazyre.New(`(?m)^<!--.*-->\n\n`)
	picture = lazyre.New(`!\[([^\]]*)\]\([^)]*\)\n*`)
	link    = lazyre.New(`\[([^\]]*)\]\([^)]*\)`)
)

// WithPicturesInWords returns a guide for a terminal. In its Pattern section, each picture becomes a paragraph with
// its description, and each link becomes its text.
func WithPicturesInWords(guide string) string {
	var text strings.Builder
	for _, s := range Sections(guide) {
		if s.Kind == Pattern {
			s.Text = picture.ReplaceAllString(comment.ReplaceAllString(s.Text, ""), "$1\n\n")
			s.Text = link.ReplaceAllString(s.Text, "$1")
		}
		text.WriteString(s.Heading + s.Text)
	}
	return text.String()
}
