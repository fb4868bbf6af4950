package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// legends returns what the reader needs to know about the picture, from long to short, or nothing.
func (v *View) legends() []string {
	var long, short []string
	s := v.scene
	switch {
	case s.neighbours > 0:
		long = append(long, plural.Count(s.neighbours, "more neighbour")+" of "+s.centre+" not shown")
		short = append(short, plural.Count(s.neighbours, "more neighbour"))
	case s.centre != "" && len(s.routes) == 0:
		long, short = append(long, "no links seen to or from "+s.centre), append(short, "no links seen")
	case s.centre != "":
		long, short = append(long, "the neighbours of "+s.centre), append(short, "its neighbours")
	}
	if silent := v.memory.silent; silent > 0 {
		long = append(long, plural.Count(silent, "silent link")+" not shown")
		short = append(short, fmt.Sprintf("+%d silent", silent))
	}
	if v.memory.unmeasured && slices.ContainsFunc(s.routes, func(b *bundle) bool { return b.peers }) {
		long, short = append(long, "links in the cluster not measured"), append(short, "not measured")
	}
	if s.omitted > 0 {
		long = append(long, fmt.Sprintf("%d more not shown", s.omitted))
		short = append(short, fmt.Sprintf("+%d more", s.omitted))
	}
	if s.size.flat && len(s.plan.Frames) > 0 {
		long, short = append(long, "[ ] one machine"), append(short, "[ ] one machine")
	}
	if slices.ContainsFunc(s.routes, (*bundle).pulled) {
		long, short = append(long, "▷ pulled by the receiver"), append(short, "▷ pulled")
	}
	if slices.ContainsFunc(s.items, func(it *item) bool { return it.topic() != nil }) {
		long, short = append(long, topicPrefix+" topic on the brokers"), append(short, topicPrefix+" topic")
	}
	if len(long) == 0 {
		return nil
	}
	return []string{strings.Join(long, "   "), strings.Join(short, "  ")}
}

// drawLegend writes the legend into a free corner, but not into the row that is used.
func (v *View) drawLegend(r cell.Region, used int) {
	rows := slices.DeleteFunc([]int{r.H - 1, 0}, func(y int) bool { return y == used })
	v.drawAtSide(r, v.legends(), cell.In(cell.Dim), rows)
}

// drawAtSide writes the first text that fits at the right or the left end of one of the rows, where the picture leaves
// the window free. It returns the text's row, or -1.
func (v *View) drawAtSide(r cell.Region, texts []string, style cell.Style, rows []int) (row int) {
	for _, text := range texts {
		w := cell.Width(text) + 2
		for _, y := range rows {
			for _, x := range []int{r.W - w, 0} {
				if w <= r.W && v.scene.free(x-v.ox, y-v.oy, w) {
					r.Text(x+1, y, text, style, w)
					return y
				}
			}
		}
	}
	return -1
}

// free reports whether a part of a row has no box, line, frame or label. It can be outside the plan.
func (s *scene) free(x, y, w int) bool {
	s.slots()
	from, to := max(x, 0), min(x+w, s.plan.W)
	return y < 0 || y >= s.plan.H || from >= to || !slices.Contains(s.taken[y*s.plan.W:][from:to], true)
}
