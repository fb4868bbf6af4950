// Package markdown formats Markdown for a terminal, as lines of styled text with a maximum width. It supports what
// guides and READMEs use: headings, lists, code, quotes, tables and links.
//
//	lines := markdown.Set("# Title\n\nSome *words*", 80)
package markdown

import (
	"fmt"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	tables "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/text"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Span is text with one style, without control characters.
type Span struct {
	Text  string
	Style cell.Style
}

// Line is a line on the terminal.
type Line []Span

// Width returns the number of columns of the line.
func (l Line) Width() int {
	n := 0
	for _, s := range l {
		n += cell.Width(s.Text)
	}
	return n
}

// Draw draws the line at a position, as far as there is room.
func (l Line) Draw(r cell.Region, x, y int) {
	for _, s := range l {
		x += r.Text(x, y, s.Text, s.Style, r.W-x)
	}
}

// minWidth is the minimum width for wrapping text.
const minWidth = 8

// Set formats a text as lines. It does not break words or code, so a line can be longer than width.
func Set(source string, width int) []Line {
	s := setter(source)
	parser := goldmark.New(goldmark.WithExtensions(extension.Table, extension.Strikethrough)).Parser()
	return s.blocks(parser.Parse(text.NewReader(s)), max(width, minWidth), false)
}

// Canvas returns a canvas that contains the lines and is just large enough for them.
func Canvas(lines []Line) *cell.Canvas {
	width := 0
	for _, l := range lines {
		width = max(width, l.Width())
	}
	canvas := cell.New(width, len(lines))
	for y, l := range lines {
		l.Draw(canvas.All(), 0, y)
	}
	return canvas
}

// Styles of everything except normal text.
var (
	title   = cell.In(cell.Title).With(cell.Bold)
	heading = cell.In(cell.Accent).With(cell.Bold)
	code    = cell.In(cell.Info)
	quiet   = cell.In(cell.Dim)
	address = cell.In(cell.Dim).With(cell.Underline)
)

// setter holds the text that the parser's nodes refer to.
type setter []byte

// blocks formats the children of a node, one below the other. If tight is set, there are no empty lines between them.
func (s setter) blocks(parent ast.Node, width int, tight bool) []Line {
	var lines []Line
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		block := s.block(n, max(width, minWidth))
		if len(block) == 0 {
			continue
		}
		if len(lines) > 0 && !tight {
			lines = append(lines, nil)
		}
		lines = append(lines, block...)
	}
	return lines
}

func (s setter) block(n ast.Node, width int) []Line {
	switch n := n.(type) {
	case *ast.Heading:
		switch n.Level {
		case 1:
			return s.words(n, width, title)
		case 2:
			return behind(s.words(n, width-2, heading), Span{"▸ ", heading}, Span{"  ", heading})
		}
		return s.words(n, width, heading)
	case *ast.Paragraph, *ast.TextBlock:
		return s.words(n, width, cell.Style{})
	case *ast.FencedCodeBlock:
		if string(n.Language(s)) == "diff" {
			return s.diff(n)
		}
		return s.verbatim(n, code, "  ")
	case *ast.CodeBlock:
		return s.verbatim(n, code, "  ")
	case *ast.HTMLBlock:
		if n.HTMLBlockType == ast.HTMLBlockType2 { // a comment
			return nil
		}
		return s.verbatim(n, quiet, "")
	case *ast.Blockquote:
		bar := Span{"│ ", quiet}
		return behind(s.blocks(n, width-2, false), bar, bar)
	case *ast.List:
		return s.list(n, width)
	case *ast.ThematicBreak:
		return []Line{{{"────────", quiet}}}
	case *tables.Table:
		return s.table(n, width)
	}
	return s.blocks(n, width, false)
}

// behind puts one span in front of the first line, and another in front of the others.
func behind(lines []Line, first, others Span) []Line {
	for i, l := range lines {
		before := others
		if i == 0 {
			before = first
		}
		lines[i] = append(Line{before}, l...)
	}
	return lines
}

func (s setter) verbatim(n ast.Node, style cell.Style, indent string) []Line {
	var lines []Line
	for i := range n.Lines().Len() {
		segment := n.Lines().At(i)
		lines = append(lines, Line{{indent + cell.Sanitize(strings.TrimRight(string(segment.Value(s)), "\r\n")), style}})
	}
	return lines
}

// diff formats code whose added and removed lines begin with a sign.
func (s setter) diff(n ast.Node) []Line {
	lines := s.verbatim(n, cell.Style{}, "  ")
	for _, l := range lines {
		switch {
		case strings.HasPrefix(l[0].Text, "  +"):
			l[0].Style = cell.In(cell.Good)
		case strings.HasPrefix(l[0].Text, "  -"):
			l[0].Style = cell.In(cell.Bad)
		}
	}
	return lines
}

func (s setter) list(l *ast.List, width int) []Line {
	var lines []Line
	number := l.Start
	for item := l.FirstChild(); item != nil; item = item.NextSibling() {
		mark := "• "
		if l.IsOrdered() {
			mark = fmt.Sprintf("%d. ", number)
			number++
		}
		space := Span{Text: strings.Repeat(" ", cell.Width(mark))}
		content := s.blocks(item, width-len(space.Text), l.IsTight)
		if len(content) == 0 {
			content = []Line{nil}
		}
		if len(lines) > 0 && !l.IsTight {
			lines = append(lines, nil)
		}
		lines = append(lines, behind(content, Span{Text: mark}, space)...)
	}
	return lines
}
