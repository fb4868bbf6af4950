package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/cell"
	"github.com/ddsctl/ddsctl/internal/figure"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/chart"
)

// Picture determines how a frame is drawn.
type Picture struct {
	// Phase is the current step of the animation, which moves the dots.
	Phase int
	// Still hides the dots.
	Still bool
	// Filter dims nodes that do not contain it in their name, service, kind or role.
	Filter string
	// Spark returns the values of a node's sparkline, for boxes with enough room; nil disables sparklines.
	Spark func(node string) []float64
}

// Draw draws the topology into a region.
func (v *View) Draw(r cell.Region, p Picture) {
	v.last = r.Place()
	if r.W < 1 || r.H < 1 {
		return
	}
	if len(v.memory.order) == 0 {
		r.Center(0, r.H/2, r.W, "waiting for the first data", cell.In(cell.Dim))
		return
	}
	v.arrange(r.W, r.H)
	v.frame(r.W, r.H)
	world := r.Shift(-v.ox, -v.oy, v.scene.plan.W, v.scene.plan.H)
	for i := range v.scene.items {
		v.drawBox(world, i, p)
	}
	v.drawLinks(world, p)
	v.drawEdges(r)
}

// Fits reports whether the whole topology can be drawn in the given size.
func (v *View) Fits(width, height int) bool {
	if width < 1 || height < 1 || len(v.memory.order) == 0 {
		return false
	}
	v.arrange(width, height)
	return v.scene.plan.W <= width && v.scene.plan.H <= height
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
	if it.topic() != nil {
		drawTopic(r.Sub(box.X, box.Y, box.W, box.H), it)
		return
	}
	n := it.worst()[0]
	mark := n.mark()
	chosen := it == v.chosen()
	dimmed := !it.matches(p.Filter)
	title := cell.In(cell.Title).With(cell.Bold)
	if mark == ghost || dimmed {
		title = cell.In(cell.Faint)
	}
	name := n.Name
	if it.folded() {
		name = n.family
	}
	b := r.Sub(box.X, box.Y, box.W, box.H)
	if box.H < 3 {
		v.drawLine(b, it, n, mark, name, title, chosen)
		return
	}
	border, weight := it.border(n, chosen)
	b.Box(0, 0, b.W, b.H, weight, border)
	if border.FG == cell.Bad && !dimmed {
		b.Tint(1, 1, b.W-2, b.H-2, cell.Band)
	}
	x := 2
	b.Set(x-1, 0, ' ', title)
	b.Set(x, 0, n.symbol(), ink(n, false).With(cell.Bold))
	b.Set(x+1, 0, ' ', title)
	x += 2
	role, symbol := n.Role, RoleSymbol(n.Role)
	if role == n.Name {
		role = ""
	}
	if it.folded() {
		role, symbol = fmt.Sprintf("×%d", len(it.members)), 0
	}
	room := b.W - x - 2
	if it.folded() {
		room -= cell.Width(role) + 3
	}
	used := b.Text(x, 0, cell.Middle(name, room), title, room)
	room = b.W - x - 2
	b.Set(x+used, 0, ' ', title)
	rest := room - used - 2
	ink := cell.In(cell.Role)
	if dimmed || mark == ghost {
		ink = cell.In(cell.Faint)
	}
	if role != "" {
		texts := []string{role}
		if symbol != 0 {
			texts = []string{string(symbol) + " " + role, role, string(symbol)}
		}
		for _, text := range texts {
			if rest >= cell.Width(text)+1 {
				b.Right(b.W-2, 0, " "+text+" ", ink, rest+2)
				break
			}
		}
	}
	if p.Spark != nil && b.H >= maxBoxHeight && !it.folded() && mark != ghost && !n.outsider {
		chart.Spark(b, 2, b.H-2, b.W-4, chart.Stretch(p.Spark(n.Name), b.W-4), cell.In(cell.Under))
	}
	if it.folded() {
		v.drawGroup(b.Sub(2, 1, b.W-4, b.H-2), it, dimmed)
		return
	}
	for k, line := range v.lines(it, n, mark, b.W-4, min(b.H, maxBoxHeight-1)-2) {
		style := line.style
		if dimmed {
			style = cell.In(cell.Faint)
		}
		b.Text(2, 1+k, line.text, style, b.W-4)
	}
}

// border returns the style and weight of the lines of a box. worst is its node that needs the most attention.
func (it *item) border(worst *node, chosen bool) (cell.Style, cell.Weight) {
	mark := worst.mark()
	border, weight := cell.In(cell.Border), cell.Light
	switch {
	case chosen:
		border, weight = cell.In(cell.Focus).With(cell.Bold), cell.Heavy
	case mark == ghost:
		border, weight = cell.In(cell.Faint), cell.Dashed
	case worst.severity == 3:
		border, weight = cell.In(cell.Bad).With(cell.Bold), cell.Heavy
	case worst.severity > 0:
		border = cell.In(cell.Warn)
	}
	if it.folded() && !chosen && border.FG == cell.Bad && 2*it.count(3) < len(it.members) {
		border, weight = cell.In(cell.Warn), cell.Light // most of its nodes work
	}
	return border, weight
}

// drawLine draws a node without a box: a symbol, its name and, if there is room, a statistic.
func (v *View) drawLine(b cell.Region, it *item, n *node, mark Mark, name string, title cell.Style, chosen bool) {
	if chosen {
		b.Fill(0, 0, b.W, 1, cell.Chosen)
		title = title.On(cell.Chosen)
	}
	b.Set(1, 0, n.symbol(), ink(n, false).With(cell.Bold))
	if it.folded() {
		name = fmt.Sprintf("%s ×%d", name, len(it.members))
	}
	used := b.Text(3, 0, cell.Middle(name, b.W-3), title, b.W-3) + 3
	if it.folded() {
		if n.severity > 0 {
			drawCounts(b, used+1, it, b.W-used-1)
		}
		return
	}
	lines := v.lines(it, n, mark, b.W-used-2, 1)
	if len(lines) > 0 && cell.Width(lines[0].text) <= b.W-used-2 {
		b.Right(b.W-1, 0, lines[0].text, lines[0].style, b.W-used-2)
	}
}

// drawTopic draws a topic with the messages that are published to it, and its lag.
func drawTopic(b cell.Region, it *item) {
	t := it.topic()
	style, lag, lagStyle := cell.In(cell.Role), "", cell.In(cell.Dim)
	if t.behind(t.lag) {
		style, lagStyle = cell.In(cell.Warn), cell.In(cell.Warn).With(cell.Bold)
	}
	if t.lag >= 0 {
		lag = "lag " + figure.Count(t.lag)
	}
	if b.H < 3 {
		used := b.Text(0, 0, topicPrefix+" "+cell.Middle(t.name, b.W-2), style.With(cell.Bold), b.W)
		if cell.Width(lag) < b.W-used {
			b.Text(used+1, 0, lag, lagStyle, b.W)
		}
		return
	}
	b.Box(0, 0, b.W, b.H, cell.Light, style)
	b.Text(1, 0, " "+topicPrefix+" "+cell.Middle(t.name, b.W-6)+" ", style.With(cell.Bold), b.W-2)
	rate := fitting(b.W-4, figure.Count(t.published)+" msg/s", figure.Rate(t.published))
	switch {
	case it.continues:
		rate = fitting(b.W-6, rate, figure.Rate(t.published)) + " ↓"
	case it.continued:
		rate = "↳ " + fitting(b.W-6, rate, figure.Rate(t.published))
	}
	b.Text(2, 1, rate, cell.In(cell.Plain), b.W-4)
	if lag != "" {
		b.Text(1, 2, " "+lag+" ", lagStyle, b.W-2)
	}
}

// usage formats the processor usage as a percentage of one core, and the memory usage.
func usage(width int, cpu, memory float64) string {
	return fitting(width, fmt.Sprintf("cpu %s  %s", figure.Percent(cpu), figure.Bytes(memory)),
		fmt.Sprintf("%s  %s", figure.Percent(cpu), figure.Bytes(memory)), "cpu "+figure.Percent(cpu), figure.Percent(cpu))
}

// fitting returns the first text that fits, or the last one if none does.
func fitting(width int, texts ...string) string {
	for _, text := range texts[:len(texts)-1] {
		if cell.Width(text) <= width {
			return text
		}
	}
	return texts[len(texts)-1]
}

type line struct {
	text  string
	style cell.Style
}

// lines returns up to count lines of text for a box, the most important first.
func (v *View) lines(it *item, n *node, mark Mark, width, count int) []line {
	var out []line
	add := func(text string, ink cell.Ink) {
		if text != "" {
			out = append(out, line{text, cell.In(ink)})
		}
	}
	switch {
	case mark == ghost:
		add("gone", cell.Faint)
	case mark.Word == "down" && n.ExitCode != nil:
		add(fitting(width, fmt.Sprintf("down, exit code %d", *n.ExitCode), fmt.Sprintf("down (%d)", *n.ExitCode), "down"), cell.Bad)
	case mark.Word == "completed":
		add(mark.Word, mark.Ink)
	case mark.Ink == cell.Bad || mark.Ink == cell.Warn:
		add(mark.Word, mark.Ink)
	}
	for _, f := range n.faults {
		if len(out) == 0 || f.Kind != "kill" && f.Kind != "pause" && f.Kind != "stop" {
			add(fmt.Sprintf("%c %s %s", FaultMark, f.Kind, f.Detail), cell.Warn)
		}
	}
	if !n.out() {
		for _, reason := range n.reasons() {
			short, _, _ := strings.Cut(reason.Text, " the ")
			text := fitting(width, reason.Text, short, strings.Replace(short, " %", "%", 1), reason.Word)
			if reason.Cause {
				out = slices.Insert(out, 0, line{text, cell.In(cell.Bad).With(cell.Bold)})
			} else {
				add(text, cell.Warn)
			}
		}
	}
	if it.callers > 0 {
		add(fitting(width, fmt.Sprintf("called by %d services", it.callers), fmt.Sprintf("%d callers", it.callers)), cell.Role)
	}
	if v.scene.size.label == 0 && !it.broker { // the lines have no room for figures
		add(n.inbound.brief(width))
	}
	if n.workloads > 0 && n.present {
		errs := ""
		ink := cell.Plain
		if n.errs > 0 {
			errs, ink = " "+figure.Percent(telemetry.Traffic{Achieved: n.achieved, Succeeded: n.achieved - n.errs}.ErrorRate())+" fail", cell.Warn
		}
		first := figure.Rate(n.achieved)
		if errs != "" {
			first = fitting(width, first+errs, strings.TrimSpace(errs), strings.TrimSuffix(strings.TrimSpace(errs), "fail"))
		}
		add(first, ink)
		if n.p99 > 0 {
			add(fitting(width, "p99 "+figure.Seconds(n.p99), figure.Seconds(n.p99)), cell.Dim)
		}
	}
	if len(out) >= count {
		return out[:count]
	}
	if stats := n.telling(); len(stats) > 0 {
		text := stats[0].Short()
		if len(stats) > 1 && len(text)+2+len(stats[1].Short()) <= width {
			text += "  " + stats[1].Short()
		}
		add(text, cell.Plain)
	}
	if n.NetworkOf != "" {
		add(fitting(width, "in "+n.NetworkOf+"'s network", "in "+n.NetworkOf), cell.Dim)
	}
	if n.CPU != nil && n.Memory != nil && len(out) < count {
		add(usage(width, *n.CPU, float64(*n.Memory)), cell.Dim)
	}
	if top := n.inbound.top.Name; top != "" && !n.out() {
		add(top, cell.Dim)
	} else if n.Received != nil && n.Sent != nil && len(out) < count {
		add(fitting(width, fmt.Sprintf("↓%s ↑%s", figure.ByteRate(*n.Received), figure.ByteRate(*n.Sent)),
			fmt.Sprintf("↓%s ↑%s", figure.Count(*n.Received), figure.Count(*n.Sent))), cell.Dim)
	}
	if len(out) == 0 && !n.outsider {
		add(mark.Word, cell.Dim)
	}
	return out[:min(len(out), count)]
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
