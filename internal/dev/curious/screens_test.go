package curious

import (
	"cmp"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var (
	linkFigure = regexp.MustCompile(`[\d.]+k?/s|\bidle\b`)
	// ofUsers matches a series that counts what users get: their responses, or all the calls of one node.
	ofUsers      = regexp.MustCompile(`^(succeeded|answered|outcomes\{from=[a-z]+, outcome=ok\})`)
	workloadsOf  = regexp.MustCompile(`workload(!?)=([^,}]+)`)
	healthyPiece = regexp.MustCompile(`━|═|─`)
)

// panel returns the rows inside the panel with a title, or nil if the screen has none.
func panel(screen, title string) (rows []string) {
	const distinct = 30 // a narrow panel shortens its title
	start := "╭ " + title[:min(len(title), distinct)]
	lines := strings.Split(strings.ReplaceAll(screen, "╭─ ", "╭ "), "\n")
	top := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, start) })
	if top < 0 {
		return nil
	}

	before, _, _ := strings.Cut(lines[top], start)
	for _, line := range lines[top+1:] {
		if !strings.HasPrefix(line, "│") {
			break
		}
		if strings.Count(lines[top], "╭") > 1 {
			line = strings.Split(line, "││")[strings.Count(before, "╭")]
		}
		rows = append(rows, strings.Trim(line, "│ "))
	}
	return rows
}

func hidesNothing(_ try, f frame) bool {
	figures := func(screen string) []string {
		return linkFigure.FindAllString(strings.Join(panel(screen, "topology"), "\n"), -1)
	}
	view := panel(f.selected, f.views[0].Title)

	return f.selected != f.small && strings.Contains(f.selected, "q quit") &&
		len(view) > 0 && slices.Equal(view, panel(f.small, f.views[0].Title)) &&
		slices.Equal(figures(f.selected), figures(f.small))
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
		lines := panel(f.wide, v.Title)
		if len(lines) == 0 {
			return false
		}
		if v.Draw != "" || strings.Contains(f.wide, "as it was") {
			continue
		}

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
