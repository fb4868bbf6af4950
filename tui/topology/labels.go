package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// part is one figure of a label.
type part struct {
	texts []string // from long to short
	style cell.Style
	rank  int // if there is too little room, the part with the highest rank is left out first
}

// The ranks of parts.
const (
	rankFault = iota
	rankErrors
	rankWaiting
	rankRate
	rankKind
	rankLatency
	rankOrigin
)

// parts returns the figures of a load: 60/s  ✗ 26 %  p99 2.1s. The rate leaves out health checks, unless there
// is nothing else.
func (l load) parts() (out []part) {
	ink, about := cell.Plain, ""
	if l.sampled {
		about = "~"
	}
	rate := []string{about + numfmt.Rate(l.rate-l.chatter)}
	switch {
	case l.messages:
		rate = []string{about + numfmt.Count(l.rate) + " msg/s", rate[0]}
	case l.background():
		ink = cell.Faint
		rate = []string{about + numfmt.Rate(l.rate)}
		out = append(out, part{[]string{"checks"}, cell.In(ink), rankKind})
	case l.opaque == telemetry.ProtocolTLS:
		out = append(out, part{[]string{"TLS"}, cell.In(cell.Role), rankKind})
	case l.opaque != "":
		out = append(out, part{[]string{"unknown", "?"}, cell.In(cell.Role), rankKind})
	}
	out = append(out, part{rate, cell.In(ink), rankRate})
	if share := l.errors(); share > 0 {
		text, style := numfmt.Percent(share), cell.In(cell.Bad).With(cell.Bold)
		if l.neutral {
			style = cell.In(cell.Plain)
		} else if share < 0.01 || l.rejected {
			style = cell.In(cell.Warn)
		}
		texts := []string{"✗ " + text, "✗" + tight(text), "✗"}
		if l.rejected {
			texts = slices.Insert(texts, 0, text+" rejected")
		}
		out = append(out, part{texts, style, rankErrors})
	}
	if l.cancelled > 0 {
		texts := []string{numfmt.Rate(l.cancelled) + " cancelled", "cancels"}
		out = append(out, part{texts, cell.In(cell.Dim), rankKind})
	}
	switch {
	case l.waiting > 0:
		count, style := numfmt.Count(float64(l.waiting)), cell.In(cell.Dim)
		if l.waiting >= minWaiting && !l.neutral {
			style = cell.In(cell.Warn).With(cell.Bold)
		}
		out = append(out, part{[]string{count + " waiting " + numfmt.Seconds(l.wait), count + " waiting", count + " wait", "wait"}, style, rankWaiting})
	case l.p99 > 0 && !l.background():
		p99 := numfmt.Seconds(l.p99)
		if l.merged {
			p99 = "≤" + p99
		}
		out = append(out, part{[]string{"p99 " + p99, p99}, cell.In(cell.Dim), rankLatency})
	}
	return out
}

// parts returns the label of a line: its fault, and its requests or else its bytes.
func (s *stroke) parts() (out []part) {
	word := func(ink cell.Ink, texts ...string) part { return part{texts, cell.In(ink), rankRate} }
	switch {
	case len(s.faults) > 0:
		out = append(out, part{s.faultTexts(), cell.In(cell.Bad).With(cell.Bold), rankFault})
	case s.end != "":
		out = append(out, part{[]string{s.end}, cell.In(s.endInk).With(cell.Bold), rankFault})
	}
	text := numfmt.ByteRate(s.bytes)
	switch {
	case s.bare:
		return out
	case s.load.rate > 0 || s.load.waiting > 0 || s.load.failed > 0:
		if !s.declared {
			out = append(out, part{[]string{"+"}, cell.In(cell.Role), rankKind})
		}
		if s.decrypted {
			out = append(out, part{[]string{"HTTP"}, cell.In(cell.Role), rankKind})
		}
		return s.attributed(append(out, s.load.parts()...))
	case len(out) > 0:
		return out
	case s.unknown:
		return []part{word(cell.Warn, "not measured", "no data", "?")}
	case !s.observed:
		return []part{word(cell.Faint, "silent")}
	case s.bytes == 0:
		return []part{word(cell.Faint, "idle")}
	case !s.declared:
		return s.attributed([]part{word(cell.Role, "+"+text, text)})
	case s.load.opaque != "": // a stream without replies
		out = s.load.parts()[:1]
	}
	return s.attributed(append(out, word(cell.Plain, text)))
}

// attributed makes clear whose figures a label has if links share it. The links of different services have only their
// sum in common. If only one of several replicas uses a line, the label names it.
func (s *stroke) attributed(parts []part) []part {
	if len(s.callers) <= 1 {
		if len(s.working) != 1 {
			return parts
		}
		n := s.working[0]
		if !slices.ContainsFunc(s.replicas, func(o *node) bool { return o != n && o.family == n.family }) {
			return parts
		}
		texts := []string{"from " + n.Name}
		if _, number := numbered(n.Name); number != "" {
			texts = append(texts, "from #"+number)
		}
		return append(parts, part{texts, cell.In(cell.Dim), rankOrigin})
	}
	parts = slices.DeleteFunc(parts, func(p part) bool { return p.rank == rankLatency || p.rank == rankKind })
	for i, p := range parts {
		if p.rank == rankRate {
			parts[i].texts = []string{"Σ " + p.texts[0], "Σ" + p.texts[len(p.texts)-1]}
		}
	}
	return parts
}

func (s *stroke) faultTexts() []string {
	f := s.faults[0]
	sign, of := string(FaultSymbol(f.Kind)), ""
	if s.hurt < s.links { // the line also represents links without a fault
		of = fmt.Sprintf(" %d/%d", s.hurt, s.links)
	}
	detail := cmp.Or(f.Brief, f.Detail)
	if detail == "" && fault.TraitsOf(f.Kind).Cuts { // a cross alone would look like errors
		return []string{sign + " " + f.Kind + of, sign + " cut" + of, sign + of, sign}
	}
	if detail == "" {
		return []string{sign + " " + f.Kind + of, sign + of, sign}
	}
	return []string{sign + " " + f.Kind + " " + detail + of, sign + " " + strings.ReplaceAll(detail, " ", "") + of, sign + " " + f.Kind + of, sign + of, sign}
}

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
				if i > 0 {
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

// usualWidth contains the columns that parts of each rank can need, so that a label keeps its form if a figure gains a digit.
var usualWidth = [...]int{
	rankFault: 13, rankErrors: 7, rankWaiting: 14, rankRate: 5, rankKind: 6, rankLatency: 9, rankOrigin: 16,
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
		case !o.below, o.above && (p.rank == rankRate || p.rank == rankKind || p.rank == rankOrigin):
			row = above
		}
		rows[row] = append(rows[row], p)
	}
	return rows
}

// write returns the texts of a label at their places.
func (o *slot) write(parts []part) (out []writing) {
	for row, parts := range o.rows(parts) {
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

func widthOf(lines []line) (w int) {
	for _, l := range lines {
		w += cell.Width(l.text)
	}
	return w
}

// brief returns the figures of a load as one text, for a box.
func (l load) brief(width int) (text string, ink cell.Ink) {
	if l.rate == 0 && l.waiting == 0 || l.background() {
		return "", cell.Plain
	}
	if l.merged {
		l.p99 = 0 // it is that of one caller
	}
	for _, p := range pack(l.parts(), width) {
		text += p.text
		if p.style.FG == cell.Bad || p.style.FG == cell.Warn {
			ink = cell.Warn
		}
	}
	return text, ink
}
