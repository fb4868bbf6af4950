package lesson

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

// guide contains the parts of a guide.md.
type guide struct {
	title, intro   string
	predict, watch string
	do, why, book  []Step
	code           []Step
	reading        string
	sections       map[string]string // by their headings of the third level
}

// situation returns the first step of a lesson.
func (g guide) situation() Step { return Step{ID: "situation", Title: g.title, Text: g.intro} }

// parse divides a guide by its headings, which contain the words predict, do, watch, why and book, or are
// "Further reading".
func parse(text string) guide {
	g := guide{sections: guidetext.Subsections(text)}
	texts := map[guidetext.SectionKind]string{}
	for _, s := range guidetext.Sections(text) {
		fenced := false
		for line := range strings.Lines(s.Text) {
			if strings.HasPrefix(line, "```") {
				fenced = !fenced
			}
			if !fenced && strings.HasPrefix(line, "# ") {
				g.title = strings.TrimSpace(line[2:])
			} else {
				texts[s.Kind] += line
			}
		}
	}
	part := func(kind guidetext.SectionKind) string { return strings.TrimSpace(texts[kind]) }
	g.intro, g.predict, g.watch = part(guidetext.Intro), part(guidetext.Predict), part(guidetext.Watch)
	g.reading = part(guidetext.Reading)
	g.do, g.why = commands(part(guidetext.Do)), paragraphs(part(guidetext.Why))
	g.code = paragraphs(part(guidetext.Code))
	if text := part(guidetext.Book); text != "" {
		g.book = []Step{{ID: identify("book", text), Title: "In the book", Text: text}}
	}
	return g
}

// Prompt is the beginning of a command in a guide.
const prompt = "$ "

// commands returns a step for each block of commands, with the text before it. Text after the last block is a step without commands.
func commands(text string) []Step {
	var steps []Step
	var words strings.Builder
	var lines []string
	language, fenced := "", false
	finish := func() {
		said := strings.TrimSpace(words.String())
		if said == "" && len(lines) == 0 {
			return
		}
		steps = append(steps, Step{ID: identify("do", said+strings.Join(lines, "\n")), Title: "Try it", Text: said, Commands: lines})
		words.Reset()
		lines = nil
	}
	for line := range strings.Lines(text) {
		marker := strings.HasPrefix(line, "```")
		if marker && !fenced {
			language = strings.TrimSpace(line[3:])
		}
		shell := language == "sh" || language == "console"
		switch {
		case marker && shell:
			if fenced {
				finish()
			}
		case fenced && shell:
			if command, ok := strings.CutPrefix(strings.TrimRight(line, "\r\n"), prompt); ok {
				lines = append(lines, command)
			}
		default:
			words.WriteString(line)
		}
		if marker {
			fenced = !fenced
		}
	}
	finish()
	return steps
}

// paragraphs returns a step for each paragraph of the explanation. A list or a block belongs to the paragraph before it.
func paragraphs(text string) []Step {
	var steps []Step
	fenced := false
	for part := range strings.SplitSeq(text, "\n\n") {
		part = strings.Trim(part, "\n")
		if part == "" {
			continue
		}
		opens := strings.Count(part, "```")%2 == 1
		if len(steps) > 0 && (fenced || strings.HasPrefix(part, "```") || strings.HasPrefix(part, "|") || strings.HasPrefix(part, "- ") || strings.HasPrefix(part, "1. ")) {
			steps[len(steps)-1].Text += "\n\n" + part
		} else {
			steps = append(steps, Step{ID: identify("why", part), Title: "Why", Text: part})
		}
		if opens {
			fenced = !fenced
		}
	}
	return steps
}

// identify returns the ID of a step with this content.
func identify(kind, content string) string {
	sum := sha256.Sum256([]byte(content))
	return kind + " " + hex.EncodeToString(sum[:6])
}
