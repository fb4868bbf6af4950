package pane

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// FilterNodes returns the nodes that contain the filter in one of their texts.
func FilterNodes(nodes []telemetry.Node, filter string) []telemetry.Node {
	return slices.DeleteFunc(slices.Clone(nodes), func(n telemetry.Node) bool {
		return !contains(filter, n.Name, n.Service, n.Kind, n.Role, topology.Of(n).Word)
	})
}

func contains(filter string, texts ...string) bool {
	filter = strings.ToLower(filter)
	for _, text := range texts {
		if strings.Contains(strings.ToLower(text), filter) {
			return true
		}
	}
	return false
}

// Nodes draws a table of nodes; selected is a node's name. It returns the first visible row.
func Nodes(r cell.Region, d Data, nodes []telemetry.Node, selected string, scroll *Scroll) int {
	faulted := map[string]telemetry.Fault{}
	for _, f := range d.Snapshot.Faults {
		for _, n := range nodes {
			if diagram.Carries(n, f) {
				faulted[n.Name] = f
			}
		}
	}
	const stateWidth = 9
	wide := widest(nodes, "NODE", func(n telemetry.Node) string { return n.Name })
	wide = min(wide, max(r.W-stateWidth-6, 24)) + 2
	roles := widest(nodes, "ROLE", func(n telemetry.Node) string { return "★ " + n.Role })
	kinds := widest(nodes, "KIND", func(n telemetry.Node) string { return n.Kind })
	mark := func(i int) (rune, string, cell.Style) { // a strained node has the state of its strain
		m := topology.Of(nodes[i])
		if strain := d.Strains[nodes[i].Name]; strain.Word != "" && m.Ink != cell.Bad && m.Ink != cell.Warn {
			if strain.Cause {
				return '▲', strain.Word, cell.In(cell.Bad)
			}
			return m.Symbol, strain.Word, cell.In(cell.Warn)
		}
		return m.Symbol, m.Word, cell.In(m.Ink)
	}
	optional := func(v *float64, write func(float64) string) (string, cell.Style) {
		if v == nil {
			return "-", cell.In(cell.Faint)
		}
		return write(*v), cell.In(cell.Plain)
	}
	metrics := func(r cell.Region, x, y, w, row int, base cell.Style) {
		text, style := tells(nodes[row], faulted, w)
		style.BG = base.BG
		r.Text(x, y, text, style, w)
	}
	columns := []column{
		textColumn("NODE", wide, 0, false, func(i int) (string, cell.Style) {
			symbol, _, style := mark(i)
			return string(symbol) + " " + cell.Middle(nodes[i].Name, min(wide, r.W-2)-2), style.With(cell.Bold)
		}),
		textColumn("STATE", stateWidth, 1, false, func(i int) (string, cell.Style) {
			_, word, style := mark(i)
			return word, style
		}),
		textColumn("ROLE", min(roles, 20), 5, false, func(i int) (string, cell.Style) {
			if s := topology.RoleSymbol(nodes[i].Role); s != 0 {
				return string(s) + " " + nodes[i].Role, cell.In(cell.Role)
			}
			return nodes[i].Role, cell.In(cell.Role)
		}),
		textColumn("KIND", min(kinds, 20), 8, false, func(i int) (string, cell.Style) {
			return nodes[i].Kind, cell.In(cell.Dim)
		}),
		textColumn("CPU", 7, 2, true, func(i int) (string, cell.Style) { return optional(nodes[i].CPU, numfmt.Percent) }),
		textColumn("MEMORY", 7, 4, true, func(i int) (string, cell.Style) {
			if nodes[i].Memory == nil {
				return "-", cell.In(cell.Faint)
			}
			return numfmt.Bytes(float64(*nodes[i].Memory)), cell.In(cell.Plain)
		}),
		textColumn("IN", 8, 6, true, func(i int) (string, cell.Style) { return optional(nodes[i].Received, numfmt.ByteRate) }),
		textColumn("OUT", 8, 7, true, func(i int) (string, cell.Style) { return optional(nodes[i].Sent, numfmt.ByteRate) }),
		{title: "CPU TREND", width: 12, rank: 9, draw: func(r cell.Region, x, y, w, row int, base cell.Style) {
			if h := d.History.Nodes[nodes[row].Name]; h != nil {
				timeplot.Spark(r, x, y, w, filled(&h.CPU, w), cell.In(cell.First).On(base.BG))
			}
		}},
		{title: "OWN METRICS", width: 13, rank: 3, grow: true, draw: metrics},
	}
	row := slices.IndexFunc(nodes, func(n telemetry.Node) bool { return n.Name == selected })
	return table(r, columns, len(nodes), row, scroll)
}

func tells(n telemetry.Node, faulted map[string]telemetry.Fault, width int) (string, cell.Style) {
	if f, ok := faulted[n.Name]; ok {
		text := string(topology.FaultSymbol(f.Kind)) + " " + f.Kind
		if detailed := text + " " + f.Detail; cell.Width(detailed) <= width {
			text = strings.TrimSpace(detailed)
		}
		return text, cell.In(cell.Bad)
	}
	if n.ExitCode != nil {
		return fmt.Sprintf("exit code %d", *n.ExitCode), cell.In(topology.Of(n).Ink)
	}
	text := ""
	for _, s := range topology.Telling(n, 6) {
		next := text
		if next != "" {
			next += "  "
		}
		next += s.Short()
		if cell.Width(next) > width {
			break
		}
		text = next
	}
	return text, cell.In(cell.Plain)
}

// FilterLinks returns the links with an end that contains the filter.
func FilterLinks(links []telemetry.Link, filter string) []telemetry.Link {
	return slices.DeleteFunc(slices.Clone(links), func(l telemetry.Link) bool { return !contains(filter, l.From, l.To, l.Protocol) })
}

// FaultsFirst returns the links with those that have a fault first.
func FaultsFirst(links []telemetry.Link) []telemetry.Link {
	links = slices.Clone(links)
	slices.SortStableFunc(links, func(a, b telemetry.Link) int { return min(len(b.Faults), 1) - min(len(a.Faults), 1) })
	return links
}

// Links draws a table of links; selected is a row. It returns the first visible row.
func Links(r cell.Region, d Data, links []telemetry.Link, selected int, scroll *Scroll) int {
	from := widest(links, "FROM", func(l telemetry.Link) string { return l.From })
	to := widest(links, "TO", func(l telemetry.Link) string { return fmt.Sprintf("%s:%d", l.To, l.Port) })
	const rateAndErrors = 21
	from, to = share(from, to, max(r.W-rateAndErrors, 46))
	unmeasured := series.LinksUnmeasured(d.Snapshot)
	flow := func(pick func(telemetry.Link) telemetry.LinkFlow, value func(telemetry.LinkFlow) string) func(int) (string, cell.Style) {
		return func(i int) (string, cell.Style) {
			if unmeasured {
				return "-", cell.In(cell.Faint)
			}
			ink := cell.Plain
			if pick(links[i]).BytesPerSecond == 0 {
				ink = cell.Faint
			}
			return value(pick(links[i])), cell.In(ink)
		}
	}
	trend := func(r cell.Region, x, y, w, row int, base cell.Style) {
		w = min(w, 40)
		past := d.History.Links[[2]string{links[row].From, links[row].To}]
		timeplot.Spark(r, x, y, w, filled(past, w), cell.In(cell.Info).On(base.BG))
	}
	forward := func(l telemetry.Link) telemetry.LinkFlow { return l.Forward }
	backward := func(l telemetry.Link) telemetry.LinkFlow { return l.Backward }
	columns := []column{
		textColumn("FROM", from, 0, false, func(i int) (string, cell.Style) { return cell.Middle(links[i].From, from), cell.In(cell.Title) }),
		textColumn("TO", to, 1, false, func(i int) (string, cell.Style) {
			if links[i].Port == 0 {
				return cell.Middle(links[i].To, to), cell.In(cell.Title)
			}
			return cell.Middle(fmt.Sprintf("%s:%d", links[i].To, links[i].Port), to), cell.In(cell.Title)
		}),
	}
	behind := 0 // bytes matter less than requests
	if slices.ContainsFunc(links, func(l telemetry.Link) bool { return l.Requests != nil }) {
		columns, behind = append(columns, requestColumns(links)...), 20
	}
	columns = append(columns, []column{
		textColumn("→", 8, behind+2, true, flow(forward, func(f telemetry.LinkFlow) string { return numfmt.ByteRate(f.BytesPerSecond) })),
		textColumn("←", 8, behind+3, true, flow(backward, func(f telemetry.LinkFlow) string { return numfmt.ByteRate(f.BytesPerSecond) })),
		textColumn("PACKETS", 8, behind+5, true, flow(forward, func(f telemetry.LinkFlow) string { return numfmt.Rate(f.PacketsPerSecond) })),
		textColumn("DROPPED", 8, behind+6, true, func(i int) (string, cell.Style) {
			if unmeasured {
				return "-", cell.In(cell.Faint)
			}
			n := links[i].Forward.Dropped + links[i].Backward.Dropped
			if n == 0 {
				return "0", cell.In(cell.Faint)
			}
			return numfmt.Count(float64(n)), cell.In(cell.Bad)
		}),
		textColumn("STATE", 10, 4, false, func(i int) (string, cell.Style) { return linkState(links[i], d) }),
		{title: "BYTES TREND", width: 11, rank: behind + 7, grow: true, draw: trend},
	}...)
	if behind > 0 && r.H >= 8 { // the last rows describe the selected link
		if selected >= 0 && selected < len(links) && links[selected].Requests != nil {
			words(r.Sub(-1, r.H-2, r.W, 1), 0, 0, requestWords(links[selected].Requests)...)
			words(r.Sub(-1, r.H-1, r.W, 1), 0, 0, operationWords(links[selected].Requests)...)
		}
		r = r.Sub(0, 0, r.W, r.H-2)
	}
	return table(r, columns, len(links), selected, scroll)
}

func linkState(l telemetry.Link, d Data) (string, cell.Style) {
	for _, f := range d.Snapshot.Faults {
		if slices.Contains(l.Faults, f.ID) {
			return string(topology.FaultSymbol(f.Kind)) + " " + f.Kind, cell.In(cell.Bad)
		}
	}
	if to, exists := d.FindNode(l.To); exists && topology.Of(to).Symbol == '✗' { // as in the topology
		return topology.Of(to).Word, cell.In(cell.Bad)
	}
	switch {
	case !l.Observed && series.LinksUnmeasured(d.Snapshot):
		return "unmeasured", cell.In(cell.Warn)
	case !l.Observed:
		return "silent", cell.In(cell.Faint)
	case l.Forward.BytesPerSecond+l.Backward.BytesPerSecond == 0 && (l.Requests == nil || l.Requests.Rate == 0):
		return "idle", cell.In(cell.Dim)
	case !l.Declared && !l.Loopback:
		return "undeclared", cell.In(cell.Role)
	}
	return "active", cell.In(cell.Good)
}
