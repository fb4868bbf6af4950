package pane

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// column is a column of a table. If there is too little room, the columns with the highest rank are left out first.
type column struct {
	title string
	width int
	right bool
	rank  int
	grow  bool // takes the remaining width
	draw  func(r cell.Region, x, y, w, row int, base cell.Style)
}

func textColumn(title string, width, rank int, right bool, value func(row int) (string, cell.Style)) column {
	return column{title: title, width: width, rank: rank, right: right, draw: func(r cell.Region, x, y, w, row int, base cell.Style) {
		text, style := value(row)
		style.BG = base.BG
		if right {
			r.Right(x+w, y, text, style, w)
		} else {
			r.Text(x, y, text, style, w)
		}
	}}
}

// widest returns the width of a column: that of its title or its longest text.
func widest[T any](rows []T, title string, text func(T) string) int {
	width := cell.Width(title)
	for _, row := range rows {
		width = max(width, cell.Width(text(row)))
	}
	return width
}

// share returns the widths of two columns in the room for both. A narrow one leaves its half to the other.
func share(first, second, room int) (int, int) {
	first = min(first, max(room/2, room-second))
	return first, min(second, room-first)
}

// table draws rows below titles, highlights the selected row (-1 for none), and returns the first visible row.
func table(r cell.Region, columns []column, rows, selected int, scroll *Scroll) (first int) {
	columns = fit(columns, r.W-2)
	x := 1
	for _, c := range columns {
		title, style := c.title, cell.In(cell.Dim)
		if title != "" && title == scroll.Sorted {
			title, style = title+"▾", cell.In(cell.Focus).With(cell.Bold)
		}
		if c.right {
			r.Right(x+c.width, 0, title, style, c.width)
		} else {
			r.Text(x, 0, title, style, c.width)
		}
		x += c.width + 2
	}
	body := r.Sub(0, 1, r.W, r.H-1)
	if selected >= 0 {
		scroll.reveal(selected, body.H)
	}
	first = scroll.fromStart(rows, body.H)
	for y := 0; y < body.H && first+y < rows; y++ {
		base := cell.Style{}
		if first+y == selected {
			base.BG = cell.Chosen
			body.Fill(0, y, body.W, 1, cell.Chosen)
			body.Set(0, y, '▸', cell.In(cell.Focus).On(cell.Chosen))
		}
		x := 1
		for _, c := range columns {
			c.draw(body, x, y, c.width, first+y, base)
			x += c.width + 2
		}
	}
	bar(body, first, rows)
	return first
}

// tailTable is like table for a list that follows new entries, whose marked row is counted from its end.
func tailTable(r cell.Region, columns []column, rows int, scroll *Scroll) (first int) {
	first, selected := scroll.fromEnd(rows, r.H-1), -1
	if scroll.Row > 0 {
		selected = rows - scroll.Row
	}
	table(r, columns, rows, selected, &Scroll{Back: first})
	return first
}

// fit leaves out columns until the others have enough room, and distributes the remaining width among those that grow.
func fit(columns []column, width int) []column {
	out := append([]column(nil), columns...)
	total := func() int {
		n := -2
		for _, c := range out {
			n += c.width + 2
		}
		return n
	}
	for len(out) > 1 && total() > width {
		worst := 0
		for i, c := range out {
			if c.rank >= out[worst].rank {
				worst = i
			}
		}
		out = append(out[:worst], out[worst+1:]...)
	}
	if len(out) == 1 {
		out[0].width = max(min(out[0].width, width), 0)
		return out
	}
	rest := width - total()
	growing := 0
	for _, c := range out {
		if c.grow {
			growing++
		}
	}
	for i := range out {
		if out[i].grow && growing > 0 {
			part := rest / growing
			out[i].width += part
			rest -= part
			growing--
		}
	}
	return out
}
