package trylist

import (
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// Code is what a reader can study of a lab.
type Code struct {
	// Excerpts has the lines that set the running design apart and the guide's section "The code", as Markdown.
	Excerpts string
	// Files are those that the guide names, in full.
	Files []File
}

// Empty reports whether there is nothing to read.
func (c Code) Empty() bool { return strings.TrimSpace(c.Excerpts) == "" && len(c.Files) == 0 }

// File is a text file, by the name that the guide uses.
type File struct{ Name, Text string }

// CodeOf returns the excerpts of a lab's guide, and the files that it names.
func CodeOf(lab *labs.Lab) (code Code) {
	for _, part := range guidetext.Sections(lab.Guide()) {
		if part.Kind == guidetext.Code {
			_, body, _ := strings.Cut(part.Text, "\n") // the window has the same title
			code.Excerpts += body
		}
	}

	for _, name := range lab.GuideFiles() {
		if text, err := lab.ReadNamed(name); err == nil {
			code.Files = append(code.Files, File{Name: name, Text: string(text)})
		}
	}
	return code
}
