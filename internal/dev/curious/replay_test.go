package curious

import (
	"cmp"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/topology"
)

var folder = flag.String("runs", "testdata", "the folder of the saved runs")

// A run is saved in two files. `ddsctl dash --replay` plays the first.
const snapshotsSuffix, triesSuffix = ".jsonl.zst", ".tries.json"

func TestTheDashboardIsTrueInRecordedRuns(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(*folder, "*"+triesSuffix))
	require.NoError(t, err)
	require.NotEmpty(t, files)
	for _, file := range files {
		run := strings.TrimSuffix(file, triesSuffix)
		t.Run(filepath.Base(run), func(t *testing.T) {
			t.Parallel()
			forged := newForger(filepath.Base(run))
			judge(t, run, forged.see)
			forged.check(t)
		})
	}
}

// judge applies the rules to each frame of a saved run. It prints the first frame of a try that breaks a rule, and
// passes each frame on to the observers.
func judge(t *testing.T, run string, observers ...func(try, frame)) {
	seen, err := recording.Load(run + snapshotsSuffix)
	require.NoError(t, err)
	text, err := os.ReadFile(run + triesSuffix)
	require.NoError(t, err)
	var tries []try
	require.NoError(t, json.Unmarshal(text, &tries))

	judged, rejected, harmful := 0, 0, 0
	broken := map[string][]string{} // the rules, by the title of the try
	inEffect := map[string]bool{}
	eachFrame(t, seen, tries, func(one try, f frame) {
		wrong := slices.DeleteFunc(slices.Sorted(maps.Keys(rules)), func(r string) bool { return rules[r](one, f) })
		for _, rule := range wrong {
			if !slices.Contains(broken[one.Title], rule) {
				broken[one.Title] = append(broken[one.Title], rule)
				t.Errorf("%s breaks the rule: %s (at %.1f s, healed at %.1f s) %v\n%s\n%s", one.Title, rule,
					f.Time.Sub(one.Done).Seconds(), one.Healing.Sub(one.Done).Seconds(), f.strains,
					f.selected, f.wide)
			}
		}
		for _, see := range observers {
			see(one, f)
		}

		judged++
		rejected += min(len(wrong), 1)
		if harmed(f.Snapshot) || strings.HasPrefix(one.Title, casePrefix) { // a case names its harm
			harmful++
		}
		if !one.Refused && one.Recovered && f.Time.After(one.Done.Add(showWithin)) && f.Time.Before(one.Healing) {
			inEffect[one.Title] = true
		}
	})
	t.Logf("rejected %d of %d frames, in %d of %d tries; %d tries were seen from their effect to the recovery",
		rejected, judged, len(broken), len(tries), len(inEffect))
	assert.Greater(t, len(inEffect), len(tries)*3/4, "too few tries were seen from their effect to the recovery")
	assert.Positive(t, harmful, "no try has harmed a request")
}

// eachFrame draws a run in dashboards of several sizes, and passes on the frames that belong to a try.
func eachFrame(t *testing.T, seen recording.Recording, tries []try, see func(try, frame)) {
	declared, err := labs.Open(t.Context(), seen.Snapshots[0].Lab, labs.Options{})
	require.NoError(t, err)
	source := tui.Recording{Recorded: seen.Snapshots}
	selecting := selection{seen.Snapshots[0].Nodes, tries}.selectedAt
	film := func(selectedAt func(time.Time) string, width, height int, show func(*cell.Canvas, time.Time)) {
		lab := seen.Snapshots[0].Lab
		session := &tui.Session{Project: lab, Lab: lab, Views: seen.Views, Replay: true, Source: source}
		session.Outcome = declared.Format.Outcome
		each := func(canvas *cell.Canvas, _ *theme.Theme, at time.Time) error {
			show(canvas, at)
			return nil
		}
		options := tui.Options{Session: session, Still: true, SelectedAt: selectedAt}
		require.NoError(t, tui.Film(t.Context(), options, width, height, len(seen.Snapshots), each))
	}
	screens := func(selectedAt func(time.Time) string, width, height int) map[time.Time]shot {
		all := map[time.Time]shot{}
		film(selectedAt, width, height, func(canvas *cell.Canvas, at time.Time) { all[at] = shotOf(canvas) })
		return all
	}

	small := screens(nil, 80, 24)
	selected := screens(selecting, 80, 24)
	width, height := sizeForAll(seen.Views)
	wide := screens(selecting, width, height)

	memory, taken := topology.NewMemory(), 0
	film(nil, 120, 40, func(canvas *cell.Canvas, at time.Time) {
		for ; taken < len(seen.Snapshots) && !seen.Snapshots[taken].Time.After(at); taken++ {
			memory.Update(seen.Snapshots[taken])
		}
		one, found := tryAt(tries, at)
		if !found {
			return
		}

		f := frame{Snapshot: seen.Snapshots[taken-1], seen: seen.Snapshots[:taken], views: seen.Views,
			strains: memory.Strains(), small: small[at].text, selected: selected[at].text, wide: wide[at].text}
		f.highlighted = selected[at].highlights > small[at].highlights
		f.next = seen.Snapshots[min(taken, len(seen.Snapshots)-1)]
		f.last = taken == len(seen.Snapshots) || !seen.Snapshots[taken].Time.Before(one.Ended)
		f.read(canvas)
		see(one, f)
	})
}

// shot is the text of a screen, and the number of cells that have the colours of a selection.
type shot struct {
	text       string
	highlights int
}

func shotOf(canvas *cell.Canvas) shot {
	s, all := shot{text: canvas.Encode(&cell.Palette{Plain: true})}, canvas.All()
	for y := range all.H {
		for x := range all.W {
			if style := canvas.At(x, y).Style; style.FG == cell.Focus || style.BG == cell.Chosen {
				s.highlights++
			}
		}
	}
	return s
}

// sizeForAll returns the size of a screen that has room for all views.
func sizeForAll(views []format.View) (width, height int) {
	const viewWidth, viewHeight = 80, 12
	height = 32 // for the topology and the outcome
	for _, v := range views {
		if isInTimeline(v) {
			height += viewHeight
		} else {
			width += viewWidth
		}
	}
	if width > 0 { // the views without a time axis are side by side
		height += viewHeight
	}
	return max(width, 2*viewWidth), height
}

func tryAt(tries []try, at time.Time) (try, bool) {
	i := slices.IndexFunc(tries, func(t try) bool { return at.After(t.Begun) && at.Before(t.Ended) })
	if i < 0 {
		return try{}, false
	}
	return tries[i], true
}

// selection is a user who selects what is broken, or else the client.
type selection struct {
	nodes []telemetry.Node
	tries []try
}

func (s selection) selectedAt(at time.Time) string {
	t, _ := tryAt(s.tries, at)
	for _, n := range s.nodes {
		if among(n.Name, t.Broken) {
			return cmp.Or(t.Selected, n.Name)
		}
	}
	return "client"
}
