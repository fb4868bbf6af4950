package topology

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// look is the appearance of a box.
type look struct {
	title          cell.Style
	chosen, dimmed bool
}

func (v *View) drawBox(r cell.Region, i int, p Picture) {
	it, box := v.scene.items[i], v.scene.plan.Boxes[i]
	chosen := it == v.chosen()
	if p.Bare {
		it = it.bare()
	}
	b := r.Sub(box.X, box.Y, box.W, box.H)
	if it.repeated() {
		b.Text(0, (box.H-1)/2, it.repetition(v.scene.size), cell.In(cell.Dim), box.W)
		return
	}
	if it.topic() != nil {
		drawTopic(b, it)
		v.drawLagBeside(r, box.Rect, it.topic())
		return
	}

	n := it.worst()[0]
	l := look{title: cell.In(cell.Title).With(cell.Bold), chosen: chosen}
	l.dimmed = !it.matches(p.Filter) || v.outOfFocus(it) && n.severity == 0
	switch {
	case n.mark() == ghost || l.dimmed:
		l.title = cell.In(cell.Faint)
	case it.named(v.focus):
		l.title = cell.In(cell.Accent).With(cell.Bold | cell.Underline)
	case it.band == parked:
		l.title = cell.In(cell.Dim)
	}
	if it.continues {
		r.Text(box.X+box.W, box.Y+(box.H-1)/2, onwards, cell.In(cell.Dim), cell.Width(onwards))
	}

	if box.H < 3 {
		v.drawLine(b, it, n, l)
		return
	}
	drawFrame(b, it, n, l)
	if it.folded() {
		v.drawGroup(b, it, l.dimmed)
	} else {
		v.drawFacts(b, v.factsOf(it, n), l.dimmed)
	}
}

// drawFrame draws the edges of a box with its title. worst is its node that needs the most attention.
func drawFrame(b cell.Region, it *item, worst *node, l look) {
	border, weight := it.border(worst)
	switch {
	case l.chosen && border.FG == cell.Bad: // the node that was just broken stays red
		l.title = l.title.On(cell.Chosen)
	case l.chosen:
		border, weight = cell.In(cell.Focus).With(cell.Bold), cell.Heavy
	}
	b.Box(0, 0, b.W, b.H, weight, border)
	if border.FG == cell.Bad && !l.dimmed {
		b.Tint(1, 1, b.W-2, b.H-2, cell.Band)
	}
	drawTitle(b, it, worst, l)
}

// border returns the style and weight of the lines of a box.
func (it *item) border(worst *node) (cell.Style, cell.Weight) {
	border, weight := cell.In(cell.Faint), cell.Light
	switch {
	case worst.mark() == ghost:
		weight = cell.Dashed
	case worst.Health == telemetry.HealthMissing:
		border, weight = cell.In(cell.Bad), cell.Dashed
	case worst.severity == 3:
		border, weight = cell.In(cell.Bad).With(cell.Bold), cell.Heavy
	case worst.severity > 0:
		border = cell.In(cell.Warn)
	}
	if it.folded() && border.FG == cell.Bad && 2*it.count(3) < len(it.members) {
		border, weight = cell.In(cell.Warn), cell.Light // most of its nodes work
	}
	return border, weight
}

// drawTitle draws the top edge of a box: the symbol of a node in trouble, the name, and the role or number of nodes.
func drawTitle(b cell.Region, it *item, n *node, l look) {
	aside, room := it.role(), b.W-aroundName
	if it.folded() {
		aside = it.times()
		room -= 1 + cell.Width(aside)
	}
	name := cell.Middle(it.name(), room)
	pad := ""
	if !n.flagged() || cell.Width(name)+namePadding <= room {
		pad = " "
	}

	x := 1 + b.Text(1, 0, pad, cell.Style{}, 1)
	if n.flagged() {
		x += b.Text(x, 0, string(n.symbol())+" ", ink(n, l.dimmed), 2)
	}
	x += b.Text(x, 0, name, l.title, b.W-x-1)
	x += b.Text(x, 0, pad, cell.Style{}, b.W-x-1)

	style := cell.In(cell.Dim)
	if l.dimmed {
		style = cell.In(cell.Faint)
	}
	switch {
	case aside == "":
	case cell.Width(aside)+3 <= b.W-1-x:
		b.Right(b.W-2, 0, " "+aside+" ", style, b.W)
	case cell.Width(aside+pad) <= b.W-1-x && pad != "":
		b.Text(x, 0, aside+pad, style, b.W)
	case it.folded():
		b.Text(x-len(pad), 0, " "+aside, style, b.W)
	}
}

// drawFacts writes as many facts into a box as fit. Its lower edge takes one more, if that tells of trouble.
func (v *View) drawFacts(b cell.Region, facts []fact, dimmed bool) {
	y := 1
	for _, f := range facts {
		if y == b.H-1 {
			if f.isTrouble() {
				v.drawOnEdge(b, f)
			}
			return
		}

		x, text := 2, whole(b.W-3, f.texts...)
		if lastForm := f.texts[len(f.texts)-1]; text == "" || (text == lastForm && f.isTrouble()) {
			text = whole(b.W-2, f.texts...) // the margin gives way to its figure
			x = min(x, b.W-1-cell.Width(text))
		}
		if dimmed && f.faults == nil {
			f.style = cell.In(cell.Faint)
		}
		if text != "" {
			b.Text(x, y, text, f.style, b.W)
			v.lettering.name(f.faults...)
			y++
		}
	}
}

// drawOnEdge writes a fact into the lower edge of a box, if it fits.
func (v *View) drawOnEdge(b cell.Region, f fact) {
	if text := whole(b.W-2, f.texts...); text != "" {
		b.Text(1, b.H-1, fitting(b.W-2, " "+text+" ", text), f.style, b.W-2)
		v.lettering.name(f.faults...)
	}
}

// drawLine draws a node without a box: its name and, if there is room, its first fact.
func (v *View) drawLine(b cell.Region, it *item, n *node, l look) {
	switch {
	case l.chosen:
		b.Fill(0, 0, b.W, 1, cell.Chosen)
	case n.severity == 3:
		b.Fill(0, 0, b.W, 1, cell.Band)
	case it.band != parked:
		b.Fill(0, 0, b.W, 1, cell.Shadow)
	}
	x := 1
	if n.flagged() {
		x += b.Text(x, 0, string(n.symbol())+" ", ink(n, false), 2)
	}
	name := it.name()
	if it.folded() {
		name = cell.Middle(name, b.W-aroundName-1-cell.Width(it.times())) + " " + it.times()
	}
	x += b.Text(x, 0, cell.Middle(name, b.W-aroundName), l.title, b.W-x) + 1

	facts := v.factsOf(it, n)
	switch {
	case it.folded():
		facts = []fact{it.counts()}
	case len(facts) > 0 && facts[0].isTrouble():
	case it.band == parked:
		facts = []fact{say(cell.Faint, toolWord)}
	case it.machine != "" && it.role() != "": // it shows which container is the sidecar
		facts = append([]fact{say(cell.Dim, it.role())}, facts...)
	}
	v.drawFirst(b.Sub(x, 0, b.W-x, 1), facts)
}

// drawFirst writes the first fact that fits at the right of a row, and returns its columns. A figure never takes the
// place of trouble.
func (v *View) drawFirst(row cell.Region, facts []fact) int {
	for _, f := range facts {
		if text := whole(row.W, f.texts...); text != "" && f.isTrouble() == facts[0].isTrouble() {
			v.lettering.name(f.faults...)
			return row.Text(max(row.W-1-cell.Width(text), 0), 0, text, f.style, row.W)
		}
	}
	return 0
}

// drawTopic draws a topic with the messages that are published to it, and its lag.
func drawTopic(b cell.Region, it *item) {
	t := it.topic()
	title, border, lag := cell.In(cell.Role).With(cell.Bold), cell.In(cell.Faint), say(cell.Dim, "")
	if t.lag >= 0 {
		lag.texts[0] = "lag " + numfmt.Count(t.lag)
	} else if t.reported {
		lag.texts[0] = "lag ?"
	}
	if t.behind(t.lag) {
		border, lag.style = cell.In(cell.Warn), cell.In(cell.Warn).With(cell.Bold)
		title = lag.style
	}

	name := topicPrefix + " " + cell.Middle(t.name, b.W-aroundName)
	if b.H < 3 {
		used := b.Text(0, 0, name, title, b.W) + 1
		b.Text(used, 0, whole(b.W-used, lag.texts...), lag.style, b.W)
		return
	}
	b.Box(0, 0, b.W, b.H, cell.Light, border)
	b.Text(1, 0, fitting(b.W-2, " "+name+" ", name), title, b.W-2)

	before, after := "", ""
	if it.continued {
		before = "↳ "
	} else if it.continues {
		after = onwards
	}
	text := lag.texts[0]
	if text == "" {
		text = t.rate(b.W - 3 - cell.Width(before+after))
	}
	b.Text(2, 1, fitting(b.W-3, before+text+after, text), lag.style, b.W-3)
}

// drawLagBeside writes a large lag below or above a topic whose one row has no room for it.
func (v *View) drawLagBeside(r cell.Region, box cell.Rect, t *topic) {
	if box.H >= 3 || !t.behind(t.lag) {
		return
	}
	text := "lag " + numfmt.Count(t.lag)
	if cell.Width(topicPrefix+" "+t.name+" "+text) <= box.W {
		return
	}
	for _, y := range []int{box.Y + 1, box.Y - 1} {
		if y >= 0 && y < r.H && v.scene.free(box.X, y, cell.Width(text)) {
			r.Text(box.X, y, text, cell.In(cell.Warn).With(cell.Bold), box.W)
			return
		}
	}
}

// rate returns how many messages are published to a topic, or "" if that is not to be shown.
func (t *topic) rate(width int) string {
	if t.published < 0 {
		return ""
	}
	return fitting(width, numfmt.Count(t.published)+" msg/s", numfmt.Rate(t.published))
}
