package tui

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/record"
)

var update = flag.Bool("update", false, "rewrite the recordings and golden frames")

// recordings are the Snapshots for the golden frames.
var recordings = map[string]func() []telemetry.Snapshot{
	"sharded-redis": func() []telemetry.Snapshot { return short(synth.ShardedRedis(), "redis-2", "twemproxy->redis-3") },
	"three-tier":    func() []telemetry.Snapshot { return short(synth.ThreeTier(), "web-2", "web-1->db") },
}

// short is the first seconds of a lab: a node is killed and healed, then a link becomes slow.
func short(shape synth.Shape, victim, link string) []telemetry.Snapshot {
	lab := synth.New(shape, 1, start)
	var out []telemetry.Snapshot
	id := ""
	for i := range 36 {
		switch i {
		case 12:
			id = lab.Kill(victim)
		case 20:
			lab.Heal(id)
		case 30:
			lab.Fault("delay", link, "100ms ±10ms")
		}
		out = append(out, lab.Next())
	}
	return out
}

func recorded(t testing.TB, name string) []telemetry.Snapshot {
	path := filepath.Join("testdata", "recorded", name+".jsonl")
	if *update {
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		f, err := os.Create(path)
		require.NoError(t, err)
		w := record.NewSnapshots(f)
		for _, s := range recordings[name]() {
			require.NoError(t, w.Write(s))
		}
		require.NoError(t, f.Close())
	}
	f, err := os.Open(path)
	require.NoError(t, err)
	defer func() { _ = f.Close() }()
	recording, err := record.Read(f)
	require.NoError(t, err)
	return recording.Snapshots
}

// golden compares a frame with a file, without its header and its footer. TestGoldenBars has those.
func golden(t *testing.T, name, frame string) {
	t.Helper()
	_, page, _ := splitFrame(frame)
	goldenText(t, name, page)
}

// splitFrame returns the first line of a frame, the last one, and those between them.
func splitFrame(frame string) (header, page, footer string) {
	lines := strings.Split(frame, "\n")
	last := len(lines) - 1
	return lines[0], strings.Join(lines[1:last], "\n"), lines[last]
}

// goldenText compares a text with a file. Escape sequences are written as text, so that differences are readable.
func goldenText(t *testing.T, name, got string) {
	t.Helper()
	got = strings.ReplaceAll(got, "\x1b", "␛") + "\n"
	path := filepath.Join("testdata", "golden", name+".txt")
	if *update {
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(got), 0o644))
	}
	want, err := os.ReadFile(path)
	require.NoError(t, err, "go test ./tui -run Golden -update writes it")
	require.Equal(t, string(want), got, "if the change is intended, go test ./tui -run Golden -update rewrites it")
}

func replayed(snapshots []telemetry.Snapshot, look theme.Options) Options {
	return Options{Theme: look, Now: func() time.Time { return snapshots[len(snapshots)-1].Time }, Still: true,
		Session: &Session{Project: snapshots[0].Project, Lab: snapshots[0].Lab,
			Source: Recording{Replay: record.Replay{Recorded: snapshots}}, Replay: true}}
}

var looks = map[string]theme.Options{
	"dark": {}, "light": {Light: true}, "none": {NoColor: true}, "ascii": {NoColor: true, ASCII: true},
}

// encoded returns the frame after the last Snapshot, with the escape sequences of a look.
func encoded(t *testing.T, snapshots []telemetry.Snapshot, look theme.Options, width, height int) string {
	canvas, used, err := Still(t.Context(), replayed(snapshots, look), width, height, len(snapshots))
	require.NoError(t, err)
	return canvas.Encode(&used.Palette)
}

func TestAStillOfTheLabIsWhatALessonShowsAboveItsText(t *testing.T) {
	plain := &cell.Palette{Plain: true}
	for name := range recordings {
		snapshots := recorded(t, name)
		o := replayed(snapshots, theme.Options{})
		page, _, err := StillLesson(t.Context(), o, lessonport.Subject{}, 80, 29, len(snapshots))
		require.NoError(t, err)
		above, _, hasText := strings.Cut(page.Encode(plain), "\n─ learn ─")
		require.True(t, hasText, name)
		_, want, _ := strings.Cut(above, "\n")

		lab, err := StillLab(t.Context(), o, lessonport.Subject{}, 80, 29, len(snapshots))

		require.NoError(t, err)
		want = strings.TrimRight(want, "\n ")
		require.Equal(t, want, strings.TrimRight(lab.Encode(plain), "\n "), name)
		_, rows := lab.Size()
		require.Equal(t, strings.Count(want, "\n")+1, rows, name)
	}
}

func TestGoldenFrames(t *testing.T) {
	for name := range recordings {
		snapshots := recorded(t, name)
		for _, size := range [][2]int{{80, 24}, {120, 40}, {200, 60}} {
			for look, options := range looks {
				file := fmt.Sprintf("%s-%dx%d-%s", name, size[0], size[1], look)
				t.Run(file, func(t *testing.T) {
					frame := encoded(t, snapshots, options, size[0], size[1])
					golden(t, file, frame)
					if look == "ascii" {
						require.NotRegexp(t, `[^\x00-\x7f]`, frame)
					}
				})
			}
		}
	}
}

// shown returns a model that has received a recording, and its frame as plain text.
func shown(t testing.TB, o Options, w, h int, snapshots []telemetry.Snapshot) *Model {
	session := *o.Session
	session.Source = port.Silent{}
	o.Session = &session
	ctx, cancel := context.WithCancel(context.Background())
	m := New(ctx, o)
	t.Cleanup(func() { cancel(); m.Close() })
	m.screen.Width, m.screen.Height = w, h
	for _, s := range snapshots {
		m.take(s)
	}
	return m
}

func (m *Model) plain() string { return m.Frame().Encode(&cell.Palette{Plain: true}) }

// difficult are labs that are hard to draw, at a moment when a node is down and a link is slow.
var difficult = []struct {
	shape        synth.Shape
	victim, link string
}{
	{synth.ThreeTier(), "web-2", "web-1->db"}, {synth.SignupFlow(), "mail", "profiles-1->accounts"}, {synth.Leaves(50), "leaf-17", "root->leaf-3"},
	{synth.Thirty(), "db-3", "api-1->db-1"}, {synth.LongNames(), "payments-authorization-gateway-us-east-2", "client->payments-authorization-gateway-eu-west-1"},
}

// troubled returns the Snapshots of a lab until a link is slow and a node is down.
func troubled(shape synth.Shape, victim, link string) (snapshots []telemetry.Snapshot) {
	lab := synth.New(shape, 1, start)
	for i := range 36 {
		switch i {
		case 24:
			lab.Fault("delay", link, "100ms ±10ms")
		case 28:
			lab.Kill(victim)
		}
		snapshots = append(snapshots, lab.Next())
	}
	return snapshots
}

// In each frame, the dead node can be named by somebody who sees nothing else.
func TestGoldenDifficultLabs(t *testing.T) {
	for _, c := range difficult {
		snapshots := troubled(c.shape, c.victim, c.link)
		for _, size := range [][2]int{{60, 20}, {80, 24}, {100, 30}, {120, 40}, {200, 60}} {
			file := fmt.Sprintf("difficult-%s-%dx%d", c.shape.Lab, size[0], size[1])
			t.Run(file, func(t *testing.T) {
				canvas, _, err := Still(context.Background(), replayed(snapshots, theme.Options{}), size[0], size[1], len(snapshots))
				require.NoError(t, err)
				frame := canvas.Encode(&cell.Palette{Plain: true})
				golden(t, file, frame)
				end := c.victim[max(len(c.victim)-9, 0):] // long names are shortened in the middle
				require.Regexp(t, `✗ \S*`+end, frame)
			})
		}
	}
}

// pageKeys are the keys that open each page or window.
var pageKeys = map[string]string{
	"traffic": "2", "nodes": "3", "links": "4", "events": "5", "guide": "7", "help": "?", "palette": ":", "table": "g",
	"selected": "right right right", "faults": "right right right f", "detail": "right right right enter",
	"filter": "/ r e d i s - 1",
}

// pageFrame returns the frame of one of pageKeys.
func pageFrame(t *testing.T, snapshots []telemetry.Snapshot, name string) string {
	o := replayed(snapshots, theme.Options{})
	o.Session.Guide = "# Sharded Redis\n\nThree shards behind **twemproxy**.\n\n## Do\n\n" +
		"    ddsctl fault inject kill redis-2\n\n- watch the errors\n"
	if name == "help" || name == "palette" || name == "faults" { // a replay has no actions
		o.Commander, o.Home = &fakeCommander{}, catalogue{}
		o.Session.Replay, o.Session.Logs = false, silentLogs{}
	}

	m := shown(t, o, 120, 40, snapshots)
	m.Frame()
	press(m, pageKeys[name])
	return m.plain()
}

func TestGoldenPages(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	for name := range pageKeys {
		t.Run(name, func(t *testing.T) { golden(t, "page-"+name, pageFrame(t, snapshots, name)) })
	}
}

// One file has the header and the footer in each look and width, and on each page.
func TestGoldenBars(t *testing.T) {
	var bars []string
	add := func(title, frame string) {
		header, _, footer := splitFrame(frame)
		bars = append(bars, fmt.Sprintf("# %s\n%s\n%s", title, header, footer))
	}

	snapshots := recorded(t, "sharded-redis")
	for _, look := range slices.Sorted(maps.Keys(looks)) {
		for _, width := range []int{80, 120, 200} {
			add(fmt.Sprintf("%s, %d columns", look, width), encoded(t, snapshots, looks[look], width, 40))
		}
	}
	for _, c := range difficult {
		seen := troubled(c.shape, c.victim, c.link)
		for _, width := range []int{60, 80, 100} {
			m := shown(t, replayed(seen, theme.Options{}), width, 30, seen)
			add(fmt.Sprintf("%s with a dead node, %d columns", c.shape.Lab, width), m.plain())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(pageKeys)) {
		add(name, pageFrame(t, snapshots, name))
	}

	r := newRunning(t, synth.RetryStorm())
	r.lab.Fault("delay", "stock->database", "300ms")
	r.pass(6)
	press(r.Model, "T")
	add("sequence", r.plain())
	press(r.Model, "t")
	add("requests", r.plain())

	goldenText(t, "bars", strings.Join(bars, "\n\n"))
}

func TestAFilmFollowsTheClockOfWhatWasRecorded(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	o := replayed(snapshots, theme.Options{})
	o.Still, o.Now = false, nil
	var frames []string
	most := len(snapshots) - 1
	require.NoError(t, Film(t.Context(), o, 120, 40, most, func(canvas *cell.Canvas, _ *theme.Theme, at time.Time) error {
		require.Equal(t, snapshots[len(frames)].Time, at)
		frames = append(frames, canvas.Encode(&cell.Palette{Plain: true}))
		require.Contains(t, frames[len(frames)-1], at.Format("15:04:05"))
		return nil
	}))
	require.Len(t, frames, most, "one frame per Snapshot")

	enough := errors.New("enough")
	require.ErrorIs(t, Film(t.Context(), o, 120, 40, most, func(*cell.Canvas, *theme.Theme, time.Time) error { return enough }), enough)
	o.Session.Source = Recording{Replay: record.Replay{}}
	require.ErrorContains(t, Film(t.Context(), o, 120, 40, most, nil), "sent no data")
}

func TestAFilmBeginsWhenLinksHaveRates(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")[:3]
	for i := range snapshots[0].Links {
		snapshots[0].Links[i].Forward.BytesPerSecond = 0
	}
	frames := func(count int) (times []time.Time) {
		show := func(_ *cell.Canvas, _ *theme.Theme, at time.Time) error {
			times = append(times, at)
			return nil
		}
		require.NoError(t, Film(t.Context(), replayed(snapshots, theme.Options{}), 120, 40, count, show))
		return times
	}
	require.Equal(t, []time.Time{snapshots[1].Time, snapshots[2].Time}, frames(3))
	require.Equal(t, []time.Time{snapshots[0].Time}, frames(1), "a film is never empty")
}
