package topology

import (
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
)

// Picture determines how a frame is drawn.
type Picture struct {
	// Phase is the current step of the animation, which moves the dots.
	Phase int
	// Still hides the dots.
	Still bool
	// Filter dims nodes that do not contain it in their name, service, kind or role.
	Filter string
	// Bare leaves out all figures and what follows from them, such as marks and moving dots, for an open question.
	Bare bool
	// Spark returns a node's recent processor usage, for boxes with enough room; nil disables sparklines.
	Spark func(node string) []float64
}

// Draw draws the topology into a region. Of a project that is too large for it, it draws a list of the nodes, and the
// selected one with its neighbours.
func (v *View) Draw(r cell.Region, p Picture) {
	v.whole, v.last = r.Place(), r.Place()
	clear(v.members)
	if r.W < 1 || r.H < 1 {
		return
	}
	if len(v.memory.order) == 0 {
		r.Center(0, r.H/2, r.W, "waiting for the first data", cell.In(cell.Dim))
		return
	}

	v.scene, v.key = v.sceneFor(r.W, r.H)
	if v.scene == nil {
		r = v.drawList(r, p)
		v.last = r.Place()
		v.scene, v.key = v.closeUpFor(r.W, r.H)
	}

	v.frame(r.W, r.H)
	world := r.Shift(-v.ox, -v.oy, v.scene.plan.W, v.scene.plan.H)
	for i := range v.scene.items {
		v.drawBox(world, i, p)
	}
	v.drawLinks(world, p)
	v.scene.drawMachines(world)
	v.drawLegend(r)
	v.drawEdges(r)
}

// Fits reports whether the whole topology can be drawn in the given size.
func (v *View) Fits(width, height int) bool {
	if width < 1 || height < 1 || len(v.memory.order) == 0 {
		return false
	}
	s, _ := v.sceneFor(width, height)
	return s != nil && s.plan.W <= width && s.plan.H <= height
}

// drawEdges shows in which directions the topology continues outside the window.
func (v *View) drawEdges(r cell.Region) {
	s := cell.In(cell.Accent).With(cell.Bold)
	plan := v.scene.plan
	if v.panX > 0 {
		r.Set(0, r.H/2, '◀', s)
	}
	if v.panX < plan.W-r.W {
		r.Set(r.W-1, r.H/2, '▶', s)
	}
	if v.panY > 0 {
		r.Set(r.W/2, 0, '▲', s)
	}
	if v.panY < plan.H-r.H {
		r.Set(r.W/2, r.H-1, '▼', s)
	}
}

func (n *node) matches(filter string) bool {
	if filter == "" {
		return true
	}
	filter = strings.ToLower(filter)
	for _, word := range []string{n.Name, n.Service, n.Kind, n.Role, n.mark().Word} {
		if strings.Contains(strings.ToLower(word), filter) {
			return true
		}
	}
	return false
}

func (v *View) drawBox(r cell.Region, i int, p Picture) {
	it, box := v.scene.items[i], v.scene.plan.Boxes[i]
	chosen := it == v.chosen()
	if p.Bare {
		it, p.Spark = it.bare(), nil
	}
	if it.repeated() {
		r.Text(box.X, box.Y+(box.H-1)/2, it.repetition(v.scene.size), cell.In(cell.Dim), box.W)
		return
	}
	if it.topic() != nil {
		drawTopic(r.Sub(box.X, box.Y, box.W, box.H), it)
		return
	}
	n := it.worst()[0]
	mark := n.mark()
	dimmed := !it.matches(p.Filter) || v.outOfFocus(it) && n.severity == 0
	title := cell.In(cell.Title).With(cell.Bold)
	if mark == ghost || dimmed {
		title = cell.In(cell.Faint)
	} else if it.named(v.focus) {
		title = cell.In(cell.Accent).With(cell.Bold | cell.Underline)
	}
	if it.continues {
		r.Text(box.X+box.W, box.Y+(box.H-1)/2, onwards, cell.In(cell.Dim), cell.Width(onwards))
	}
	name := it.name()
	b := r.Sub(box.X, box.Y, box.W, box.H)
	if box.H < 3 {
		v.drawLine(b, it, n, name, title, chosen)
		return
	}
	border, weight := it.border(n)
	switch {
	case chosen && border.FG == cell.Bad: // the node that was just broken stays red
		title = title.On(cell.Chosen)
	case chosen:
		border, weight = cell.In(cell.Focus).With(cell.Bold), cell.Heavy
	}
	b.Box(0, 0, b.W, b.H, weight, border)
	if border.FG == cell.Bad && !dimmed {
		b.Tint(1, 1, b.W-2, b.H-2, cell.Band)
	}
	drawTitle(b, it, n, name, title, dimmed || mark == ghost)
	inner := b.Sub(2, 1, b.W-4, b.H-2)
	if it.folded() {
		if b.W < it.listWidth()+namePadding {
			inner = b.Sub(1, 1, b.W-2, b.H-2)
		}
		v.drawGroup(inner, it, dimmed)
		drawInnerFaults(b.Sub(1, b.H-1, b.W-2, 1), it, v.memory.innerFaults(it))
		return
	}
	rows := inner.H
	if p.Spark != nil && b.H >= maxBoxHeight && n.present && !n.outsider {
		rows--
		drawSpark(inner.Sub(0, rows, inner.W, 1), p.Spark(n.Name))
	}
	for y, line := range v.lines(it, n, inner.W, rows) {
		if dimmed {
			line.style = cell.In(cell.Faint)
		}
		inner.Text(0, y, line.text, line.style, inner.W)
	}
}

// drawTitle draws the top edge of a box: the symbol of its worst node, its name, and its role or number of nodes.
func drawTitle(b cell.Region, it *item, n *node, name string, style cell.Style, faint bool) {
	roles := []string{}
	room := b.W - aroundName
	switch symbol := string(RoleSymbol(n.Role)); {
	case it.folded():
		roles = append(roles, it.times())
		room -= 1 + cell.Width(it.times())
	case n.Role == "" || n.Role == n.Name:
	case RoleSymbol(n.Role) != 0:
		roles = append(roles, symbol+" "+n.Role, n.Role, symbol)
	default:
		roles = append(roles, n.Role)
	}
	name = cell.Middle(name, room)
	pad := ""
	if cell.Width(name)+namePadding <= room {
		pad = " "
	}
	x := 1 + b.Text(1, 0, pad, cell.Style{}, 1)
	b.Set(x, 0, n.symbol(), ink(n, false).With(cell.Bold))
	x += 1 + b.Text(x+1, 0, " ", cell.Style{}, b.W-x-2)
	x += b.Text(x, 0, name, style, b.W-x-1)
	x += b.Text(x, 0, pad, cell.Style{}, b.W-x-1)
	roleStyle := cell.In(cell.Role)
	if faint {
		roleStyle = cell.In(cell.Faint)
	}
	for _, role := range roles {
		if cell.Width(role)+3 <= b.W-1-x {
			b.Right(b.W-2, 0, " "+role+" ", roleStyle, b.W)
			return
		}
	}
	if it.folded() {
		b.Text(x-len(pad), 0, " "+it.times()+pad, roleStyle, b.W)
	}
}

// drawSpark draws a node's processor usage over time, if anything is known about it.
func drawSpark(r cell.Region, values []float64) {
	if !slices.ContainsFunc(values, func(v float64) bool { return !math.IsNaN(v) }) {
		return
	}
	x := r.Text(0, 0, "cpu ", cell.In(cell.Faint), r.W)
	timeplot.Spark(r, x, 0, r.W-x, condensed(values, r.W-x), cell.In(cell.First))
}

// condensed returns n values: the means of equal parts of a series, or NaN for a part without any known value.
func condensed(values []float64, n int) []float64 {
	if len(values) <= n || n < 1 {
		return timeplot.Stretch(values, n)
	}
	means := make([]float64, n)
	for i := range means {
		sum, known := 0.0, 0.0
		for _, v := range values[i*len(values)/n : (i+1)*len(values)/n] {
			if !math.IsNaN(v) {
				sum += v
				known++
			}
		}
		means[i] = sum / known
	}
	return means
}

// border returns the style and weight of the lines of a box. worst is its node that needs the most attention.
func (it *item) border(worst *node) (cell.Style, cell.Weight) {
	mark := worst.mark()
	border, weight := cell.In(cell.Border), cell.Light
	switch {
	case mark == ghost:
		border, weight = cell.In(cell.Faint), cell.Dashed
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

// drawLine draws a node without a box: a symbol, its name and, if there is room, a statistic.
func (v *View) drawLine(b cell.Region, it *item, n *node, name string, title cell.Style, chosen bool) {
	if chosen {
		b.Fill(0, 0, b.W, 1, cell.Chosen)
		title = title.On(cell.Chosen)
	}
	b.Set(1, 0, n.symbol(), ink(n, false).With(cell.Bold))
	if it.folded() {
		name = cell.Middle(name, b.W-aroundName-1-cell.Width(it.times())) + " " + it.times()
	}
	used := b.Text(3, 0, cell.Middle(name, b.W-aroundName), title, b.W-3) + 3
	if it.folded() {
		if n.severity > 0 {
			drawCounts(b, used+1, it, b.W-used-1)
		} else {
			drawInnerFaults(b.Sub(used, 0, b.W-used, 1), it, v.memory.innerFaults(it))
		}
		return
	}
	lines := v.lines(it, n, b.W-used-2, 1)
	if it.knownByRole(n) && cell.Width(n.Role) <= b.W-used-2 {
		lines = []line{{n.Role, cell.In(cell.Role)}}
	}
	if len(lines) > 0 && cell.Width(lines[0].text) <= b.W-used-2 {
		b.Right(b.W-1, 0, lines[0].text, lines[0].style, b.W-used-2)
	}
}

// knownByRole reports whether a node's role is more useful than its statistics: on a machine, it shows which
// container is the sidecar.
func (it *item) knownByRole(n *node) bool {
	healthy := n.present && n.severity == 0 && len(n.faults) == 0
	return it.machine != "" && healthy && n.Role != "" && n.Role != n.Name
}

// drawTopic draws a topic with the messages that are published to it, and its lag.
func drawTopic(b cell.Region, it *item) {
	t := it.topic()
	style, lag, lagStyle := cell.In(cell.Role), "", cell.In(cell.Dim)
	if t.behind(t.lag) {
		style, lagStyle = cell.In(cell.Warn), cell.In(cell.Warn).With(cell.Bold)
	}
	if t.lag >= 0 {
		lag = "lag " + numfmt.Count(t.lag)
	} else if t.reported {
		lag = "lag ?"
	}
	if b.H < 3 {
		used := b.Text(0, 0, topicPrefix+" "+cell.Middle(t.name, b.W-aroundName), style.With(cell.Bold), b.W)
		if cell.Width(lag) < b.W-used {
			b.Text(used+1, 0, lag, lagStyle, b.W)
		}
		return
	}
	b.Box(0, 0, b.W, b.H, cell.Light, style)
	title := topicPrefix + " " + cell.Middle(t.name, b.W-aroundName)
	b.Text(1, 0, fitting(b.W-2, " "+title+" ", title), style.With(cell.Bold), b.W-2)
	rate := t.rate(b.W - 4)
	switch {
	case it.continues:
		rate = t.rate(b.W-6) + onwards
	case it.continued:
		rate = "↳ " + t.rate(b.W-6)
	}
	b.Text(2, 1, rate, cell.In(cell.Plain), b.W-4)
	if lag != "" {
		b.Text(1, 2, fitting(b.W-2, " "+lag+" ", lag), lagStyle, b.W-2)
	}
}

// rate returns how many messages are published to a topic, or "" if that is not to be shown.
func (t *topic) rate(width int) string {
	if t.published < 0 {
		return ""
	}
	return fitting(width, numfmt.Count(t.published)+" msg/s", numfmt.Rate(t.published))
}

// count returns how many nodes have at least the given severity.
func (it *item) count(severity int) int {
	c := 0
	for _, n := range it.members {
		if n.severity >= severity {
			c++
		}
	}
	return c
}
