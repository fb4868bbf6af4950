// Package wordwrap breaks texts into lines. It breaks at spaces and never at hyphens, so that a --flag stays whole.
// Widths are in the columns of a terminal, where escape sequences take no room.
package wordwrap

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Text breaks the lines of a text that are too wide. It also breaks a word that is wider than a line.
// A width below 1 is no limit.
func Text(text string, width int) (lines []string) {
	for line := range strings.SplitSeq(text, "\n") {
		lines = append(lines, wrapper{width: width}.wrap(line)...)
	}
	return lines
}

// Paragraph is like Text, but treats line breaks and all other runs of white space as one space.
func Paragraph(text string, width int) []string {
	return Text(strings.Join(strings.Fields(text), " "), width)
}

// WholeWords breaks a line only between words, so a long word sticks out.
func WholeWords(line string, width int) []string {
	return wrapper{width: width, wholeWords: true}.wrap(line)
}

// Indented breaks the lines of a listing that are too wide. A continued line has the indentation of the first one, and
// the space at which a line is broken counts towards its width.
func Indented(lines []string, width int) (wrapped []string) {
	const minWidth = 10
	for _, line := range lines {
		w := wrapper{width: max(width, minWidth), countsSpace: true}
		if indent := indentation(line); indent <= w.width/2 {
			w.indent = line[:indent]
		}
		wrapped = append(wrapped, w.wrap(line)...)
	}
	return wrapped
}

type wrapper struct {
	width       int
	indent      string // of continued lines
	wholeWords  bool
	countsSpace bool
}

func (w wrapper) wrap(line string) (lines []string) {
	if w.width < 1 {
		return []string{line}
	}

	for {
		end := w.endOfLine(line)
		if end == len(line) {
			return append(lines, line)
		}

		lines = append(lines, strings.TrimRight(line[:end], " "))
		rest := strings.TrimLeft(line[end:], " ")
		if rest == "" {
			return lines
		}
		line = w.indent + rest
	}
}

// endOfLine returns how many bytes of a text go into its first line.
func (w wrapper) endOfLine(text string) int {
	end := fitting(text, w.width)
	if end == len(text) {
		return end
	}
	if text[end] == ' ' && !w.countsSpace {
		return end
	}

	if space := strings.LastIndexByte(text[:end], ' '); space > indentation(text) {
		return space
	}
	if w.wholeWords {
		restOfWord, _, _ := strings.Cut(text[end:], " ")
		return end + len(restOfWord)
	}
	return end
}

// fitting returns how many bytes of a text fit into a width. The first character always does.
func fitting(text string, width int) (end int) {
	for used := 0; end < len(text); {
		_, columns, size, _ := ansi.DecodeSequence(text[end:], ansi.NormalState, nil)
		if used > 0 && columns > 0 && used+columns > width {
			break
		}
		used += columns
		end += max(size, 1)
	}
	return end
}

func indentation(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
