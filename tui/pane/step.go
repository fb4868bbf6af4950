package pane

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
)

// Step is the text of a step of a lesson, followed by the output of its commands. The zero Step is empty.
type Step struct {
	parts  []stepPart
	added  int // lines of output since the last reply
	width  int
	height int
	lines  []markdown.Line
	unset  int // the first part that is not in lines yet
	news   int // the line with which everything since the last Reply begins
	first  int // the first visible line
	shown  int // the number of visible lines
	seen   int // the number of lines up to the lowest that was visible
	held   bool
}

// stepPart is a text, consecutive lines of output, a diagram, or a reply with the line that the learner has entered.
type stepPart struct {
	text    string
	output  []string
	diagram *sequence.Diagram
	reply   bool
	at      int // its first line
}

// maxStepParts limits the lines of output that a step keeps after each reply.
const maxStepParts = 3000

// Markdown adds a text.
func (s *Step) Markdown(text string) { s.parts = append(s.parts, stepPart{text: text}) }

// Diagram adds a sequence diagram.
func (s *Step) Diagram(d sequence.Diagram) { s.parts = append(s.parts, stepPart{diagram: &d}) }

// Output adds a line that a command has printed.
func (s *Step) Output(line string) {
	last := len(s.parts) - 1
	s.added++
	switch {
	case s.added == maxStepParts:
		s.Markdown("*More output is not shown.*")
	case s.added > maxStepParts:
	case last < 0 || s.parts[last].output == nil:
		s.parts = append(s.parts, stepPart{output: []string{line}})
	default:
		s.parts[last].output = append(s.parts[last].output, line)
		if s.unset > last { // the line can change the columns of a table
			s.unset, s.lines = last, s.lines[:s.parts[last].at]
		}
	}
}

// Empty reports whether the step has no text yet.
func (s *Step) Empty() bool { return len(s.parts) == 0 }

// Reply marks that the learner has read everything so far. What follows is scrolled into view.
func (s *Step) Reply() { s.Answer("") }

// Answer is like Reply, and shows the line that the learner has entered.
func (s *Step) Answer(line string) {
	s.parts = append(s.parts, stepPart{text: line, reply: true})
	s.held, s.added = false, 0
}

// Turn starts the next step. It keeps what was added after the last reply, because the learner had no time to read it.
func (s *Step) Turn() {
	from := len(s.parts)
	for from > 0 && !s.parts[from-1].reply {
		from--
	}
	*s = Step{parts: slices.Clone(s.parts[from:])}
}

// Move scrolls by a number of lines. The text then stays in place until the next Reply.
func (s *Step) Move(by int) { s.first, s.held = s.first+by, true }

// Page scrolls by a number of pages, which overlap by a line.
func (s *Step) Page(by int) { s.Move(by * max(s.shown-1, 1)) }

// Fits reports whether a region of this size can show everything since the last Reply.
func (s *Step) Fits(width, height int) bool {
	s.format(width)
	return len(s.lines)-s.news <= height
}

// Unread returns the number of lines at the end that no Draw has shown yet.
func (s *Step) Unread() int { return max(len(s.lines)-s.seen, 0) }

// DiagramEnd returns how many rows of a region with this width are needed to show the last diagram, together with all
// that is new before it. It is 0 if no diagram was added since the last Reply.
func (s *Step) DiagramEnd(width int) int {
	s.format(width)
	end := len(s.lines)
	for _, p := range slices.Backward(s.parts) {
		if p.reply {
			break
		}
		if p.diagram != nil {
			return end - s.news
		}
		end = p.at
	}
	return 0
}

// format sets the parts that are not in lines yet.
func (s *Step) format(width int) {
	if width != s.width {
		s.width, s.lines, s.unset, s.news, s.seen = width, nil, 0, 0, 0
	}
	for ; s.unset < len(s.parts); s.unset++ {
		s.set(&s.parts[s.unset])
	}
}

// Draw draws the end of the text, but not less than the beginning of what is new.
func (s *Step) Draw(r cell.Region) {
	s.format(r.W)
	if r.H < s.height && !s.held { // lines that are cut off now may have been visible only for a moment
		s.seen = 0
	}
	last := max(len(s.lines)-r.H, 0)
	if !s.held {
		s.first = min(s.news, last)
	}
	s.first, s.height = min(max(s.first, 0), last), r.H
	s.shown = s.pageEnd() - s.first
	s.seen = max(s.seen, s.first+s.shown)
	for y := range s.shown {
		s.lines[s.first+y].Draw(r.Sub(1, y, r.W-2, 1), 0, 0)
	}
	bar(r, s.first, len(s.lines))
}

// pageEnd returns the line before which the visible text ends. A heading at the bottom waits for its text, unless that
// would leave half of the page empty.
func (s *Step) pageEnd() int {
	end := min(s.first+s.height, len(s.lines))
	if end == len(s.lines) {
		return end
	}

	for i := end - 1; i > s.first+s.height/2; i-- {
		if s.lines[i].Width() == 0 {
			continue
		}
		if !introduces(s.lines[i], s.lines[i+1]) {
			break
		}
		end = i
	}
	return end
}

var headingStyle = markdown.Set("### heading", maxTextWidth)[0][0].Style

// introduces reports whether a line is a heading, or ends a paragraph with a colon.
func introduces(line, next markdown.Line) bool {
	last := line[len(line)-1]
	return last.Style == headingStyle || (next.Width() == 0 && strings.HasSuffix(last.Text, ":"))
}

// isCommand reports whether a line of output repeats the command that has printed the next ones.
func isCommand(line string) bool { return strings.HasPrefix(line, "$ ") }

// set formats a part, with an empty line before it.
func (s *Step) set(p *stepPart) {
	width := s.width - 2
	var lines []markdown.Line
	switch {
	case p.reply && p.text != "":
		lines = []markdown.Line{{{Text: "▸ " + p.text, Style: cell.In(cell.Accent)}}}
	case p.diagram != nil:
		lines = linesOf(p.diagram.Canvas(width))
	case p.output != nil:
		if text := strings.Trim(strings.Join(p.output, "\n"), "\n"); text != "" {
			for _, line := range fitOutput(strings.Split(text, "\n"), width) {
				lines = append(lines, coloured(line))
			}
		}
	case !p.reply:
		lines = markdown.Set(p.text, min(width, maxTextWidth))
	}
	if p.at = len(s.lines); p.at > 0 && len(lines) > 0 {
		s.lines = append(s.lines, nil)
	}
	if p.reply {
		s.news = len(s.lines)
	}
	for _, line := range lines {
		s.lines = append(s.lines, broken(line, width)...)
	}
}

// linesOf returns the rows of a canvas.
func linesOf(c *cell.Canvas) []markdown.Line {
	width, height := c.Size()
	lines := make([]markdown.Line, height)
	for y := range lines {
		for x := range width {
			if at := c.At(x, y); at.Rune != cell.Continued {
				lines[y] = append(lines[y], markdown.Span{Text: string(at.Shown()), Style: at.Style})
			}
		}
	}
	return lines
}

// coloured returns a line of output. It colours a command, or the tick or the cross that the line begins with.
func coloured(line string) markdown.Line {
	if isCommand(line) {
		command, output, inRow := strings.Cut(line, " → ")
		spans := markdown.Line{{Text: command, Style: cell.In(cell.Info)}}
		if inRow {
			spans = append(spans, markdown.Span{Text: " → " + output})
		}
		return spans
	}
	for mark, ink := range map[string]cell.Ink{"✓": cell.Good, "✗": cell.Bad} {
		if indent, rest, found := strings.Cut(line, mark); found && strings.TrimSpace(indent) == "" {
			return markdown.Line{{Text: indent + mark, Style: cell.In(ink).With(cell.Bold)}, {Text: rest}}
		}
	}
	return markdown.Line{{Text: line}}
}

// broken breaks a line that Markdown leaves too long, such as a command, between words if possible.
func broken(line markdown.Line, width int) []markdown.Line {
	const indent = "    "
	var lines []markdown.Line
	for width > 2*len(indent) && line.Width() > width {
		var head markdown.Line
		for head.Width()+cell.Width(line[0].Text) <= width {
			head, line = append(head, line[0]), line[1:]
		}
		text := cell.Head(line[0].Text, width-head.Width())
		if i := strings.LastIndexByte(text, ' '); head.Width()+i > width/2 {
			text = text[:i+1]
		}
		lines = append(lines, append(head, markdown.Span{Text: text, Style: line[0].Style}))
		line = append(markdown.Line{{Text: indent}, {Text: line[0].Text[len(text):], Style: line[0].Style}}, line[1:]...)
	}
	return append(lines, line)
}
