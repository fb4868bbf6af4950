package pane

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// FindNode returns the node with the given name from the Snapshot.
func (d Data) FindNode(name string) (telemetry.Node, bool) {
	i := slices.IndexFunc(d.Snapshot.Nodes, func(n telemetry.Node) bool { return n.Name == name })
	if i < 0 {
		return telemetry.Node{}, false
	}
	return d.Snapshot.Nodes[i], true
}

// Node draws the details of a node: its state, its resource usage, its component's statistics, its links and its
// faults.
func Node(r cell.Region, d Data, name string) {
	if name == "" {
		r.Text(1, 0, "no node selected: use the arrow keys or the mouse", cell.In(cell.Dim), r.W-2)
		return
	}
	n, ok := d.FindNode(name)
	if !ok {
		r.Text(1, 0, "this node no longer exists", cell.In(cell.Dim), r.W-2)
		return
	}
	mark := topology.Of(n)
	y := 0
	head := []piece{loud(mark.Ink, string(mark.Symbol)+" "+mark.Word)}
	if n.ExitCode != nil {
		head = append(head, say(mark.Ink, fmt.Sprintf(" (%d)", *n.ExitCode)))
	}
	if strain := d.Strains[name]; strain.Text != "" {
		head = append(head, loud(cell.Warn, "  "+strain.Text))
	}
	if n.Role != "" {
		head = append(head, say(cell.Role, "  "+n.Role))
	}
	if n.Kind != "" && n.Kind != n.Role {
		head = append(head, say(cell.Dim, "  "+n.Kind))
	}
	if n.Address != "" {
		head = append(head, say(cell.Faint, "  "+n.Address))
	}
	if has, known := d.Shells[n.ID]; known && !has {
		head = append(head, say(cell.Faint, "  no shell"))
	}
	words(r, 1, y, head...)
	y++
	if reason := d.Strains[name].Reason; reason != "" {
		for _, line := range wordwrap.Indented([]string{reason}, r.W-2) {
			r.Text(1, y, line, cell.In(cell.Plain), r.W-2)
			y++
		}
	}
	for _, f := range d.Snapshot.Faults {
		if slices.Contains(f.Nodes, name) && y < r.H {
			words(r, 1, y, FaultWords(f, d.Now)...)
			y++
		}
	}
	if callers := d.callers(name); len(callers) > 0 && r.H-y >= 6 {
		words(r, 1, y, callers...)
		y++
	}
	y += use(r.Sub(0, y, r.W, r.H-y), d, n)
	y += stats(r.Sub(0, y, r.W, (r.H-y+1)/2), n) // the links get at least the other half
	links(r.Sub(0, y, r.W, r.H-y), d, name)
}

// callers names the nodes that depend on a node, and what the workloads that reach it measure. It answers the question
// of who suffers if the node has a problem.
func (d Data) callers(name string) []piece {
	workloads := diagram.Reaching(d.Snapshot, name)
	slices.SortStableFunc(workloads, func(a, b telemetry.Traffic) int {
		return cmp.Compare(b.Steadied().ErrorRate(), a.Steadied().ErrorRate())
	})

	var out []piece
	joint := "used by "
	for _, caller := range diagram.Callers(d.Snapshot, name) {
		out = append(out, say(cell.Dim, joint), say(cell.Plain, caller))
		joint = " ← "

		for _, t := range workloads {
			if t.Client == caller {
				out = append(out, d.results(t)...)
			}
		}
	}
	return out
}

// results returns the errors and the latency of a workload, with its name if the lab has several.
func (d Data) results(t telemetry.Traffic) (out []piece) {
	if len(d.Snapshot.Traffic) > 1 {
		out = append(out, say(cell.Dim, "  "+t.Workload+":"))
	}
	if diagram.Stalled(t) {
		return append(out, loud(cell.Bad, " no answer"))
	}

	t = t.Steadied()
	if share := t.ErrorRate(); share > 0 {
		out = append(out, loud(cell.Bad, " "+numfmt.Percent(share)+" errors"))
	}
	if t.Latency.P99 > 0 {
		out = append(out, say(cell.Third, " p99 "+numfmt.Seconds(t.Latency.P99)))
	}
	return out
}

// effectWithin is how long a fault on a link may need to show an effect: a limit on the rate waits for a burst.
const effectWithin = 3 * time.Second

// FaultWords describes a fault in one line.
func FaultWords(f telemetry.Fault, now time.Time) []piece {
	out := []piece{loud(cell.Bad, string(topology.FaultSymbol(f.Kind))+" "+f.Kind+" "), say(cell.Plain, f.Target)}
	if f.Detail != "" {
		out = append(out, say(cell.Warn, " "+f.Detail))
	}
	if f.Expires != nil && !f.Backstop {
		out = append(out, say(cell.Dim, " "+numfmt.Duration(max(f.Expires.Sub(now), 0))+" left"))
	} else {
		out = append(out, say(cell.Dim, " "+numfmt.Duration(max(now.Sub(f.Start), 0))+" ago"))
	}
	return append(out, faultRemarks(f, now)...)
}

// faultRemarks describes how a fault has fared, if that is not simply as intended.
func faultRemarks(f telemetry.Fault, now time.Time) (out []piece) {
	switch {
	case f.Verified != "no":
	case diagram.OnNodes(f): // it ends with its node, which it may have crashed
		out = append(out, say(cell.Warn, " is not active any more"))
	case now.Sub(f.Start) >= effectWithin:
		out = append(out, say(cell.Warn, " has no effect"))
	}
	if f.Hits > 0 || f.Refused != "" {
		out = append(out, say(cell.Warn, ": "+f.Outcome()))
	}
	return out
}

func use(r cell.Region, d Data, n telemetry.Node) int {
	h := d.History.Nodes[n.Name]
	y := 0
	row := func(label, value string, share float64, series []float64, ink cell.Ink) {
		if y >= r.H {
			return
		}
		r.Text(1, y, label, cell.In(cell.Dim), 4)
		r.Text(6, y, value, cell.In(ink), 16)
		x := 6 + 11
		if share >= 0 && r.W-x >= 30 {
			timeplot.Bar(r, x+7, y, 10, share, cell.In(ink), d.ASCII)
			x += 18
		} else {
			x += 7
		}
		if room := r.W - x - 1; room >= 4 {
			timeplot.Spark(r, x, y, room, timeplot.Stretch(series, room), cell.In(ink))
		}
		y++
	}
	if h == nil {
		return 0
	}
	if n.CPU != nil {
		share := *n.CPU
		text := numfmt.Percent(*n.CPU)
		if n.CPULimit != nil && *n.CPULimit > 0 {
			share = *n.CPU / *n.CPULimit
			text += " of " + numfmt.Percent(*n.CPULimit)
		}
		row("cpu", text, share, h.CPU.Last(r.W), cell.First)
	}
	if n.Memory != nil {
		share := -1.0
		text := numfmt.Bytes(float64(*n.Memory))
		if n.MemoryLimit != nil && *n.MemoryLimit > 0 {
			share = float64(*n.Memory) / float64(*n.MemoryLimit)
			text += " of " + numfmt.Bytes(float64(*n.MemoryLimit))
		}
		row("mem", text, share, h.Memory.Last(r.W), cell.Third)
	}
	if n.Received != nil {
		row("in", numfmt.ByteRate(*n.Received), -1, h.Received.Last(r.W), cell.Info)
	}
	if n.Sent != nil {
		row("out", numfmt.ByteRate(*n.Sent), -1, h.Sent.Last(r.W), cell.Info)
	}
	return y
}

// stats draws the component's statistics, in two columns if there is room.
func stats(r cell.Region, n telemetry.Node) int {
	all := topology.Stats(n)
	if len(all) == 0 || r.H < 1 {
		return 0
	}
	columns := 1
	if r.W >= 44 {
		columns = 2
	}
	rows := min((len(all)+columns-1)/columns, r.H)
	w := (r.W - 1) / columns
	for i, s := range all {
		column, row := i/rows, i%rows
		if column >= columns {
			break
		}
		x := 1 + column*w
		value := s.Text()
		used := cell.Width(value)
		r.Text(x, row, cell.Middle(s.Label(), w-3-used), cell.In(cell.Dim), w-2-used)
		r.Right(x+w-2, row, value, cell.In(cell.Plain), w-2)
	}
	return rows
}

// links draws the links of a node, those from outside the lab last, with their operations if there is room.
func links(r cell.Region, d Data, name string) {
	var own, outside []telemetry.Link
	for _, l := range d.Snapshot.Links {
		switch {
		case l.From == "host" && l.To == name:
			outside = append(outside, l)
		case l.From == name || l.To == name:
			own = append(own, l)
		}
	}
	own = append(own, outside...)
	y := 0
	for i, l := range own[:min(len(own), r.H)] {
		pieces := []piece{say(cell.Plain, linkName(l, name))}
		if state, style := linkState(l, d); state != "active" && state != "undeclared" {
			pieces = append(pieces, piece{"  " + state, style})
		}
		if l.Requests != nil {
			pieces = append(pieces, requestWords(l.Requests)...)
		}
		if rate := l.Forward.BytesPerSecond + l.Backward.BytesPerSecond; rate > 0 {
			pieces = append(pieces, say(cell.Info, "  "+numfmt.ByteRate(rate)))
		}
		words(r, 1, y, pieces...)
		y++
		if l.Requests != nil && r.H-y >= len(own)-i && words(r, 1, y, operationWords(l.Requests)...) > 0 {
			y++
		}
	}
}
