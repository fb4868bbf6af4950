package curious

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var (
	linkFigure = regexp.MustCompile(`[\d.]+k?/s|\bidle\b`)
	// ofUsers matches a series that counts what users get: their responses, or all the calls of one node.
	ofUsers      = regexp.MustCompile(`^(succeeded|answered|outcomes\{from=[a-z]+, outcome=ok\})`)
	workloadsOf  = regexp.MustCompile(`workload(!?)=([^,}]+)`)
	healthyPiece = regexp.MustCompile(`━|═|─`)
)

func hidesNothing(_ try, f frame) bool {
	with, without := partsOf(f.selected), partsOf(f.small)
	isWhole := strings.Contains(with.below, "─ "+timelineTitle) && with.shows(f.views[0])

	return f.highlighted && strings.Contains(f.selected, "q quit") && isWhole && with.below == without.below &&
		keepsFigures(figuresIn(without.topology), figuresIn(with.topology))
}

// figure is a rate in the topology, and its place.
type figure struct {
	text string
	x, y int
}

func figuresIn(topology string) (all []figure) {
	for y, line := range strings.Split(topology, "\n") {
		for _, at := range linkFigure.FindAllStringIndex(line, -1) {
			all = append(all, figure{line[at[0]:at[1]], cell.Width(line[:at[0]]), y})
		}
	}
	return all
}

// keepsFigures reports whether each figure is still at its link. It may make room for the errors and the p99.
func keepsFigures(before, after []figure) bool {
	const maxColumns, maxRows = 16, 1
	for _, old := range before {
		i := slices.IndexFunc(after, func(f figure) bool {
			dx, dy := f.x-old.x, f.y-old.y
			return f.text == old.text && max(dx, -dx) <= maxColumns && max(dy, -dy) <= maxRows
		})
		if i < 0 {
			return false
		}
		after = slices.Delete(after, i, i+1)
	}
	return len(after) == 0
}

// since returns the Snapshots of the last period.
func (f *frame) since(period time.Duration) []telemetry.Snapshot {
	first := len(f.seen) - 1
	for first > 0 && f.Time.Sub(f.seen[first-1].Time) < period {
		first--
	}
	return f.seen[first:]
}

// measured adds up the client's reports about some workloads in the last period.
func (f *frame) measured(period time.Duration, workloads ...string) (sum telemetry.Traffic) {
	for _, s := range f.since(period) {
		for _, t := range s.Traffic {
			if slices.Contains(workloads, t.Workload) {
				sum.Achieved += t.Achieved
				sum.Succeeded += t.Succeeded
			}
		}
	}
	return sum
}

// rowsOfUsers returns the workloads of each row of a view that counts what users get.
func (f *frame) rowsOfUsers(v format.View) map[string][]string {
	rows := map[string][]string{}
	for _, s := range v.Series {
		filter := workloadsOf.FindStringSubmatch(s.Value + ",workload=*")
		for _, t := range f.Traffic {
			listed := slices.ContainsFunc(strings.Split(filter[2], "|"), func(pattern string) bool {
				matches, _ := path.Match(pattern, t.Workload)
				return matches
			})
			row := strings.ReplaceAll(s.Row, "{workload}", t.Workload)
			if ofUsers.MatchString(s.Value) && listed == (filter[1] == "") && !strings.Contains(row, "{") {
				rows[row] = append(rows[row], t.Workload)
			}
		}
	}
	return rows
}

func viewsAgreeWithClient(_ try, f frame) bool {
	for _, v := range f.views {
		lines := f.rowsOf(v)
		if len(lines) == 0 {
			return false
		}
		if v.Draw != "" || strings.Contains(f.wide, "as it was") {
			continue
		}

		lines = slices.DeleteFunc(lines, earlierBar.MatchString)
		for row, workloads := range f.rowsOfUsers(v) {
			start := strings.TrimLeft(row+" ", " ")
			for _, line := range lines {
				if drawn, is := strings.CutPrefix(line, start); is && !f.rowAgrees(v, drawn, workloads) {
					return false
				}
			}
		}
	}
	return true
}

// rowAgrees reports whether a bar has about as much room for failures as the client has measured, and whether a lane
// ends in trouble while most requests fail.
func (f *frame) rowAgrees(v format.View, drawn string, workloads []string) bool {
	if v.Widget == format.WidgetLanes {
		failing := min(f.measured(0, workloads...).ErrorRate(), f.measured(showWithin, workloads...).ErrorRate())
		looksWell := func(s format.Series) bool {
			return v.Tones[s.Part] != "bad" && v.Tones[s.Part] != "warn" && strings.HasSuffix(drawn, " "+s.Part)
		}
		return failing < 0.5 || !slices.ContainsFunc(v.Series, looksWell)
	}

	const slack = 0.05 // a few columns
	window := cmp.Or(v.Window.Std(), 3*time.Second)
	// The wire can count a response one Snapshot before the client reports it, as in the burst after an outage.
	later := frame{Snapshot: f.next, seen: append(slices.Clip(f.since(window)), f.next)}
	failing := min(f.measured(window, workloads...).ErrorRate(), later.measured(window, workloads...).ErrorRate())

	bar := []rune(strings.TrimSpace(strings.TrimRight(resultOfBar.ReplaceAllString(drawn, ""), "_ ")))
	red := []rune(strings.Join(failedPiece.FindAllString(string(bar), -1), ""))

	return !healthyPiece.MatchString(drawn) || float64(len(red)+1)/float64(len(bar)) >= failing*0.8-slack
}

var (
	earlierBar  = regexp.MustCompile(` \d\w+ ago$`)
	resultOfBar = regexp.MustCompile(` [\d.]+k?/s( [↑↓].*)?$`)
	failedPiece = regexp.MustCompile(`(▚|failed|get an error)[^━═─▒]*`)
)

func headerAgreesWithClient(_ try, f frame) bool {
	getsNothing := func(t telemetry.Traffic) bool {
		const minRate = 5
		return t.Steadied().Asked >= minRate && f.measured(showWithin, t.Workload).Succeeded == 0
	}
	header, _, _ := strings.Cut(f.text, "\n")

	return !strings.Contains(header, " succeed") || !slices.ContainsFunc(f.Traffic, getsNothing)
}
