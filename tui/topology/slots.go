package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// pack returns as many parts as fit into a row, each as long as possible, with the spaces between them.
func pack(parts []part, width int) []line {
	for len(parts) > 0 {
		// Parts only take their last form, which has lost its figure, if they are alone.
		forms := 3
		if len(parts) == 1 {
			forms = len(parts[0].texts) + 1
		}
		for try := range forms {
			var out []line
			used := 0
			for i, p := range parts {
				text := p.texts[min(max(try-1, 0), len(p.texts)-1)]
				if i > 0 && p.rank == rankAmount {
					text = " " + text
				} else if i > 0 {
					text = "  "[min(try, 1):] + text
				}
				out, used = append(out, line{text, p.style}), used+cell.Width(text)
			}
			if used <= width {
				return out
			}
		}
		last := slices.MaxFunc(parts, func(a, b part) int { return a.rank - b.rank }).rank
		parts = slices.DeleteFunc(slices.Clone(parts), func(p part) bool { return p.rank == last })
	}
	return nil
}

// slot is the room for a label: a piece of its line, and the rows next to it if these are free.
type slot struct {
	x, y, w      int
	above, below bool
}

// slots returns the room for the labels of a scene. Lines that end in the same row share one.
func (s *scene) slots() map[[2]int]*slot {
	if s.room != nil {
		return s.room
	}
	s.room = map[[2]int]*slot{}
	var all []*slot
	taken := make([]bool, s.plan.W*s.plan.H)
	take := func(x, y, w int) bool {
		if y < 0 || y >= s.plan.H || x < 0 || x+w > s.plan.W {
			return false
		}
		cells := taken[y*s.plan.W+x:][:w]
		free := !slices.Contains(cells, true)
		for i := range cells {
			cells[i] = cells[i] || free
		}
		return free
	}
	for _, b := range s.plan.Boxes {
		for y := range b.H {
			take(b.X, b.Y+y, b.W)
		}
	}
	for _, f := range s.plan.Frames {
		for _, at := range outline(f.Rect, s.size.flat) {
			take(at.x, at.y, 1)
		}
	}
	lines := map[[2]int]bool{}
	for _, r := range s.plan.Routes {
		for _, step := range r.Steps {
			take(step.X, step.Y, 1)
			lines[[2]int{step.X, step.Y}] = true
		}
		if at := [2]int{r.LabelX, r.LabelY}; r.LabelW >= 3 && s.room[at] == nil {
			s.room[at] = &slot{x: r.LabelX, y: r.LabelY, w: r.LabelW}
			all = append(all, s.room[at])
		}
	}
	for _, o := range all { // a figure between two lines could belong to either
		o.above = !lines[[2]int{o.x, o.y - 2}] && take(o.x, o.y-1, o.w)
		o.below = !lines[[2]int{o.x, o.y + 2}] && take(o.x, o.y+1, o.w)
	}
	s.taken = taken
	return s.room
}

// writing is a text at its place in the plan.
type writing struct {
	x, y int
	line
}

// usualWidth contains the columns that parts of each rank can need, so that a label keeps its form if a figure gains a
// digit.
var usualWidth = [...]int{
	rankFault: 7, rankAmount: 6, rankErrors: 9, rankWaiting: 14, rankRate: 5, rankKind: 6, rankLatency: 9,
	rankDetail: 14, rankOrigin: 16,
}

// rows divides a label among the row above its line, the line, and the row below it. If it does not fit into one row,
// the most important part stays on the line.
func (o *slot) rows(parts []part) (rows [3][]part) {
	const above, on, below = 0, 1, 2
	need, first := -1, rankOrigin
	for _, p := range parts {
		need += usualWidth[p.rank] + 1
		first = min(first, p.rank)
	}
	for _, p := range parts {
		row := below
		switch {
		case need <= o.w, !o.above && !o.below, p.rank == first, p.rank == rankKind && first == rankRate:
			row = on
		case p.rank == rankAmount && o.w >= usualWidth[rankFault]+1+usualWidth[rankAmount]:
			row = on
		case !o.below, o.above && (p.rank == rankRate || p.rank == rankKind || p.rank == rankOrigin):
			row = above
		}
		rows[row] = append(rows[row], p)
	}
	return rows
}

// write returns the texts of a label at their places.
// A lone rate is written above a line that is short or thick, which it would hide.
func (o *slot) write(parts []part, thick bool) (out []writing) {
	const shortLine = 10
	rows := o.rows(parts)
	if isRate(parts) && o.above && (thick || o.w < shortLine) {
		rows = o.rows(parts[1:])
		rows[0] = parts[:1]
	}

	for row, parts := range rows {
		lines := pack(parts, o.w)
		if row == 1 && len(lines) > 0 && widthOf(lines)+2 <= o.w { // set off from the line
			lines = slices.Concat([]line{{text: " "}}, lines, []line{{text: " "}})
		}
		x := o.x + (o.w-widthOf(lines))/2
		for _, l := range lines {
			out = append(out, writing{x, o.y + row - 1, l})
			x += cell.Width(l.text)
		}
	}
	return out
}

// isRate reports whether a label is a rate with nothing but details.
func isRate(parts []part) bool {
	matters := func(p part) bool { return p.rank < rankDetail }
	return len(parts) > 0 && parts[0].rank == rankRate && !slices.ContainsFunc(parts[1:], matters)
}

func widthOf(lines []line) (w int) {
	for _, l := range lines {
		w += cell.Width(l.text)
	}
	return w
}
