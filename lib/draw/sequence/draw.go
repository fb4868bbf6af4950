package sequence

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Sizes in cells.
const (
	timeWidth = 9
	minGap    = 9  // between two columns
	usualGap  = 26 // if there is room
	maxText   = 60
	arrowRoom = 7 // what an arrow needs besides its label
)

// places returns the position of each column, and the width of the diagram. It exceeds the given width only if there are
// too many columns.
func (p plan) places(width int) (xs []int, total int) {
	if len(p.columns) == 0 {
		return nil, 0
	}
	half := func(i int) int { return min(cell.Width(p.columns[i]), usualGap)/2 + 1 }
	last := len(p.columns) - 1
	gaps := make([]int, last+1) // to the right of each column
	for i := range last {
		gaps[i] = max(half(i)+half(i+1), minGap)
	}
	gaps[last] = half(last) + 1
	rows := slices.DeleteFunc(slices.Clone(p.rows), func(r row) bool { return r.kind == mark })
	slices.SortStableFunc(rows, func(a, b row) int { return max(a.to-a.from, a.from-a.to) - max(b.to-b.from, b.from-b.to) })
	for _, r := range rows {
		left := min(r.from, r.to)
		right := max(r.from, r.to, left+1)
		gaps[left] += max(min(cell.Width(r.text), maxText)+arrowRoom-sum(gaps[left:right]), 0)
	}
	first := timeWidth + half(0)
	for over := first + sum(gaps) - width; over > 0 && slices.Max(gaps) > minGap; over-- {
		gaps[slices.Index(gaps, slices.Max(gaps))]--
	}
	for rest := width - first - sum(gaps); rest > 0 && last > 0 && slices.Min(gaps[:last]) < usualGap; rest-- {
		gaps[slices.Index(gaps, slices.Min(gaps[:last]))]++
	}
	total = first
	for _, gap := range gaps {
		xs, total = append(xs, total), total+gap
	}
	return xs, total
}

func sum(numbers []int) (total int) {
	for _, n := range numbers {
		total += n
	}
	return total
}

// Draw draws the diagram without its title, scrolled by left columns and top rows. The names and the times stay in
// place. It returns how far the diagram can be scrolled, and scrolls no further.
func (d Diagram) Draw(r cell.Region, left, top int) (maxLeft, maxTop int) {
	p := d.plan()
	xs, width := p.places(r.W)
	maxLeft, maxTop = max(width-r.W, 0), max(len(p.rows)-(r.H-1), 0)
	left, top = min(max(left, 0), maxLeft), min(max(top, 0), maxTop)
	body := r.Sub(timeWidth, 0, r.W-timeWidth, r.H).Shift(timeWidth+left, 0, width, r.H)
	rows := p.rows[top:min(top+max(r.H-1, 0), len(p.rows))]
	for i, x := range xs {
		room := usualGap
		if i > 0 {
			room = min(room, x-xs[i-1]-1)
		}
		if i+1 < len(xs) {
			room = min(room, xs[i+1]-x-1)
		}
		name := cell.Middle(p.columns[i], room)
		body.Text(x-cell.Width(name)/2, 0, name, cell.In(cell.Title).With(cell.Bold), room)
		for y := range min(len(rows)+1, r.H-1) {
			body.Set(x, y+1, '│', cell.In(cell.Faint))
		}
	}
	for i, row := range rows {
		r.Right(timeWidth-1, i+1, row.time, cell.In(cell.Dim), timeWidth-1)
		if row.kind == mark {
			r.Tint(timeWidth, i+1, r.W-timeWidth, 1, cell.Band)
			r.Text(timeWidth, i+1, " ↯ "+row.text+" ", cell.In(cell.Bad).With(cell.Bold), r.W-timeWidth)
			continue
		}
		row.draw(body.Sub(0, i+1, width, 1), xs)
	}
	return maxLeft, maxTop
}

// Canvas returns the whole diagram without its title, in the given width.
func (d Diagram) Canvas(width int) *cell.Canvas {
	c := cell.New(width, len(d.plan().rows)+1)
	d.Draw(c.All(), 0, 0)
	return c
}

// draw draws an arrow, with its label next to the caller's column.
func (w row) draw(r cell.Region, xs []int) {
	line, ink, text := '╌', cell.Good, cell.In(cell.Good)
	switch w.kind {
	case request:
		line, ink, text = '─', cell.Accent, cell.In(cell.Title)
	case failure:
		ink, text = cell.Bad, cell.In(cell.Bad).With(cell.Bold)
	case silence:
		line, ink, text = '·', cell.Warn, cell.In(cell.Warn).With(cell.Bold)
	}
	from, to := xs[w.from], xs[w.to]
	left, right := min(from, to)+1, max(from, to)-1
	head, tip := '▶', right
	if to <= from {
		head, tip = '◀', left
	}
	if w.kind == silence {
		head = '✗'
	}
	for x := left; x <= right; x++ {
		r.Set(x, 0, line, cell.In(ink))
	}
	r.Set(tip, 0, head, cell.In(ink))
	if from == to { // between replicas that share a column
		right = append(xs[w.from+1:len(xs):len(xs)], r.W)[0] - 1
	}
	room := right - left - 1
	label := " " + w.text + " "
	if w.kind == request && cell.Width(label) > room { // the end of a path or a method matters most
		label = " " + cell.Middle(w.text, max(room-2, 1)) + " "
	}
	if cell.Width(label)+2 <= room {
		left, right, room = left+1, right-1, room-2
	}
	if (w.kind == request) == (from < to) || from == to {
		r.Text(left+1, 0, label, text, room)
	} else {
		r.Right(right, 0, label, text, room)
	}
}
