package tui

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// application returns a lab with one replica of each service that the calls name, such as "client>web".
func application(lab string, calls ...string) synth.Shape {
	shape := synth.Shape{Lab: lab, Services: []synth.Service{{Name: "client", Role: "client", Replicas: 1}}}
	for _, call := range calls {
		from, to, _ := strings.Cut(call, ">")
		shape.Calls = append(shape.Calls, synth.Call{From: from, To: to, Port: 8080})
		for _, name := range []string{from, to} {
			if !slices.ContainsFunc(shape.Services, func(s synth.Service) bool { return s.Name == name }) {
				shape.Services = append(shape.Services, synth.Service{Name: name, Replicas: 1})
			}
		}
	}
	entry := shape.Calls[0].To
	shape.Workloads = []synth.Workload{{
		Name: "users", Client: "client", Entry: entry, Target: "http://" + entry, Protocol: "http",
		Rate: 14, Latency: 0.02,
	}}
	return shape
}

func parcels() synth.Shape {
	return application("parcels", "client>edge", "kiosk>edge", "edge>api", "api>db", "api>nats", "api>rates",
		"api>redis", "worker>redis", "worker>db", "notifier>nats", "notifier>db")
}

func monitored() synth.Shape {
	shape := application("monitored", "client>storefront", "storefront>orders", "orders>payments",
		"prometheus>orders", "prometheus>alertmanager", "alertmanager>notification-relay")
	shape.Services[2].Replicas = 2
	shape.Services[2].Stats = map[string]float64{"connected_clients": 102, "hit_rate": 0.9}
	return shape
}

// deepest returns a node of a lab's last service.
func deepest(shape synth.Shape) string {
	last := shape.Services[len(shape.Services)-1]
	if last.Replicas == 1 {
		return last.Name
	}
	return last.Name + "-2"
}

// view is what a user sees of the first page.
type view struct {
	frame   string
	graph   []string // the rows of the topology
	around  string   // the other rows
	between string   // the topology without its nodes
}

func viewOf(m *Model, w, h int) view {
	m.screen.Width, m.screen.Height = w, h
	v := view{frame: m.plain()}
	place, rows := m.screen.Moving().Place(), strings.Split(v.frame, "\n")
	v.around = strings.Join(slices.Concat(rows[:place.Y], rows[place.Y+place.H:]), "\n")
	for y := range place.H {
		row := []rune(rows[place.Y+y] + strings.Repeat(" ", w))[place.X:][:place.W]
		v.graph = append(v.graph, string(row))
		for x := range row {
			if _, inBox := m.lab.Graph.Hit(x, y); inBox {
				row[x] = ' '
			}
		}
		v.between += string(row) + "\n"
	}
	return v
}

var (
	widths  = []int{80, 90, 99, 100, 120, 135, 150, 160, 170, 185, 200, 240}
	heights = []int{24, 28, 32, 36, 45, 50, 64}
)

// eachLab calls check with the last Snapshot of generated labs, in which a node is down, and their views by size.
func eachLab(t *testing.T, check func(*testing.T, telemetry.Snapshot, map[[2]int]view)) {
	for _, shape := range []synth.Shape{
		synth.ShardedRedis(), synth.ThreeTier(), synth.Kafka(), synth.SignupFlow(), synth.Leaves(50), synth.Thirty(),
		synth.RetryStorm(), synth.LongNames(), parcels(), monitored(),
	} {
		lab := synth.New(shape, 1, start)
		var snapshots []telemetry.Snapshot
		for i := range 24 {
			if i == 16 {
				lab.Kill(deepest(shape))
			}
			snapshots = append(snapshots, lab.Next())
		}
		m := shown(t, replayed(snapshots, theme.Options{}), 80, 24, snapshots)
		views := map[[2]int]view{}
		for _, w := range widths {
			for _, h := range heights {
				views[[2]int{w, h}] = viewOf(m, w, h)
			}
		}
		t.Run(shape.Lab, func(t *testing.T) { check(t, m.lab.Feed.Snapshot, views) })
	}
}

func TestTheFirstPageIsLegibleAtEverySize(t *testing.T) {
	eachLab(t, func(t *testing.T, s telemetry.Snapshot, views map[[2]int]view) {
		t.Run("a larger terminal never shows less", func(t *testing.T) { checkGrowth(t, s, views) })
		t.Run("no name is shortened beside empty space", func(t *testing.T) {
			for _, v := range views {
				if shortenedName.MatchString(strings.Join(v.graph, "\n")) {
					require.LessOrEqual(t, v.widestGap(), maxGap, "\n%s", v.frame)
				}
			}
		})
		t.Run("each number has a label or a unit", func(t *testing.T) {
			for _, v := range views {
				header, _, _ := strings.Cut(v.frame, "▸")
				require.Empty(t, bareNumbers(header+"\n"+strings.Join(v.graph, "\n")), "\n%s", v.frame)
			}
		})
	})
}

var (
	headings      = regexp.MustCompile(`─ (topology|the last) |\b(requests|latency) +\d`)
	rateOnLink    = regexp.MustCompile(`\d(k| msg)?/s`)
	rateInBox     = regexp.MustCompile(`gets [\d.]+k?/s`) // where a link has no room for it
	shortenedName = regexp.MustCompile(`[\w-]+…[\w-]`)
)

// facts returns what a view shows: whole names, the kinds of figures on links, panels, and charts.
func (v view) facts(s telemetry.Snapshot) map[string]bool {
	facts := map[string]bool{}
	words := strings.FieldsFunc(strings.Join(v.graph, " "), func(r rune) bool { return r == ' ' || r > '~' })
	for _, n := range s.Nodes {
		if slices.Contains(words, n.Name) {
			facts["node "+n.Name] = true
		}
		if slices.Contains(words, n.Name) || slices.Contains(words, n.Service) {
			facts["service "+n.Service] = true
		}
	}
	for _, heading := range headings.FindAllString(v.around, -1) {
		facts[strings.Trim(heading, "─ 0123456789")] = true
	}
	if rateOnLink.MatchString(v.between) || rateInBox.MatchString(strings.Join(v.graph, "\n")) {
		facts["rates"] = true
	}
	return facts
}

func checkGrowth(t *testing.T, s telemetry.Snapshot, views map[[2]int]view) {
	facts := map[[2]int]map[string]bool{}
	for size, v := range views {
		facts[size] = v.facts(s)
	}
	for i, w := range widths {
		for k, h := range heights {
			size := [2]int{w, h}
			for _, smaller := range [][2]int{{widths[max(i-1, 0)], h}, {w, heights[max(k-1, 0)]}} {
				lost := slices.DeleteFunc(slices.Sorted(maps.Keys(facts[smaller])), func(fact string) bool {
					return facts[size][fact]
				})
				require.Empty(t, lost, "%v\n%s\n%v\n%s", smaller, views[smaller].frame, size, views[size].frame)
			}
		}
	}
	largest := facts[[2]int{slices.Max(widths), slices.Max(heights)}]
	for _, fact := range []string{"node client", "rates", "the last", "requests", "latency"} {
		require.Contains(t, slices.Collect(maps.Keys(largest)), fact)
	}
}

// maxGap is the number of columns that a straight line between two boxes needs, with those that cannot be shared
// evenly among the names.
const maxGap = 6

// widestGap returns the highest number of adjacent columns that contain nothing, or only horizontal lines.
func (v view) widestGap() (widest int) {
	gap := 0
	for x := range []rune(v.graph[0]) {
		gap++
		for _, row := range v.graph {
			if !strings.ContainsRune(" ─━╌", []rune(row)[x]) {
				gap = 0
			}
		}
		widest = max(widest, gap)
	}
	return widest
}

var (
	numberInText = regexp.MustCompile(`[<>≤~]?\d+(\.\d+)?[kM]?( ?%)?`)
	labelBefore  = regexp.MustCompile(`(\pL+:? |[\pL#×●○◐▲✗↯■←/-] ?)$`)
	unitAfter    = regexp.MustCompile(`^ ?[\pL/×]+`)
	// percentLabels are the words that say what a percentage is of.
	percentLabels = []string{"cpu", "errors", "fail", "fails", "hits", "rate", "of", "from", "share", "✗"}
)

// bareNumbers returns the numbers in a text that have neither a label nor a unit. A percent sign is not enough.
func bareNumbers(text string) (bare []string) {
	for _, at := range numberInText.FindAllStringIndex(text, -1) {
		const context = 16
		number := text[at[0]:at[1]]
		before := strings.TrimSpace(labelBefore.FindString(text[max(at[0]-context, 0):at[0]]))
		after := strings.TrimSpace(unitAfter.FindString(text[at[1]:]))
		labelled := before != "" || after != ""
		if strings.HasSuffix(number, "%") {
			labelled = slices.Contains(percentLabels, before) || slices.Contains(percentLabels, after)
		}
		if !labelled {
			bare = append(bare, number)
		}
	}
	return bare
}

func TestTheRulesNoticeWhatIsIllegible(t *testing.T) {
	require.Equal(t, []string{"0.2 %", "2.9 %", "120"}, bareNumbers("│ 0.2 %    │ 2.9 %  14 MB │ ↓120 │ cpu 3 % │"))
	require.Regexp(t, shortenedName, "╭ ale…anager ╮")
	require.Greater(t, view{graph: []string{"╮          ╭", "┝━━━━━━━━━▶│"}}.widestGap(), maxGap)
}

func TestTablesShortenNoNameWhileTheyHaveRoom(t *testing.T) {
	lab := synth.New(synth.LongNames(), 1, start)
	snapshots := []telemetry.Snapshot{lab.Next(), lab.Next()}
	for _, page := range []string{"3", "4"} {
		for _, w := range widths {
			m := shown(t, replayed(snapshots, theme.Options{}), w, 24, snapshots)
			press(m, page)
			require.Contains(t, m.plain(), "payments-authorization-gateway-eu-west-1", "%d columns", w)
		}
	}
}

// inked returns the words of a frame that have one of the inks.
func inked(canvas *cell.Canvas, w, h int, inks ...cell.Ink) []string {
	var text strings.Builder
	for y := range h {
		for x := range w {
			if c := canvas.At(x, y); slices.Contains(inks, c.Style.FG) {
				text.WriteRune(c.Shown())
			} else {
				text.WriteByte(' ')
			}
		}
	}
	words := strings.Fields(text.String())
	slices.Sort(words)
	return slices.Compact(words)
}

func TestGreenYellowAndRedOnlyMeanAState(t *testing.T) {
	lab := synth.New(synth.ThreeTier(), 1, start)
	var snapshots []telemetry.Snapshot
	for range 20 {
		snapshots = append(snapshots, lab.Next())
	}
	const w, h = 200, 64
	m := shown(t, replayed(snapshots, theme.Options{}), w, h, snapshots)
	states := []string{"●", "ready", "0", "%", fmt.Sprint(len(m.lab.Feed.Snapshot.Nodes))}
	states = append(states, m.lab.Feed.Memory.Names()...)
	for _, page := range []string{"1", "2", "3"} {
		press(m, page)
		require.Empty(t, inked(m.Frame(), w, h, cell.Warn, cell.Bad), "page %s of a healthy lab", page)
		require.Subset(t, append(states, "errors"), inked(m.Frame(), w, h, cell.Good), "page %s", page)
	}
}
