package slide

import (
	"fmt"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/rogpeppe/go-internal/diff"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// The marks of the lines of a diff.
const (
	added     = '+'
	removed   = '-'
	unchanged = ' '
)

// maxGap is the number of unchanged lines up to which two changes are shown as one hunk.
const maxGap = 2

// diffLine is a line of either version of a file.
type diffLine struct {
	mark   byte
	text   string
	number int // in the new version; a removed line has that of the next one
}

func (l diffLine) isBlank() bool { return strings.TrimSpace(l.text) == "" }

func (l diffLine) indent() int { return len(l.text) - len(strings.TrimLeft(l.text, " \t")) }

// Diff shows how a file has changed. Each block is a hunk below a heading that locates it, and fits on a slide.
func Diff(file, before, after string) (blocks []Block) {
	before, after = withPlainLineEnds(before), withPlainLineEnds(after)
	for _, hunk := range hunksOf(linesOfDiff(before, after)) {
		indent := sharedIndent(hunk)
		for len(hunk) > 0 {
			heading := Plain(locate(file, after, hunk), cell.Accent)
			end := breakOf(hunk, indent, Rows-len(heading))
			blocks = append(blocks, append(heading, drawLines(hunk[:end], indent)...))
			hunk = hunk[end:]
		}
	}
	return blocks
}

func withPlainLineEnds(text string) string {
	return strings.TrimRight(strings.ReplaceAll(text, "\r", ""), "\n") + "\n"
}

// linesOfDiff returns the lines of a unified diff, whose context is longer than maxGap.
func linesOfDiff(before, after string) (lines []diffLine) {
	number := 0 // until the header has ended
	for line := range strings.Lines(string(diff.Diff("", []byte(before), "", []byte(after)))) {
		if strings.HasPrefix(line, "@@") {
			_, newRange, _ := strings.Cut(line, "+")
			_, _ = fmt.Sscanf(newRange, "%d", &number) // the library always writes one
		} else if number > 0 {
			lines = append(lines, diffLine{line[0], strings.TrimSuffix(line[1:], "\n"), number})
			if line[0] != removed {
				number++
			}
		}
	}
	return lines
}

// hunksOf returns the groups of changed lines, each with the unchanged line before it and after it.
func hunksOf(lines []diffLine) (hunks [][]diffLine) {
	var spans [][2]int // the first and the last changed line
	for i, line := range lines {
		switch last := len(spans) - 1; {
		case line.mark == unchanged:
		case last >= 0 && i-spans[last][1]-1 <= maxGap:
			spans[last][1] = i
		default:
			spans = append(spans, [2]int{i, i})
		}
	}

	for _, span := range spans {
		hunk := lines[max(0, span[0]-1):min(len(lines), span[1]+2)]
		for len(hunk) > 0 && hunk[0].isBlank() {
			hunk = hunk[1:]
		}
		for len(hunk) > 0 && hunk[len(hunk)-1].isBlank() {
			hunk = hunk[:len(hunk)-1]
		}
		hunks = append(hunks, hunk)
	}
	return hunks
}

func sharedIndent(lines []diffLine) int {
	indent := columns
	for _, line := range lines {
		if !line.isBlank() {
			indent = min(indent, line.indent())
		}
	}
	return indent
}

// locate names the line at which a hunk begins, and the lines that enclose it, such as a function's first one.
func locate(file, text string, hunk []diffLine) string {
	var enclosing []string
	indent := hunk[0].indent()
	for _, above := range slices.Backward(strings.Split(text, "\n")[:hunk[0].number-1]) {
		line, words := diffLine{text: above}, strings.Trim(above, " \t:{")
		if words != "" && !strings.HasPrefix(words, "#") && line.indent() < indent {
			enclosing = slices.Insert(enclosing, 0, words)
			indent = line.indent()
		}
	}

	place := fmt.Sprintf("%s, line %d", file, hunk[0].number)
	for i, words := range enclosing {
		if i == 0 {
			place += ", in " + words
		} else if longer := place + " > " + words; cell.Width(longer) <= columns {
			place = longer
		} else {
			break
		}
	}
	return ansi.Truncate(place, columns, "…")
}

// breakOf returns how many lines of a hunk go into some rows. If that is not all of them, it prefers to end after an
// empty line, and else before a removed one, so that the room sees it together with its replacement.
func breakOf(hunk []diffLine, indent, rows int) int {
	fitting := 1
	for fitting < len(hunk) && len(drawLines(hunk[:fitting+1], indent)) <= rows {
		fitting++
	}
	if fitting == len(hunk) {
		return fitting
	}

	var possible []int
	isReplacing := false
	for i := 1; i <= fitting; i++ {
		isReplacing = hunk[i-1].mark == removed || (isReplacing && hunk[i-1].mark == added)
		if !hunk[i].isBlank() && (!isReplacing || hunk[i].mark == unchanged) {
			possible = append(possible, i)
		}
	}
	for _, end := range slices.Backward(possible) {
		if hunk[end-1].isBlank() {
			return end
		}
	}
	if len(possible) > 0 {
		return possible[len(possible)-1]
	}
	return fitting
}

func drawLines(lines []diffLine, indent int) (b Block) {
	inks := map[byte]cell.Ink{added: cell.Good, removed: cell.Bad, unchanged: cell.Dim}
	for _, line := range lines {
		style := cell.In(inks[line.mark])
		text := plainIn(line.text[min(len(line.text), indent):], style, columns-2)
		marks := Block{{{Text: string(line.mark), Style: style}}}
		for len(marks) < len(text) { // the rest of a long line is no line of its own
			marks = append(marks, Plain("…", cell.Dim)...)
		}
		b = append(b, beside(marks, 2, text)...)
	}
	return b
}
