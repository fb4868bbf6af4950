package cell

import (
	"strings"
	"unicode/utf8"
)

// Palette turns styles into escape sequences. The zero Palette only writes characters.
type Palette struct {
	// FG and BG are parameters of SGR sequences, such as "38;2;10;20;30"; "" is the terminal's default colour.
	FG, BG [Inks]string
	// FGAttr and BGAttr are attributes that replace colours in a palette without colours.
	FGAttr, BGAttr [Inks]Attr
	// ASCII restricts the output to ASCII characters.
	ASCII bool
	// Plain disables all escape sequences.
	Plain bool
}

// Attrs returns the attributes with which the palette shows a style.
func (p *Palette) Attrs(s Style) Attr { return s.Attr | p.FGAttr[s.FG] | p.BGAttr[s.BG] }

// Painted returns a cell as a palette shows it. With colours, a cell of a Bar is a block that leaves a gap to the row
// above, so that rows do not melt into each other.
func Painted(c Cell, p *Palette) Cell {
	if c.Style.Attr&Bar == 0 {
		return c
	}
	c.Style.Attr &^= Bar
	switch {
	case p.Plain || p.FG[c.Style.FG] == "":
	case p.ASCII:
		c.Style.BG = c.Style.FG
	default:
		c.Rune = '▇'
	}
	return c
}

func (p *Palette) sequence(b *strings.Builder, s Style) {
	b.WriteString("\x1b[0")
	attr := p.Attrs(s)
	for _, a := range [...]struct {
		attr Attr
		code string
	}{{Bold, ";1"}, {Italic, ";3"}, {Underline, ";4"}, {Reverse, ";7"}, {Strike, ";9"}} {
		if attr&a.attr != 0 {
			b.WriteString(a.code)
		}
	}
	if fg := p.FG[s.FG]; fg != "" {
		b.WriteByte(';')
		b.WriteString(fg)
	}
	if bg := p.BG[s.BG]; bg != "" {
		b.WriteByte(';')
		b.WriteString(bg)
	}
	b.WriteByte('m')
}

// Encode returns the canvas as lines of text with escape sequences and without trailing spaces.
func (c *Canvas) Encode(p *Palette) string {
	var b strings.Builder
	b.Grow(c.width*c.height*2 + 64)
	for y := range c.height {
		if y > 0 {
			b.WriteByte('\n')
		}
		p.writeCells(&b, p.trimmed(c.row(y)))
	}
	return b.String()
}

func (c *Canvas) row(y int) []Cell { return c.cells[y*c.width : (y+1)*c.width] }

// trimmed returns a row without the blank cells at its end.
func (p *Palette) trimmed(row []Cell) []Cell {
	for len(row) > 0 && row[len(row)-1].blank(p) {
		row = row[:len(row)-1]
	}
	return row
}

// writeCells writes adjacent cells. It starts and ends with the terminal's default style.
func (p *Palette) writeCells(b *strings.Builder, cells []Cell) {
	current := Style{}
	for x, cell := range cells {
		if cell.Rune == Continued && x > 0 && wideAt(cells[x-1].Rune) {
			continue
		}
		cell = Painted(cell, p)
		if cell.Style != current && !p.Plain {
			p.sequence(b, cell.Style)
			current = cell.Style
		}
		p.write(b, cell)
	}
	if current != (Style{}) {
		b.WriteString("\x1b[0m")
	}
}

func wideAt(c rune) bool { return c > 0x10ff && runeWidth(c) == 2 }

func (c Cell) blank(p *Palette) bool {
	const visible = Underline | Reverse | Strike
	return c.arms == 0 && (c.Rune == 0 || c.Rune == ' ') && (p.Plain || p.BG[c.Style.BG] == "" && p.Attrs(c.Style)&visible == 0)
}

func (p *Palette) write(b *strings.Builder, c Cell) {
	shown := c.Shown()
	if shown == Continued { // its first half was overwritten
		shown = ' '
	}
	if !p.ASCII || shown < utf8.RuneSelf {
		b.WriteRune(shown)
		return
	}
	wide := c.arms == 0 && wideAt(c.Rune)
	b.WriteByte(ASCII(shown))
	if wide {
		b.WriteByte(ASCII(shown))
	}
}

// ASCII returns the most similar ASCII character.
func ASCII(r rune) byte {
	if r < utf8.RuneSelf {
		return byte(r)
	}
	if b, ok := ascii[r]; ok {
		return b
	}
	if arms, ok := ArmsOf(r); ok {
		return asciiStroke(arms)
	}
	if isBraille := r >= 0x2800 && r <= 0x28ff; isBraille { // the dots of a curve
		return '.'
	}
	return '?'
}

func asciiStroke(a Arms) byte {
	horizontal := a.Of(East) != None || a.Of(West) != None
	vertical := a.Of(North) != None || a.Of(South) != None
	strongest := max(a.Of(North), a.Of(East), a.Of(South), a.Of(West))
	switch {
	case horizontal && vertical:
		return '+'
	case horizontal && strongest == Heavy:
		return '='
	case horizontal && strongest == Dashed:
		return '.'
	case horizontal:
		return '-'
	case strongest == Dashed:
		return ':'
	}
	return '|'
}

// ascii maps the characters that the dashboard draws. Symbols of different states stay different.
var ascii = func() map[rune]byte {
	table := map[rune]byte{}
	pairs := []rune("●*◐~◓~◑~◒~▲^✗x↯!■%▪.○o‖=┆:★@◆#◇+▶>◀<▼v•o…~→>←<↑^↓v↳>±+·.×x✓v▸>▾v" +
		"█#▓&▒+░.▁_▂_▃.▄-▅=▆+▇*⚡!µu–-—-“\"”\"’'│|▏|▎|▍|▌|▋|▊|▉|⏵>⏸=⟳@∅0≥>≤<◌.┊:▔-≡=")
	pairs = append(pairs, 'Σ', 'S', '▚', '%')
	pairs = append(pairs, []rune("▷}◁{═#║#╔#╗#╚#╝#╫#╪#▬#╍x")...)
	for i := 0; i+1 < len(pairs); i += 2 {
		table[pairs[i]] = byte(pairs[i+1])
	}
	return table
}()
