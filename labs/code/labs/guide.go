package labs

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// Guide returns the lab's guide in Markdown, or "" if there is none. Below its title is the lab's chapter of the book.
// If the guide cannot be read, the text is the reason.
func (l *Lab) Guide() string {
	if l.files == nil {
		return ""
	}
	text, err := labfile.ReadGuide(l.files)
	if errors.Is(err, fs.ErrNotExist) {
		return ""
	}
	if err != nil {
		return fmt.Sprintf("# %s\n\nThe guide cannot be shown: %v.\n", l.Title, err)
	}
	text = guidetext.WithPicturesInWords(guidetext.PlainExcerpts(guidetext.FillExcerpts(text, l.currentCode)))

	title, rest, found := strings.Cut(text, "\n")
	if l.Format == nil || l.Format.Chapter == 0 || !found {
		return text
	}
	chapter := format.ChapterWords(format.Chapters(l.Format.Edition, l.Format.Chapter))
	if l.Format.Section != "" {
		chapter += `, "` + l.Format.Section + `"`
	}
	return fmt.Sprintf("%s\n\n*Designing Distributed Systems*, %s\n%s", title, chapter, rest)
}

// currentCode returns an excerpt as the lab's file has it now. For a source of ddsctl, or lines that a learner has
// removed, it returns the guide's own copy.
func (l *Lab) currentCode(e guidetext.Excerpt) string {
	if code, err := e.Read(l.File); err == nil {
		return code
	}
	return e.Code
}
