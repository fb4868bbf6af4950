package diag

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// This file describes problems in text files with their file, line and column. It also shows the line with a mark under
// the position.
//
//	lab.yaml:12:5: unknown key "conections"; did you mean "connections"?
//	   12 |     conections: 4
//	      |     ^^^^^^^^^^

// Severity is whether a Problem prevents the use of the file.
type Severity string

// The severities.
const (
	Error   Severity = "error"
	Warning Severity = "warning"
)

// Problem is one problem in a file.
type Problem struct {
	File     string   `json:"file"`
	Line     int      `json:"line,omitempty"`   // starts at 1; 0 means the whole file
	Column   int      `json:"column,omitempty"` // starts at 1, in characters
	Severity Severity `json:"severity"`
	Field    string   `json:"field,omitempty"` // path of the key, such as workloads[0].mix[1].weight
	Text     string   `json:"text"`
	// Excerpt returns the line with a mark under the position, as two lines of text.
	Excerpt string `json:"excerpt,omitempty"`
	// Untrusted describes what only a trusted lab may do, if that is the problem.
	Untrusted string `json:"-"`
	// UnknownKey is the key that the format does not have, if that is the problem.
	UnknownKey string `json:"-"`
}

// Place returns FILE:LINE:COLUMN, or the parts of it that are known.
func (p Problem) Place() string {
	switch {
	case p.Line == 0:
		return p.File
	case p.Column == 0:
		return fmt.Sprintf("%s:%d", p.File, p.Line)
	}
	return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column)
}

// String returns the Problem with its excerpt.
func (p Problem) String() string {
	text := p.Place() + ": " + p.Text
	if p.Severity == Warning {
		text = p.Place() + ": warning: " + p.Text
	}
	if p.Excerpt != "" {
		text += "\n" + p.Excerpt
	}
	return text
}

// Problems contains the problems of one or several files. As an error, it lists them all.
type Problems []Problem

// Error lists the problems.
func (p Problems) Error() string {
	lines := make([]string, len(p))
	for i, problem := range p {
		lines[i] = problem.String()
	}
	return strings.Join(lines, "\n")
}

// Err returns the sorted problems as an error, or nil if there are only warnings.
func (p Problems) Err() error {
	if !slices.ContainsFunc(p, func(problem Problem) bool { return problem.Severity == Error }) {
		return nil
	}
	sorted := slices.Clone(p)
	sorted.Sort()
	return slices.Clip(sorted)
}

// Sort sorts the problems by file and position.
func (p Problems) Sort() {
	slices.SortStableFunc(p, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column))
	})
}

// Source is a text file in which problems are marked.
type Source struct {
	Name  string
	lines []string
}

// NewSource returns a Source with the contents of a file.
func NewSource(name string, data []byte) *Source {
	return &Source{Name: name, lines: strings.Split(strings.ReplaceAll(string(data), "\r\n", "\n"), "\n")}
}

// At returns the character at a position, or 0 if there is none.
func (s *Source) At(line, column int) rune {
	if line < 1 || line > len(s.lines) {
		return 0
	}
	if runes := []rune(s.lines[line-1]); column >= 1 && column <= len(runes) {
		return runes[column-1]
	}
	return 0
}

// maxExcerpt is the maximum length of an excerpt in characters.
const maxExcerpt = 120

// maxShown is the length in bytes of the longest line that gets an excerpt. A generated file can have thousands of
// problems in its only line, and each excerpt reads the whole line.
const maxShown = 4096

// Problem returns a problem that marks width characters from line and column. If line is 0, the problem concerns the
// whole file. If the line has a character that looks like a space or is invisible, the text names it.
func (s *Source) Problem(line, column, width int, format string, args ...any) Problem {
	text := fmt.Sprintf(format, args...)
	if s.isShown(line) {
		if found, ok := OddSpacesIn(s.lines[line-1]); ok {
			text += "; the line has " + found.String()
		}
	}
	return s.mark(line, column, width, text)
}

// SpaceProblem returns the problem of a character that looks like a space or is invisible.
func (s *Source) SpaceProblem(found OddSpace) Problem {
	return s.mark(found.Line, found.Column, 1, "there is "+found.String())
}

// isShown reports whether a line exists, and is short enough for an excerpt.
func (s *Source) isShown(line int) bool {
	return line >= 1 && line <= len(s.lines) && len(s.lines[line-1]) <= maxShown
}

// mark returns a problem with its excerpt.
func (s *Source) mark(line, column, width int, message string) Problem {
	p := Problem{File: s.Name, Line: line, Column: column, Severity: Error, Text: message}
	if !s.isShown(line) {
		return p
	}
	text := printable(s.lines[line-1])
	length := utf8.RuneCountInString(text)
	if column < 1 || column > length+1 {
		return p
	}
	start, runes := 0, []rune(text)
	if length > maxExcerpt { // show the part around the position
		start = max(0, min(column-1-maxExcerpt/3, length-maxExcerpt))
		runes = runes[start : start+maxExcerpt]
	}
	width = max(1, min(width, len(runes)-(column-1-start)))
	number := fmt.Sprintf("%5d", line)
	p.Excerpt = fmt.Sprintf("%s | %s\n%s | %s%s", number, string(runes), strings.Repeat(" ", len(number)),
		strings.Repeat(" ", column-1-start), strings.Repeat("^", width))
	return p
}

// printable replaces characters that would control the terminal, because a file may come from a stranger.
func printable(line string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case r < ' ' || r == 0x7f || (r >= 0x80 && r < 0xa0) || r == utf8.RuneError:
			return '\uFFFD'
		}
		return r
	}, line)
}
