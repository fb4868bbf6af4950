package markdown

import (
	"strings"

	"github.com/yuin/goldmark/ast"
	tables "github.com/yuin/goldmark/extension/ast"
	"github.com/yuin/goldmark/util"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// words formats the text of a paragraph.
func (s setter) words(n ast.Node, width int, style cell.Style) []Line {
	f := flow{width: width}
	s.inline(n, style, &f)
	f.place()
	if f.used > 0 {
		f.feed()
	}
	return f.lines
}

func (s setter) inline(parent ast.Node, style cell.Style, f *flow) {
	for n := parent.FirstChild(); n != nil; n = n.NextSibling() {
		switch n := n.(type) {
		case *ast.Text:
			f.add(s.plain(n), style)
			switch {
			case n.HardLineBreak():
				f.place()
				f.feed()
			case n.SoftLineBreak():
				f.add(" ", style)
			}
		case *ast.String:
			f.add(string(n.Value), style)
		case *ast.CodeSpan:
			s.inline(n, code, f)
		case *ast.Emphasis:
			attr := cell.Italic
			if n.Level > 1 {
				attr = cell.Bold
			}
			s.inline(n, style.With(attr), f)
		case *tables.Strikethrough:
			s.inline(n, style.With(cell.Strike), f)
		case *ast.Link:
			s.inline(n, cell.In(cell.Accent), f)
			f.add(" "+string(n.Destination), address)
		case *ast.Image:
			s.inline(n, cell.In(cell.Accent), f)
			f.add(" "+string(n.Destination), address)
		case *ast.AutoLink:
			f.add(string(n.URL(s)), address)
		case *ast.RawHTML:
			for i := range n.Segments.Len() {
				segment := n.Segments.At(i)
				f.add(string(segment.Value(s)), quiet)
			}
		default:
			s.inline(n, style, f)
		}
	}
}

// plain returns a text with Markdown escapes and HTML entities replaced. Code stays as it is.
func (s setter) plain(n *ast.Text) string {
	value := n.Segment.Value(s)
	if !n.IsRaw() {
		value = util.ResolveEntityNames(util.ResolveNumericReferences(util.UnescapePunctuations(value)))
	}
	return string(value)
}

// flow wraps words at a maximum width.
type flow struct {
	width int
	lines []Line
	line  Line
	used  int  // columns used in line
	word  Line // the current word, which may contain several styles
}

func (f *flow) add(text string, style cell.Style) {
	text = cell.Sanitize(text)
	for {
		before, after, found := strings.Cut(text, " ")
		if before != "" {
			f.word = append(f.word, Span{before, style})
		}
		if !found {
			return
		}
		f.place()
		text = after
	}
}

// place appends the word to the line, or starts a new line if it does not fit.
func (f *flow) place() {
	width := f.word.Width()
	if width == 0 {
		return
	}
	if f.used > 0 && f.used+1+width > f.width {
		f.feed()
	}
	if f.used > 0 {
		space := Span{Text: " "}
		if before := f.line[len(f.line)-1].Style; before == f.word[0].Style {
			space.Style = before
		}
		f.line = append(f.line, space)
		f.used++
	}
	f.line, f.used, f.word = append(f.line, f.word...), f.used+width, nil
}

func (f *flow) feed() { f.lines, f.line, f.used = append(f.lines, f.line), nil, 0 }

// between separates the columns of a table.
const between = 2

// table formats a table. If it is too wide, the text in the widest columns is wrapped.
func (s setter) table(t *tables.Table, width int) []Line {
	var widths []int
	for row := t.FirstChild(); row != nil; row = row.NextSibling() {
		i := 0
		for c := row.FirstChild(); c != nil; c = c.NextSibling() {
			if i == len(widths) {
				widths = append(widths, 1)
			}
			for _, l := range s.words(c, 1<<16, cell.Style{}) {
				widths[i] = max(widths[i], l.Width())
			}
			i++
		}
	}
	fit(widths, width-between*(len(widths)-1))
	var lines []Line
	for row := t.FirstChild(); row != nil; row = row.NextSibling() {
		style := cell.Style{}
		if row.Kind() == tables.KindTableHeader {
			style = heading
		}
		lines = append(lines, s.row(row, widths, style)...)
		if row.Kind() == tables.KindTableHeader {
			var rule Line
			for i, w := range widths {
				if i > 0 {
					rule = append(rule, Span{Text: strings.Repeat(" ", between)})
				}
				rule = append(rule, Span{strings.Repeat("─", w), quiet})
			}
			lines = append(lines, rule)
		}
	}
	return lines
}

// fit reduces the widest columns until all fit, but none below minWidth.
func fit(widths []int, room int) {
	total := 0
	for _, w := range widths {
		total += w
	}
	for ; total > room; total-- {
		widest := 0
		for i, w := range widths {
			if w > widths[widest] {
				widest = i
			}
		}
		if widths[widest] <= minWidth {
			return
		}
		widths[widest]--
	}
}

func (s setter) row(row ast.Node, widths []int, style cell.Style) []Line {
	var lines []Line
	x, i := 0, 0
	for c := row.FirstChild(); c != nil; c = c.NextSibling() {
		for y, l := range s.words(c, widths[i], style) {
			if y == len(lines) {
				lines = append(lines, nil)
			}
			if space := x - lines[y].Width(); space > 0 {
				lines[y] = append(lines[y], Span{Text: strings.Repeat(" ", space)})
			}
			lines[y] = append(lines[y], l...)
		}
		x += widths[i] + between
		i++
	}
	return lines
}
