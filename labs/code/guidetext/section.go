package guidetext

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file divides a lab's guide at its headings of the second level, for the lesson and for the web site.

// SectionKind is the part of a guide to which a section belongs.
type SectionKind string

// The kinds of sections. Except for Intro, Pattern, Code, Cluster and Reading, an English heading contains the word.
const (
	Intro   SectionKind = "" // all that comes before the first section
	Predict SectionKind = "predict"
	Do      SectionKind = "do"
	Watch   SectionKind = "watch"
	Pattern SectionKind = "pattern" // pictures of the measurements, which a lesson leaves out
	Why     SectionKind = "why"
	Code    SectionKind = "code"
	Book    SectionKind = "book"
	Cluster SectionKind = "cluster" // steps with kubectl, which a lesson leaves out
	Reading SectionKind = "reading"
)

// FurtherReading is the heading of the section that names a paper or a postmortem.
const FurtherReading = "Further reading"

// TheCode is the heading of the section with the lines that implement the pattern.
const TheCode = "The code"

// ThePattern is the heading of the section that is generated together with the patterns page.
const ThePattern = "The pattern, measured"

// InKubernetes is the heading of the section that is done with kubectl and the lab's own manifests.
const InKubernetes = "In Kubernetes"

// Answers reports whether sections of the kind can answer the lab's questions.
func (k SectionKind) Answers() bool {
	return slices.Contains([]SectionKind{Watch, Pattern, Why, Code, Reading}, k)
}

// Section is a part of a guide.
type Section struct {
	Kind    SectionKind
	Heading string // the whole line; "" for Intro
	Text    string
}

// Sections returns the sections of a guide. The first one is always its Intro.
func Sections(guide string) []Section {
	all, fenced := []Section{{Kind: Intro}}, false
	for line := range strings.Lines(guide) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		if !fenced && strings.HasPrefix(line, "## ") {
			all = append(all, Section{Kind: kindOf(line), Heading: line})
		} else {
			all[len(all)-1].Text += line
		}
	}
	byPosition(all[1:])
	return all
}

// Without returns a guide without the sections of one kind.
func Without(guide string, kind SectionKind) string {
	var rest strings.Builder
	for _, s := range Sections(guide) {
		if s.Kind != kind {
			rest.WriteString(s.Heading + s.Text)
		}
	}
	return rest.String()
}

// english matches a heading in English. The word do is also Portuguese, Polish and Czech.
var english = lazyre.New(`(?i)\b(predict|watch|why)\b|^## do\s*$`)

// byPosition sets the kinds of sections whose headings are in another language. Two are Do and Why, and four or more
// begin with Predict, Do and Watch.
func byPosition(sections []Section) {
	kinds := []SectionKind{Predict, Do, Watch, Why}
	if len(sections) == 2 {
		kinds = []SectionKind{Do, Why}
	}
	isEnglish := func(s Section) bool { return english.MatchString(s.Heading) }
	if len(sections) < len(kinds) || slices.ContainsFunc(sections, isEnglish) {
		return
	}
	for i, s := range sections {
		if !slices.Contains([]SectionKind{Pattern, Code, Book, Cluster, Reading}, s.Kind) {
			sections[i].Kind = kinds[min(i, len(kinds)-1)]
		}
	}
}

// kindOf returns the part of a guide that a heading starts. Other headings belong to the explanation.
func kindOf(heading string) SectionKind {
	switch title := strings.Trim(heading, "# \r\n"); {
	case strings.EqualFold(title, FurtherReading):
		return Reading
	case strings.EqualFold(title, TheCode):
		return Code
	case strings.EqualFold(title, InKubernetes):
		return Cluster
	case title == ThePattern:
		return Pattern
	}

	for word := range strings.FieldsSeq(strings.ToLower(heading)) {
		switch kind := SectionKind(strings.Trim(word, ",.:!?")); kind {
		case Predict, Do, Watch, Why, Book:
			return kind
		}
	}
	return Why
}

// Subsections returns the text below each heading of the third level, by the text of the heading.
func Subsections(text string) map[string]string {
	sections, name, fenced := map[string]string{}, "", false
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "```") {
			fenced = !fenced
		}
		switch title, ok := strings.CutPrefix(line, "### "); {
		case !fenced && ok:
			name = strings.TrimSpace(title)
		case !fenced && strings.HasPrefix(line, "## "):
			name = ""
		case name != "":
			sections[name] += line
		}
	}
	return sections
}
