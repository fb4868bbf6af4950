package cell

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/clipperhouse/displaywidth"
)

// Rect is a rectangle in a grid.
type Rect struct{ X, Y, W, H int }

// Contains reports whether a cell lies inside the rectangle.
func (r Rect) Contains(x, y int) bool { return x >= r.X && y >= r.Y && x < r.X+r.W && y < r.Y+r.H }

func (r Rect) intersect(o Rect) Rect {
	x, y := max(r.X, o.X), max(r.Y, o.Y)
	return Rect{x, y, max(min(r.X+r.W, o.X+o.W)-x, 0), max(min(r.Y+r.H, o.Y+o.H)-y, 0)}
}

// Region is a part of a canvas with its own coordinates. W and H are the size that callers should fill; anything
// outside the clip is not visible. The zero Region ignores everything that is drawn on it.
type Region struct {
	canvas *Canvas
	ox, oy int
	clip   Rect // in coordinates of the canvas
	W, H   int
}

// Sub returns a part of the region.
func (r Region) Sub(x, y, w, h int) Region {
	w, h = max(w, 0), max(h, 0)
	return Region{canvas: r.canvas, ox: r.ox + x, oy: r.oy + y, clip: r.clip.intersect(Rect{r.ox + x, r.oy + y, w, h}), W: w, H: h}
}

// Shift returns a region that shows a part of a larger area of w by h cells. The cell (x, y) of that area is at the top
// left corner of the region.
func (r Region) Shift(x, y, w, h int) Region {
	r.ox, r.oy, r.W, r.H = r.ox-x, r.oy-y, w, h
	return r
}

// Place returns the position of the region on its canvas.
func (r Region) Place() Rect { return Rect{r.ox, r.oy, r.W, r.H} }

func (r Region) cell(x, y int) *Cell {
	x, y = x+r.ox, y+r.oy
	if r.canvas == nil || !r.clip.Contains(x, y) {
		return nil
	}
	return &r.canvas.cells[y*r.canvas.width+x]
}

// Set draws one narrow character. If the style's background is Plain, the existing background stays.
func (r Region) Set(x, y int, c rune, s Style) {
	at := r.cell(x, y)
	if at == nil {
		return
	}
	r.unlink(x, y, at)
	if s.BG == Plain {
		s.BG = at.Style.BG
	}
	*at = Cell{Rune: c, Style: s}
}

// unlink clears the other half of a wide character before one half is overwritten.
func (r Region) unlink(x, y int, at *Cell) {
	index := (y+r.oy)*r.canvas.width + x + r.ox
	if at.Rune == Continued && x+r.ox > 0 {
		r.canvas.cells[index-1].Rune = ' '
	}
	if x+r.ox+1 < r.canvas.width && r.canvas.cells[index+1].Rune == Continued {
		r.canvas.cells[index+1].Rune = ' '
	}
}

// Stroke merges arms into a cell. If the cell already has a line, its style changes only if top is set.
func (r Region) Stroke(x, y int, arms Arms, s Style, top bool) {
	at := r.cell(x, y)
	if at == nil {
		return
	}
	if at.arms == 0 {
		r.Set(x, y, 0, s)
		at.arms = arms
		return
	}
	at.arms = at.arms.Merge(arms)
	if top {
		if s.BG == Plain {
			s.BG = at.Style.BG
		}
		at.Style = s
	}
}

// Rune returns the character at a position, or 0 if there is none.
func (r Region) Rune(x, y int) rune {
	if at := r.cell(x, y); at != nil && at.arms == 0 {
		return at.Rune
	}
	return 0
}

// Fill clears a rectangle and sets its background.
func (r Region) Fill(x, y, w, h int, background Ink) {
	for row := y; row < y+h; row++ {
		for column := x; column < x+w; column++ {
			if at := r.cell(column, row); at != nil {
				r.unlink(column, row, at)
				*at = Cell{Style: Style{BG: background}}
			}
		}
	}
}

// Tint changes the background of a rectangle and keeps the characters.
func (r Region) Tint(x, y, w, h int, background Ink) {
	for row := y; row < y+h; row++ {
		for column := x; column < x+w; column++ {
			if at := r.cell(column, row); at != nil {
				at.Style.BG = background
			}
		}
	}
}

// Text writes one line of text with at most limit columns, and returns the number of columns used. It removes control
// characters and escape sequences. If the text is cut off, it ends with "…".
func (r Region) Text(x, y int, text string, s Style, limit int) int {
	if limit <= 0 || text == "" {
		return 0
	}
	if simple(text) {
		if len(text) <= limit {
			for i := range len(text) {
				r.Set(x+i, y, rune(text[i]), s)
			}
			return len(text)
		}
	} else {
		text = Sanitize(text)
	}
	used, full := 0, Width(text) > limit
	for _, c := range text {
		w := runeWidth(c)
		if full && used+w > limit-1 {
			r.Set(x+used, y, '…', s)
			return used + 1
		}
		if w == 0 {
			continue
		}
		r.Set(x+used, y, c, s)
		if w == 2 {
			r.wide(x+used, y, s)
		}
		used += w
	}
	return used
}

// wide makes the cell after x the second half of the character at x, or clears both if there is no room.
func (r Region) wide(x, y int, s Style) {
	first, second := r.cell(x, y), r.cell(x+1, y)
	if second == nil {
		if first != nil {
			first.Rune = ' '
		}
		return
	}
	r.unlink(x+1, y, second)
	if first == nil {
		*second = Cell{Rune: ' ', Style: s}
		return
	}
	*second = Cell{Rune: Continued, Style: first.Style}
}

// Right writes text that ends before column x.
func (r Region) Right(x, y int, text string, s Style, limit int) int {
	w := min(Width(Sanitize(text)), limit)
	return r.Text(x-w, y, text, s, w)
}

// Center writes text in the middle of w columns.
func (r Region) Center(x, y, w int, text string, s Style) int {
	n := min(Width(Sanitize(text)), w)
	return r.Text(x+(w-n)/2, y, text, s, n)
}

func simple(text string) bool {
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return false
		}
	}
	return true
}

// Width returns the number of columns that a sanitized text needs.
func Width(text string) int {
	if simple(text) {
		return len(text)
	}
	n := 0
	for _, c := range text {
		n += runeWidth(c)
	}
	return n
}

func runeWidth(c rune) int {
	switch {
	case c >= ' ' && c <= '~':
		return 1
	case c >= 0x2500 && c <= 0x28ff: // boxes, blocks, shapes and braille, which are narrow in every properly configured terminal
		return narrowUnlessEmoji(c)
	}
	return displaywidth.Rune(c)
}

// narrowUnlessEmoji returns 2 for symbols that terminals draw as emoji.
func narrowUnlessEmoji(c rune) int {
	if c < 0x25fd {
		return 1
	}
	return displaywidth.Rune(c)
}

// Sanitize makes untrusted text safe to draw: it removes escape sequences, control characters and combining characters,
// and replaces tabs with spaces.
func Sanitize(text string) string {
	if simple(text) {
		return text
	}
	var b strings.Builder
	b.Grow(len(text))
	for i := 0; i < len(text); {
		c, size := utf8.DecodeRuneInString(text[i:])
		switch {
		case c == 0x1b || c == 0x9b:
			i += escapeLength(text[i:])
			continue
		case c == '\t':
			b.WriteString("  ")
		case c == '\n':
			b.WriteByte(' ')
		case c == utf8.RuneError && size <= 1:
			b.WriteRune('�')
		case unicode.IsControl(c), !unicode.IsPrint(c) && c != ' ' && !unicode.IsSpace(c), runeWidth(c) == 0:
		case unicode.IsSpace(c):
			b.WriteByte(' ')
		default:
			b.WriteRune(c)
		}
		i += size
	}
	return b.String()
}

// escapeLength returns the length of the escape sequence at the start of text.
func escapeLength(text string) int {
	start := 1
	introducer := byte('[')
	if text[0] == 0x1b {
		if len(text) < 2 {
			return len(text)
		}
		introducer, start = text[1], 2
	} else if len(text) > 1 { // 0x9b encoded as two bytes
		start = 2
	}
	switch introducer {
	case '[':
		for i := start; i < len(text); i++ {
			if text[i] >= 0x40 && text[i] <= 0x7e {
				return i + 1
			}
		}
		return len(text)
	case ']', 'P', '_', '^', 'X':
		for i := start; i < len(text); i++ {
			if text[i] == 0x07 {
				return i + 1
			}
			if text[i] == 0x1b && i+1 < len(text) && text[i+1] == '\\' {
				return i + 2
			}
		}
		return len(text)
	}
	return start
}
