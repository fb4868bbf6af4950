package watch

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// table prints Snapshots as tables.
type table struct {
	width        int // maximum width in columns, or 0 for no limit
	ascii, color bool
	zone         *time.Location    // time zone for display; nil means local time
	events       []telemetry.Event // most recent events
}

// lastEvents is the number of events to show.
const lastEvents = 6

func (t *table) draw(s telemetry.Snapshot) string {
	t.events = append(t.events, s.Events...)
	t.events = slices.Clone(t.events[max(0, len(t.events)-lastEvents):])
	var b strings.Builder
	fmt.Fprintf(&b, "%s   %s   rates over %v\n", t.paint(s.Project, lipgloss.NewStyle().Bold(true)), t.clock(s.Time), s.Window)
	nodeHead := []string{"NODE", "KIND", "ROLE", "HEALTH", "CPU", "MEMORY", "IN", "OUT", "STATISTICS"}
	t.section(&b, nodeHead, t.nodes(s), "OUT", "IN", "KIND", "MEMORY", "ROLE")
	t.section(&b, []string{"LINK", "FORWARD", "BACK", "PACKETS", "DROPPED", "FAULTS"}, t.links(s))
	trafficHead := []string{"TRAFFIC", "ASKED", "ACHIEVED", "ERRORS", "P50", "P99", "MAX", "TARGET", "OVER"}
	t.section(&b, trafficHead, t.traffic(s), "TARGET", "MAX")
	t.section(&b, []string{"FAULT", "KIND", "TARGET", "STRENGTH", "ENDS", "VERIFIED"}, t.faults(s))
	t.section(&b, []string{"REQUESTS", "RATE", "ERRORS", "P99", "OVER", "MOSTLY"}, t.requests(s))
	t.section(&b, []string{"EVENT", ""}, t.past())
	t.section(&b, []string{"SOURCE", "STATE", "WHY"}, t.sources(s))
	return b.String()
}

// section prints a table, without its minor columns if it would not fit.
func (t *table) section(b *strings.Builder, header []string, cells [][]string, minor ...string) {
	if len(cells) == 0 {
		return
	}
	b.WriteString("\n")
	rows := output.Rows{Header: header, Cells: cells, Width: t.width, Color: t.color, ASCII: t.ascii}
	_ = output.Print(b, output.Table, nil, console.DropMinor(rows, minor...))
}

func (t *table) clock(at time.Time) string {
	if t.zone == nil {
		return console.ClockTime(at)
	}
	return at.In(t.zone).Format("15:04:05")
}

func (t *table) paint(text string, style lipgloss.Style) string {
	if !t.color {
		return text
	}
	return style.Render(text)
}

func (t *table) health(n telemetry.Node) string {
	text := string(n.Health)
	if n.ExitCode != nil {
		text += fmt.Sprintf(" (%d)", *n.ExitCode)
	}
	switch n.Health {
	case telemetry.HealthReady:
		return t.paint(text, lipgloss.NewStyle().Foreground(lipgloss.Green))
	case telemetry.HealthFailing, telemetry.HealthDown, telemetry.HealthOffline:
		return t.paint(text, lipgloss.NewStyle().Foreground(lipgloss.Red).Bold(true))
	case telemetry.HealthStarting:
		return t.paint(text, lipgloss.NewStyle().Foreground(lipgloss.Yellow))
	}
	return text
}

// preferredStats are the most useful statistics, in order of priority.
var preferredStats = []string{"contender_holds", "version", "ops_per_second", "spans_per_second", "request_seconds", "failed_per_second", "hit_rate", "keys", "evictions_per_second", "connected_clients", "term", "lag",
	"function_processes", "function_cold_start_seconds", "event_pending", "ledger_records", "ledger_duplicates",
	"join_waiting", "join_whole", "reduce_parts_there", "workqueue_backlog", "workqueue_done", "workqueue_dead", "worker_busy", "scaler_slots", "stage_busy", "source_items",
	"pager_alerts", "pager_false_alarms", "pager_missed_incidents",
	"correct_percent", "found_percent", "files_per_second", "batch_size", "questions_per_second", "documents", "age_seconds"}

// maxStats is the number of statistics of a node that fit into a row.
const maxStats = 3

func figures(stats map[string]float64) string {
	var words []string
	for _, name := range preferredStats {
		if len(words) == maxStats {
			break
		}
		if v, ok := stats[name]; ok {
			words = append(words, strings.ReplaceAll(strings.TrimSuffix(name, "_per_second"), "_", " ")+" "+numfmt.PreciseCount(v))
		} else if count := stats[name+"_count_per_second"]; count > 0 { // a histogram, of which the mean is useful
			words = append(words, "mean "+strings.TrimSuffix(name, "_seconds")+" "+numfmt.Seconds(stats[name+"_sum_per_second"]/count))
		}
	}
	return strings.Join(words, "  ")
}

func (t *table) nodes(s telemetry.Snapshot) [][]string {
	rows := make([][]string, 0, len(s.Nodes))
	for _, n := range s.Nodes {
		cpu := measuredWord(n.CPU, numfmt.Percent)
		if n.CPULimit != nil {
			cpu += " of " + numfmt.Percent(*n.CPULimit)
		}
		rows = append(rows, []string{n.Name, n.Kind, n.Role, t.health(n), cpu, measuredWord(n.Memory, numfmt.Bytes),
			measuredWord(n.Received, numfmt.ByteRate), measuredWord(n.Sent, numfmt.ByteRate), figures(n.Stats)})
	}
	return rows
}

func (t *table) link(l telemetry.Link) string {
	arrow := " → "
	if t.ascii {
		arrow = " -> "
	}
	if l.Port == 0 {
		return l.From + arrow + l.To
	}
	return l.From + arrow + l.To + ":" + strconv.Itoa(int(l.Port))
}

// requests lists the links whose requests are read, with their protocol and most frequent operation.
func (t *table) requests(s telemetry.Snapshot) [][]string {
	var rows [][]string
	longest := 0
	for _, l := range s.Links {
		if r := l.Requests; r != nil && !onlyProbes(l) {
			what := r.Protocol
			if r.LongestWait >= 1 { // the errors and latencies do not include these yet
				what = fmt.Sprintf("(%d waiting) %s", r.Waiting, what)
			}
			if len(r.Operations) > 0 {
				what += " " + r.Operations[0].Name
			}
			rows = append(rows, []string{t.link(l), numfmt.Rate(r.Rate), measuredWord(r.ErrorRate, numfmt.Percent),
				latencyWord(r.Latency, r.Latency.P99), r.Period.Round(time.Second / 2).String(), ansi.Strip(what)})
			longest = max(longest, ansi.StringWidth(t.link(l)))
		}
	}
	if t.width > 0 { // shorten the operations, so that the names of the links stay whole
		const figuresWidth, minWidth = 37, 6
		tail := "…"
		if t.ascii {
			tail = "~"
		}
		for _, row := range rows {
			row[5] = ansi.Truncate(row[5], max(minWidth, t.width-longest-figuresWidth), tail)
		}
	}
	return rows
}

// onlyProbes reports whether a link from the host has carried nothing but probes. ddsctl sends them to a node that is
// starting, so most of them are refused.
func onlyProbes(l telemetry.Link) bool {
	isWork := func(o telemetry.Operation) bool { return o.Name != "connect" && !reqkind.IsBackground(o.Name) }
	return l.From == wire.Host && len(l.Requests.Operations) > 0 && !slices.ContainsFunc(l.Requests.Operations, isWork)
}

// links lists the bytes of the links. Those of a loopback link are not counted.
func (t *table) links(s telemetry.Snapshot) [][]string {
	var rows [][]string
	for _, l := range s.Links {
		if l.Loopback && !l.Declared {
			continue
		}
		row := []string{t.link(l), "-", "-", "-", "-", strings.Join(l.Faults, " ")}
		if l.Observed && !l.Loopback {
			row[1], row[2] = numfmt.ByteRate(l.Forward.BytesPerSecond), numfmt.ByteRate(l.Backward.BytesPerSecond)
			row[3] = numfmt.Rate(l.Forward.PacketsPerSecond + l.Backward.PacketsPerSecond)
			if !s.Concealed || len(l.Faults) > 0 {
				row[4] = strconv.FormatUint(l.Forward.Dropped+l.Backward.Dropped, 10)
			}
		}
		rows = append(rows, row)
	}
	return rows
}

func (t *table) traffic(s telemetry.Snapshot) [][]string {
	var rows [][]string
	for _, x := range s.Traffic {
		over := "-"
		if x.Steady != nil {
			over = x.Steady.Period.Round(time.Second / 2).String()
		}
		x = x.Steadied()
		errors := numfmt.Percent(x.ErrorRate())
		if x.ErrorRate() > 0 {
			errors = t.paint(errors, lipgloss.NewStyle().Foreground(lipgloss.Red))
		}
		if x.AtClientLimit() {
			errors += " (" + telemetry.ClientLimit + ")"
		}
		rows = append(rows, []string{x.Workload, numfmt.Rate(x.Asked), numfmt.Rate(x.Achieved), errors,
			latencyWord(x.Latency, x.Latency.P50), latencyWord(x.Latency, x.Latency.P99), latencyWord(x.Latency, x.Latency.Max), x.Target, over})
	}
	return rows
}

func (t *table) faults(s telemetry.Snapshot) [][]string {
	var rows [][]string
	for _, f := range s.Faults {
		ends := "when healed"
		if f.Expires != nil {
			ends = "in " + output.Age(f.Expires.Sub(s.Time))
		}
		if f.Backstop {
			ends = "with its step"
		}
		rows = append(rows, []string{f.ID, f.Kind, f.Target, f.Detail, ends, console.Effect(f)})
	}
	return rows
}

func (t *table) past() [][]string {
	var rows [][]string
	for _, e := range t.events {
		rows = append(rows, []string{t.clock(e.Time), ansi.Strip(e.Text)})
	}
	return rows
}

// sources lists only sources with problems.
func (t *table) sources(s telemetry.Snapshot) [][]string {
	var rows [][]string
	for _, x := range s.Sources {
		if x.State != "ok" {
			rows = append(rows, []string{strings.TrimSpace(x.Name + " " + x.Node), x.State, ansi.Strip(x.Text)})
		}
	}
	return rows
}

// measuredWord formats a value, or returns a dash if it was not measured.
func measuredWord[T int64 | float64](v *T, format func(float64) string) string {
	if v == nil {
		return "-"
	}
	return format(float64(*v))
}

func latencyWord(l telemetry.Latency, seconds float64) string {
	if l.Count == 0 {
		return "-"
	}
	return numfmt.Seconds(seconds)
}

// brief prints the figures of a Snapshot that belong beside a lesson: the traffic, the nodes' own statistics, and active faults.
func (t *table) brief(s telemetry.Snapshot) string {
	var b strings.Builder
	traffic, nodes, header := t.traffic(s), t.nodes(s), []string{"TRAFFIC", "NOW", "ERRORS", "P50", "P99"}
	for i, x := range s.Traffic {
		x = x.Steadied()
		var answered []string
		for _, target := range x.Targets {
			if x.Achieved > 0 && len(x.Targets) > 1 {
				answered = append(answered, fmt.Sprintf("%s %.0f%%", target.Target, 100*target.Rate/x.Achieved))
			}
		}
		traffic[i] = append(traffic[i][:1:1], append(traffic[i][2:6:6], strings.Join(answered, "  "))...)
		if len(answered) > 0 && len(header) == len(traffic[i])-1 {
			header = append(header, "ANSWERED BY")
		}
	}
	for i := range traffic {
		traffic[i] = traffic[i][:len(header)]
	}
	for i, row := range nodes {
		nodes[i] = []string{row[0], row[2], row[3], row[4], row[8]}
	}
	nodes = slices.DeleteFunc(nodes, func(row []string) bool { return row[1] == engine.HelperClient })
	t.section(&b, header, traffic)
	t.section(&b, []string{"NODE", "ROLE", "HEALTH", "CPU", "STATISTICS"}, nodes)
	t.section(&b, []string{"FAULT", "KIND", "TARGET", "STRENGTH", "ENDS", "VERIFIED"}, t.faults(s))
	return b.String()
}
