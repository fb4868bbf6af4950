package lint

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// terms reports the declared terms that a learner would never read.
func (l *linter) terms(guide string) {
	text := lessonText(guide, l.lab)
	for i, name := range l.lab.Terms {
		if !guidetext.UsesTerm(text, name) {
			l.at(diag.Warning, fmt.Sprintf("terms[%d]", i),
				"the lesson never uses the term %q: define it in the introduction, in a step or under Why", name)
		}
	}
}

// lessonText returns the parts of a guide that its lesson shows, and the texts of the exercises.
func lessonText(guide string, lab *format.Lab) string {
	var texts []string
	for _, s := range guidetext.Sections(guide) {
		if len(lab.Lesson) == 0 || s.Kind == guidetext.Intro || s.Kind == guidetext.Why || s.Kind == guidetext.Code {
			texts = append(texts, s.Text)
		}
	}

	subsections := guidetext.Subsections(guide)
	for _, step := range lab.Lesson {
		texts = append(texts, step.Show, subsections[step.Show])
	}
	for _, ex := range lab.Exercises {
		texts = append(texts, ex.Title, ex.Text)
	}
	return strings.Join(texts, "\n")
}

// code reports steps whose code is not in the guide, and excerpts that their files do not have.
func (l *linter) code(guide string) {
	headings := slices.Sorted(maps.Keys(guidetext.Subsections(guide)))
	for i, step := range l.lab.Lesson {
		if step.Code != "" && !slices.Contains(headings, step.Code) {
			l.at(diag.Error, fmt.Sprintf("lesson[%d].code", i), "%s has no heading \"### %s\"%s",
				labfile.Guide, step.Code, spelling.DidYouMean(step.Code, headings))
		}
	}

	read := func(name string) ([]byte, error) { return l.folder.Read(l.lab, name) }
	for _, e := range guidetext.Excerpts(guide) {
		if _, err := e.Read(read); err != nil && !e.OfImage() {
			l.found = append(l.found,
				diag.Problem{File: l.file(labfile.Guide), Line: e.Line, Severity: diag.Warning, Text: err.Error()})
		}
	}
}
