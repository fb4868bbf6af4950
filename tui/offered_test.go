package tui

import (
	"errors"
	"iter"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/lib/property"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

var hintPattern = regexp.MustCompile(`(?:^ |  )(> <|\( \)|b w|\{ \}|n N|e s|\S+) \pL*\w`)

// offeredKeys returns the labels of the keys in the footer, as a user reads them.
func offeredKeys(m *Model) (labels []string) {
	note, last := m.screen.Note, m.services.Queue.Last
	m.screen.Note, m.services.Queue.Last = "", nil // a message can share the footer
	lines := strings.Split(m.plain(), "\n")
	m.screen.Note, m.services.Queue.Last = note, last

	for _, match := range hintPattern.FindAllStringSubmatch(lines[len(lines)-1], -1) {
		labels = append(labels, match[1])
	}
	return labels
}

// onlyAnswers matches the notes that are a key's work, and not an excuse.
var onlyAnswers = regexp.MustCompile(`^$|^select a node first|^sorted by|^copied|^saved|^did not run|^quitting`)

// doesSomething presses the keys of a label, and reports whether one of them changes the screen or starts some work.
func doesSomething(w *world, label string) bool {
	m := w.m
	for name := range strings.FieldsSeq(strings.ReplaceAll(label, "↑↓", "down")) {
		m.screen.Note = ""
		before := m.Frame().Encode(&m.screen.Look.Theme.Palette)
		cmd := m.update(stroke(name))
		changed := m.Frame().Encode(&m.screen.Look.Theme.Palette) != before
		worked := (cmd != nil || changed) && onlyAnswers.MatchString(m.screen.Note)

		settle(m, cmd)
		if worked {
			return true
		}
	}
	return false
}

// truth returns which entries are on, according to the engine and the wire.
func (w *world) truth() map[string]bool {
	shards := w.containers("redis")
	killed := slices.ContainsFunc(w.wire.records, func(r wire.Record) bool {
		return r.Kind == "kill" && slices.Contains(r.Nodes, "redis-2")
	})
	slowed := slices.ContainsFunc(w.wire.records, func(r wire.Record) bool {
		return r.Link != nil && r.Target == "proxy->redis-1" && r.Link.Delay == 300*time.Millisecond
	})

	return map[string]bool{"kill a shard": killed && len(shards) >= 2, "slow a shard": slowed,
		"overload it": *w.setting.Rate == 900, "add a shard": len(shards) == 4, "stop the users": w.setting.Paused,
		"eject dead shards": w.variant == "eject"}
}

func TestSwitchesAgreeWithTheLabAndOfferedKeysWork(t *testing.T) {
	t.Chdir(t.TempDir()) // for pictures
	keys := rapid.SampledFrom([]string{"i", "i down enter", "i up enter", "enter", "enter enter", "down enter", "up",
		"right enter", "esc", "tab", "x", "p", "u", "u u", "U", "a", ">", "<", "space", "(", "1", "1", "2", "3", "4",
		"5", "6", "7", "8", "9", "t", "T"})
	commands := rapid.SampledFrom([]string{"fault inject kill redis-2", "fault inject kill redis", "fault heal --all",
		"fault inject delay proxy->redis-1 --delay 300ms", "fault inject delay proxy->redis-1 --delay 1s",
		"traffic set kv --rate 900", "traffic set kv --rate 500", "traffic set --pause", "traffic set --resume",
		"lab scale redis=3", "lab scale redis=4", "lab apply --variant=eject", "lab apply --variant="})

	property.Check(t, func(rt *rapid.T) {
		w := newWorld(t)
		defer w.close()
		w.m.screen.Width = rapid.SampledFrom([]int{80, 120}).Draw(rt, "width")

		for range rapid.IntRange(1, 8).Draw(rt, "steps") {
			switch rapid.IntRange(0, 9).Draw(rt, "kind") {
			case 0:
				w.open()
			case 1, 2, 3:
				w.elsewhere(commands.Draw(rt, "command")) // it can fail, as for a node that is dead already
			default:
				press(w.m, keys.Draw(rt, "keys"))
			}
			w.pass(3 * time.Second)
			checkSwitches(rt, w)

			offered := offeredKeys(w.m)
			if w.m.screen.Overlay != nil {
				require.Equal(rt, []string{"esc", "ctrl+c"}, offered)
				press(w.m, "esc")
				continue
			}
			require.Equal(rt, []string{"?", "q"}, offered[len(offered)-2:])
			label := rapid.SampledFrom(offered[:len(offered)-1]).Draw(rt, "offered")
			require.True(rt, doesSomething(w, label), "%s does nothing:\n%s", label, w.m.plain())
			w.m.screen.Overlay = nil
			w.pass(3 * time.Second)
			checkSwitches(rt, w)
		}
	})
}

// checkSwitches compares the try list with the lab, if the present of both is on the screen.
func checkSwitches(t require.TestingT, w *world) {
	frame := w.m.plain()
	if w.m.lab.Feed.Paused() || w.m.screen.Overlay != nil || !strings.Contains(frame, "stop the users") {
		return
	}
	for label, on := range w.truth() {
		require.Contains(t, frame, map[bool]string{true: "● ", false: "○ "}[on]+label)
	}
}

func TestAReplayOffersOnlyKeysThatNeedNoLab(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	m := shown(t, replayed(snapshots, theme.Options{}), 80, 24, snapshots)
	require.Equal(t, []string{"space", "( )", "b w", "{ }", "/", "?", "q"}, offeredKeys(m))

	m.screen.Height = 70
	press(m, "?")
	require.Contains(t, m.plain(), "pause, or return")
	require.NotRegexp(t, `kill the node|undo|another lab|node's logs`, m.plain())
	press(m, "esc :")
	require.NotContains(t, m.plain(), "fault inject")
}

func TestHelpAndQuitStayInTheFooter(t *testing.T) {
	w := atShard(t)
	for _, w.m.screen.Width = range []int{20, 40, 80, 120} {
		for _, keys := range []string{"1", "i", "esc 3", "4 S", "space"} {
			press(w.m, keys)
			require.Regexp(t, `\? help +q quit *$`, w.m.plain(), keys)
		}
	}
}

func TestTheHelpIsSearched(t *testing.T) {
	w := atShard(t)
	typeText(w.m, "?/edit")
	require.Regexp(t, `(?s)help: edit.*edit the node's configuration`, w.m.plain())
	require.NotContains(t, w.m.plain(), "kill the node")
	require.Empty(t, w.ran)
}

// pastOf is a Source with some Snapshots of a world, and its design.
type pastOf struct {
	pastSource

	design worldControls
}

func (p pastOf) Controls() Controls { return p.design }

func TestAStillSaysWhatTheScreenSays(t *testing.T) {
	w := newWorld(t)
	defer w.close()
	require.NoError(t, errors.Join(w.elsewhere("lab apply --variant=eject"), w.elsewhere("fault inject kill redis-2")))
	w.events = nil
	w.open()

	session, _ := w.Open(t.Context(), worldName)
	session.Source = pastOf{pastSource{all: w.m.lab.Feed.All()}, session.Source.(worldControls)}
	o := Options{Commander: w, Home: w, Session: session}
	canvas, _, err := Still(t.Context(), o, 120, 36, len(w.m.lab.Feed.All()))
	require.NoError(t, err)
	require.Equal(t, w.m.plain(), canvas.Encode(&cell.Palette{Plain: true}))
	require.Regexp(t, `(?s)\[eject\].*● kill a shard`, w.m.plain())
}

func TestAnAnimationNamesTheVariantOfEachMoment(t *testing.T) {
	w := atShard(t)
	settle(w.m, w.m.commands.Run("variant eject"))
	w.pass(time.Second)

	past, arrange := w.m.lab.Feed.All(), w.m.duplicate()
	var named []bool
	o := Options{Session: &Session{Project: worldName, Source: pastSource{all: past}}}
	draw := func(m *Model, taken iter.Seq2[time.Time, error]) error {
		for range taken {
			arrange(m)
			named = append(named, strings.Contains(m.plain(), "[eject]"))
		}
		return nil
	}
	require.NoError(t, unseen(t.Context(), o, 120, 36, len(past), draw))
	require.Equal(t, []bool{false, true}, slices.Compact(named))
}
