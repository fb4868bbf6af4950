package lint

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// GuideHeadings returns the words that must appear in the headings of every guide.
func GuideHeadings() []string { return []string{"predict", "do", "watch", "why"} }

// maxDiagramWidth is what a lesson has for a block of code in a terminal of 80 columns.
const maxDiagramWidth = 76

// diagrams warns of each drawing that a lesson would wrap, which scrambles its arrows.
func (l *linter) diagrams(guide string) {
	start, width, drawn := 0, 0, false // of the block of code; start is its first line, or 0 outside of one
	for i, line := range strings.Split(guide, "\n") {
		switch {
		case !strings.HasPrefix(line, "```"):
			width = max(width, utf8.RuneCountInString(strings.TrimRight(line, " \r")))
			drawn = drawn || strings.ContainsAny(line, "─│▶▷")
		case start == 0:
			start, width, drawn = i+2, 0, false
		default:
			if drawn && width > maxDiagramWidth {
				text := fmt.Sprintf("this diagram has %d columns, but a lesson in a terminal of 80 has room for %d",
					width, maxDiagramWidth)
				l.found = append(l.found,
					diag.Problem{File: l.file(labfile.Guide), Line: start, Severity: diag.Warning, Text: text})
			}
			start = 0
		}
	}
}

func (l *linter) guide() {
	text, err := labfile.ReadGuide(l.folder.Files)
	if errors.Is(err, fs.ErrNotExist) {
		if l.lab != nil {
			l.warn(labfile.Guide, "is missing: a guide explains what to predict, do and watch, and why it happens")
		}
		return
	}
	if err != nil {
		l.found = append(l.found, diag.Problem{File: l.file(labfile.Guide), Severity: diag.Error, Text: err.Error()})
		return
	}
	l.diagrams(text)
	if l.lab != nil && (l.lab.Implement != nil || l.lab.Design != nil) { // its guide is the contract or the brief
		return
	}
	headings := map[string]bool{}
	var sections []string
	fenced := false
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		if title, ok := strings.CutPrefix(line, "#"); ok && !fenced {
			if name, ok := strings.CutPrefix(line, "### "); ok {
				sections = append(sections, strings.TrimSpace(name))
			}
			for word := range strings.FieldsSeq(strings.ToLower(strings.Trim(title, "# \n"))) {
				headings[strings.Trim(word, ",.:!?")] = true
			}
		}
	}
	l.guideParts(text, headings)
	if l.lab == nil {
		return
	}
	l.terms(text)
	l.code(text)
	l.answeredBy(text)
	l.curves(text)
	for i, s := range l.lab.Lesson {
		if s.Show != "" && !slices.Contains(sections, s.Show) {
			l.at(diag.Error, fmt.Sprintf("lesson[%d].show", i), "%s has no heading \"### %s\"%s", labfile.Guide, s.Show,
				spelling.DidYouMean(s.Show, sections))
		}
	}
	l.typedCommands(text)
}

// typedCommands reports each step that does not name exactly one of its commands for the learner to type.
func (l *linter) typedCommands(guide string) {
	sections := guidetext.Subsections(guide)
	for i, s := range l.lab.Lesson {
		if s.Typed == nil {
			continue
		}

		count := 0
		for line := range strings.Lines(sections[s.Show]) {
			if strings.HasPrefix(line, "$ ") && strings.Contains(line, s.Typed.Command) {
				count++
			}
		}
		if count != 1 {
			l.at(diag.Error, fmt.Sprintf("lesson[%d].typed.command", i),
				"%d commands of the step contain %q: quote a piece that exactly one has", count, s.Typed.Command)
		}
	}
}

// guideParts reports the parts that a guide lacks. words are those of its headings.
func (l *linter) guideParts(guide string, words map[string]bool) {
	sections := guidetext.Sections(guide)
	hasLesson := l.lab != nil && len(l.lab.Lesson) > 0
	for _, word := range GuideHeadings() {
		kind := guidetext.SectionKind(word)
		isThere := slices.ContainsFunc(sections, func(s guidetext.Section) bool { return s.Kind == kind })
		isShown := !hasLesson || kind == guidetext.Do || kind == guidetext.Why
		if isShown && !isThere && !words[word] {
			text := fmt.Sprintf("has no heading with the word %q: a guide explains what to predict, do and watch, "+
				"and why; in another language, write these four headings with ## and in this order", word)
			l.found = append(l.found, diag.Problem{File: l.file(labfile.Guide), Severity: diag.Error, Text: text})
		}
	}
}
