package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui"
)

// overview is one frame of the first page.
type overview struct {
	text                     string
	topLine, boxes, timeline string
	// panels are the row and the column at which each panel begins.
	panels [][2]int
}

var (
	panelStart    = regexp.MustCompile(`^╭─ |^─ |╮╭─ try |─ try ─`)
	timelineStart = regexp.MustCompile(`^╭?─ the last `)
)

func readOverview(text string) overview {
	lines := strings.Split(text, "\n")
	o := overview{text: text, topLine: lines[0]}
	for y, line := range lines {
		if !strings.Contains(line, "─ ") { // most lines; searching them takes as long as drawing them
			continue
		}
		for _, at := range panelStart.FindAllStringIndex(line, -1) {
			o.panels = append(o.panels, [2]int{y, cell.Width(line[:at[0]])})
		}
	}

	if y := slices.IndexFunc(lines, timelineStart.MatchString); y > 0 {
		o.boxes, o.timeline = strings.Join(lines[1:y], "\n"), strings.Join(lines[y:], "\n")
	}
	return o
}

var (
	failsInTopLine  = regexp.MustCompile(`([<\d.]+) % of requests fail|All requests fail`)
	failsInTimeline = regexp.MustCompile(`[█░] ([<\d.]+) % fail`)
	failsInClient   = regexp.MustCompile(`(?m)^[│║ ]*[╭┏] (?:\S )?client .*\n[│║ ]*[│┃] ?(?:([<\d.]+) % fail|all fail)`)
	deadBox         = regexp.MustCompile(`✗|\bkilled\b`)
	deadInTopLine   = regexp.MustCompile(`  (\S+) (?:has been|is) dead`)
)

// failingShare returns the percentage that a pattern finds, or "" if it finds none.
func failingShare(pattern *regexp.Regexp, text string) string {
	switch found := pattern.FindStringSubmatch(text); {
	case found == nil:
		return ""
	case found[1] == "":
		return "100"
	default:
		return found[1]
	}
}

// disagreements returns where the top line, the boxes and the timeline of a frame contradict each other, and the
// number of statements that it could compare.
func (o overview) disagreements() (found []string, compared int) {
	expect := func(holds bool, what string) {
		compared++
		if !holds {
			found = append(found, what)
		}
	}

	inTimeline, inClient := failingShare(failsInTimeline, o.timeline), failingShare(failsInClient, o.boxes)
	if share := failingShare(failsInTopLine, o.topLine); share != "" {
		expect(inTimeline == share || !strings.Contains(o.timeline, " requests "), "the timeline has other failures")
		expect(inClient == share || inClient == "", "the client's box has other failures")
	}
	if strings.Contains(o.topLine, "succeed") {
		expect(inTimeline == "" && inClient == "", "only the top line is healthy")
	}
	if dead := deadInTopLine.FindStringSubmatch(o.topLine); dead != nil {
		expect(deadBox.MatchString(o.boxes), "no box is dead")
	}
	return found, compared
}

// overviews calls check for each frame of a recording, with its Snapshot.
func overviews(t *testing.T, s Subject, width, height int, check func(overview, telemetry.Snapshot)) {
	r, declared := loaded(t, s), s.Opened.Format
	source := tui.Recording{Recorded: r.Snapshots}
	if s.Experiment != "" {
		experiment, lab, err := s.Declared(t.Context())
		require.NoError(t, err)
		source.Tried, declared = r.Tried(experiment), lab
	}

	session := &tui.Session{Project: s.Lab, Lab: s.Lab, Views: declared.Views, Outcome: declared.Outcome, Replay: true}
	session.Source = source
	show := func(canvas *cell.Canvas, _ *theme.Theme, at time.Time) error {
		i := slices.IndexFunc(r.Snapshots, func(s telemetry.Snapshot) bool { return s.Time.Equal(at) })
		check(readOverview(canvas.Encode(&cell.Palette{Plain: true})), r.Snapshots[i])
		return nil
	}
	require.NoError(t, tui.Film(t.Context(), tui.Options{Session: session}, width, height, len(r.Snapshots), show))
}

func nodeNames(s telemetry.Snapshot) (names []string) {
	for _, n := range s.Nodes {
		names = append(names, n.Name)
	}
	return names
}

// holdsTogether checks each frame of a recording. A panel may only move while the lab has no fault, or because the lab
// has other nodes.
func holdsTogether(t *testing.T, s Subject, width, height int) {
	var before overview
	var earlier telemetry.Snapshot
	compared, mistakes := 0, 0
	overviews(t, s, width, height, func(o overview, now telemetry.Snapshot) {
		found, count := o.disagreements()
		if o.timeline == "" {
			found = append(found, "there is no timeline")
		}
		underFault := len(now.Faults)+len(earlier.Faults) > 0 && slices.Equal(nodeNames(now), nodeNames(earlier))
		if underFault && !slices.Equal(before.panels, o.panels) {
			found = append(found, "a panel has moved since\n"+before.text)
		}

		if mistakes == 0 { // the first frame with one is enough to read
			assert.Empty(t, found, o.text)
		}
		before, earlier, compared, mistakes = o, now, compared+count, mistakes+len(found)
	})
	t.Logf("%d statements compared at %dx%d", compared, width, height)
}

func TestTheOverviewAgreesWithItselfAndHoldsStill(t *testing.T) {
	for _, s := range slices.Concat(subjects(t), experiments(t)) {
		t.Run(s.Name(), func(t *testing.T) {
			t.Parallel()
			s = opened(t, s)
			holdsTogether(t, s, 80, 24)
			holdsTogether(t, s, 140, 42)
		})
	}
}

func TestTheRulesOfTheOverviewNoticeAContradiction(t *testing.T) {
	var failing overview
	overviews(t, opened(t, named(t, "sharded-redis")), 140, 42, func(o overview, _ telemetry.Snapshot) {
		if failing.text == "" && strings.Contains(o.topLine, "redis-2 has been dead for 8s") {
			failing = o
		}
	})
	found, compared := failing.disagreements()
	require.Empty(t, found)
	require.Equal(t, 3, compared, failing.text)
	require.Len(t, failing.panels, 3)

	share := failingShare(failsInTopLine, failing.topLine) + " %"
	for want, change := range map[string][]string{
		"the timeline has other failures":     {"█ " + share, "█ 3 %"},
		"the client's box has other failures": {"│ " + share, "│ 3 %"},
		"only the top line is healthy":        {share + " of requests fail", "All requests succeed"},
		"no box is dead":                      {"✗", " ", "down, killed", "running"},
	} {
		found, _ := readOverview(strings.NewReplacer(change...).Replace(failing.text)).disagreements()
		assert.Equal(t, []string{want}, found)
	}
	assert.NotEqual(t, failing.panels, readOverview("\n"+failing.text).panels)
}
