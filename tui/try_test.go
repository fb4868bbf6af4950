package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// tryFixture is a dashboard at 80x24, and all that it talks to.
type tryFixture struct {
	fakeCommander
	Home

	m       *Model
	lab     *synth.Lab
	latest  telemetry.Snapshot
	variant string
	failure error // of the next switch

	declared      *format.Lab               // has the try list; it can be nil
	disturbance   string                    // of the next trial
	trialsEnd     <-chan struct{}           // if it is nil, they end at once
	edit          string                    // the line that the user has added to the design, or ""
	editedVariant string                    // the design that has the edit
	kept          map[string]experiment.Log // by the name of the experiment
}

func newTryFixture(t *testing.T) *tryFixture {
	f := justOpened(t)
	f.pass(5*time.Second, nil)
	return f
}

// justOpened returns a fixture that has had no Snapshot yet.
func justOpened(t *testing.T) *tryFixture {
	f := &tryFixture{lab: synth.New(synth.ShardedRedis(), 1, start), kept: map[string]experiment.Log{}}
	f.do = func(args []string, out io.Writer) error {
		switch args[1] {
		case "inject":
			f.lab.Kill("redis-2")
		case "heal":
			f.lab.Heal("f1")
		default:
			fmt.Fprintln(out, "color: blue\n2\n3\n4\n5\n6\n7\n8\nthe end")
		}
		return nil
	}

	session, _ := f.Open(t.Context(), "shop")
	o := Options{Commander: f, Home: f, Session: session, Still: true, Now: func() time.Time { return f.latest.Time }}
	f.m = shown(t, o, 80, 24, nil)
	f.m.lab.Design.Use(session.Source)
	return f
}

// pass lets time go by. adjust may be nil.
func (f *tryFixture) pass(d time.Duration, adjust func(*telemetry.Snapshot)) {
	for end := f.lab.Next().Time.Add(d); f.latest.Time.Before(end); {
		f.latest = f.lab.Next()
		if f.variant == "eject" {
			f.latest.Traffic[0].Succeeded = f.latest.Traffic[0].Achieved
			f.latest.Traffic[0].Steady = nil
		}
		if adjust != nil {
			adjust(&f.latest)
		}
		settle(f.m, f.m.take(f.latest))
	}
	f.m.Frame()
}

func (f *tryFixture) enter(line string) {
	typeText(f.m, ":"+line)
	press(f.m, "enter")
}

func (f *tryFixture) Open(_ context.Context, project string) (*Session, error) {
	view := format.View{Name: "all", Title: "requests by shard", Widget: "levels"}
	view.Series = []format.Series{{Value: "succeeded", Row: "all"}}
	source := fakeControls{fixture: f, variant: f.variant, first: f.latest}
	return &Session{Project: project, Source: source, Views: []format.View{view}}, nil
}

func (f *tryFixture) Shell(ctx context.Context, lab, line string, out io.Writer) error {
	return f.Run(ctx, lab, strings.Fields(strings.TrimPrefix(line, "ddsctl ")), out)
}

func (f *tryFixture) RunTyped(ctx context.Context, lab, line string, out io.Writer) error {
	return f.Shell(ctx, lab, "typed "+line, out)
}

func (*tryFixture) IsTool(word string) bool     { return word == "curl" }
func (*tryFixture) NeedsTerminal([]string) bool { return false }

type fakeControls struct {
	OnlySnapshots
	fixture *tryFixture
	variant string
	first   telemetry.Snapshot
}

func (c fakeControls) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		yield(c.first, nil)
		<-ctx.Done()
	}
}

func (c fakeControls) Controls() Controls            { return c }
func (c fakeControls) Outdated(context.Context) bool { return c.variant != c.fixture.variant }
func (c fakeControls) Files(string) []string         { return []string{"proxy.yml", "compose.yaml"} }

func (c fakeControls) Edit(context.Context, string, string) (*trylist.Draft, error) {
	return nil, errors.New("no editor found")
}

func (c fakeControls) Saved(*trylist.Draft, time.Duration) (trylist.Change, bool) {
	return trylist.Change{}, false
}

func (c fakeControls) Setup() trylist.Setup {
	if c.fixture != nil && c.fixture.declared != nil {
		lab := c.fixture.declared
		return trylist.Setup{
			Variant: c.variant, Variants: lab.Variants, Experiments: lab.Experiments, Entries: trylist.Of(lab),
			Lineage: c.fixture.lineage(c.variant),
		}
	}

	return trylist.Setup{
		About: "One address for three shards", Variant: c.variant,
		Code:     trylist.Code{Excerpts: "```diff\n+ " + strings.Repeat("long ", 20) + "hash: ketama\n```\n"},
		Variants: map[string]format.Variant{"eject": {About: "dead shards leave the ring"}},
		Entries: []format.Try{
			{Label: "kill a shard", Run: "ddsctl fault inject kill redis-2"},
			{Label: "eject dead shards", Variant: "eject"},
			{Label: "overload it", Run: "rate high", Undo: "rate low"},
			{Label: "read a key", Run: "redis-cli get a"},
		},
	}
}

func (c fakeControls) Switch(from, to string) trylist.Change {
	change := func(variant string) trylist.Change {
		apply := func(context.Context, io.Writer) (trylist.Result, error) {
			c.fixture.variant = variant
			diff := []trylist.Line{{Where: "proxy.yml", Added: true, Text: "mode: " + variant}}
			return trylist.Result{Diff: diff, Notes: []string{"injected it again"}}, c.fixture.failure
		}
		return trylist.Change{Command: "apply " + variant, Variant: variant, Apply: apply}
	}
	forth := change(to)
	forth.Undo = new(change(from))
	return forth
}

func TestALabIsBrokenAndFixedFromItsList(t *testing.T) {
	f := newTryFixture(t)
	require.Regexp(t, `(?s)○ kill a shard.*redis-3.*requests by shard.*the last .*enter try`, f.m.plain())

	press(f.m, "enter enter")
	f.pass(8*time.Second, nil)
	require.Regexp(t, `(?s)\d\d % of requests fail.*● kill a shard`, f.m.plain())

	charted := len(f.m.lab.Feed.History.Times)
	press(f.m, "down enter")
	require.GreaterOrEqual(t, len(f.m.lab.Feed.History.Times), charted)
	f.pass(8*time.Second, nil)
	require.Regexp(t, `(?s)shop \[eject\][^%\n]*\n.*● eject dead shards.*✗ redis-2`+
		`.*proxy.yml \+ mode: eject.*injected it again.*u undo`, f.m.plain())

	require.NotContains(t, f.m.plain(), "→", "without an experiment, nothing is credited to the switch")

	press(f.m, "space b")
	require.NotContains(t, f.m.plain(), "[eject]", "the past had no variant")
	press(f.m, "space u")
	require.Empty(t, f.variant)
	press(f.m, "u 5")
	require.Equal(t, "fault heal f1", f.last())
	require.Regexp(t, `(?s)variant eject begins.*variant eject ends`, f.m.plain())
	require.NotContains(t, f.m.plain(), "not watched")
}

func TestEnterTurnsASwitchOffAgainAndRepeatsACommand(t *testing.T) {
	f := newTryFixture(t)
	press(f.m, "i enter enter")
	f.pass(time.Second, nil)
	press(f.m, "down enter enter down enter enter down enter enter")
	require.Equal(t, []string{"fault inject kill redis-2", "fault heal f1", "rate high", "rate high",
		"redis-cli get a", "redis-cli get a"}, f.ran)
	require.Empty(t, f.variant)
}

func TestAChangeThatSnapshotsDoNotShowIsACommandThatCanBeUndone(t *testing.T) {
	f := newTryFixture(t)
	press(f.m, "i down down")
	require.Regexp(t, `(?s)\$ overload it.*\$ rate high.*to undo it: rate low`, f.m.plain())
	press(f.m, "enter")
	require.Regexp(t, `(?s)\$ overload it.*u undoes it`, f.m.plain())

	f.do = func([]string, io.Writer) error { return errors.New("the node is down") }
	press(f.m, "u")
	require.Contains(t, f.m.plain(), "the node is down")

	f.do = nil
	press(f.m, "u")
	require.Equal(t, []string{"rate high", "rate low", "rate low"}, f.ran)
}

func TestAFaultWaitsForTheFirstTraffic(t *testing.T) {
	for keys, want := range map[string][2]int{"enter": {0, 1}, "enter enter": {1, 1}, "enter down": {0, 0}} {
		f := justOpened(t)
		f.m.lab.Design.Traffic = true
		press(f.m, "i "+keys)
		f.pass(time.Second, func(s *telemetry.Snapshot) { s.Traffic = nil })
		require.Len(t, f.ran, want[0], keys)
		f.pass(time.Second, nil)
		require.Len(t, f.ran, want[1], keys)
	}
}

func TestAFaultFromElsewhereTurnsItsEntryOn(t *testing.T) {
	f := newTryFixture(t)
	f.lab.Kill("redis-2")
	f.pass(time.Second, nil)
	require.Contains(t, f.m.plain(), "● kill a shard")
	press(f.m, "i enter")
	require.Equal(t, []string{"fault heal f1"}, f.ran)
}

func TestAFailedSwitchShowsTheLogAndCanBeUndone(t *testing.T) {
	f := newTryFixture(t)
	f.failure = errors.New("proxy exited:\nline 3: unknown word")
	press(f.m, "i down enter")
	require.Regexp(t, `(?s)✗ apply eject.*│ line 3: unknown word`, f.m.plain())
	f.failure = nil
	press(f.m, "U u")
	require.Empty(t, f.variant)
}

// editedLab is a lab that an earlier dashboard has edited.
type editedLab struct {
	fakeControls

	failed bool
}

func (e editedLab) LastEdit() (*trylist.Change, bool) {
	apply := func(context.Context, io.Writer) (trylist.Result, error) { return trylist.Result{}, nil }
	return &trylist.Change{Command: "undo the edit of proxy.yml", IsEdit: true, Apply: apply}, e.failed
}

func TestOnlyAFailedEditOfAnEarlierDashboardIsUndoneBeforeItsFaults(t *testing.T) {
	for failed, want := range map[bool]string{true: "✓ undo the edit of proxy.yml", false: "fault heal f1"} {
		f := newTryFixture(t)
		f.m.lab.Describe(editedLab{fakeControls{fixture: f}, failed})
		f.pass(time.Second, func(s *telemetry.Snapshot) {
			s.Faults = []telemetry.Fault{{ID: "f1", Kind: "kill", Target: "redis-2"}}
		})

		press(f.m, "u")
		require.Contains(t, f.m.plain(), want)
	}
}

func TestTypedCommandsShowTheirOutputAndAreRecalled(t *testing.T) {
	f := newTryFixture(t)
	for _, line := range []string{"lab exec etcd /ddsctl node etcd-client get app/config", "curl URL", "$ ls -l"} {
		f.enter(line)
		require.Regexp(t, `(?s)redis-3.*color: blue.*o: 2 more lines.*the last `, f.m.plain())
		press(f.m, "o")
		require.Contains(t, f.m.plain(), "the end")
		press(f.m, "esc esc")
		require.NotContains(t, f.m.plain(), "color: blue")
	}
	press(f.m, ": up up up down enter")
	require.Equal(t, []string{"typed curl URL", "typed ls -l", "typed curl URL"}, f.ran[1:])
}

func TestATypedVariantIsSuggestedNamedAndUndone(t *testing.T) {
	f := newTryFixture(t)
	for _, word := range []string{"variant", "eject"} {
		typeText(f.m, ":"+word)
		require.Contains(t, f.m.plain(), "variant eject  dead shards leave the ring")
		press(f.m, "esc")
	}
	for _, line := range []string{"variant eject", "lab up shop --variant eject", "lab apply --variant=eject"} {
		f.enter(line)
		require.Contains(t, f.m.plain(), "[eject]")
		press(f.m, "u")
		require.Empty(t, f.variant)
	}
	f.enter("variant other")
	require.Contains(t, f.m.plain(), "this lab has eject")
}

func TestTheHeaderFollowsASwitchFromElsewhereExceptInAnIncident(t *testing.T) {
	f := newTryFixture(t)
	f.variant = "eject"
	f.pass(time.Second, func(s *telemetry.Snapshot) { s.Events = []telemetry.Event{{Time: s.Time, Text: "started"}} })
	require.Contains(t, f.m.plain(), "[eject]")

	f.pass(time.Second, func(s *telemetry.Snapshot) { s.Concealed = true })
	for _, key := range []string{"i", "e", "C"} {
		press(f.m, key)
		require.Contains(t, f.m.plain(), "not available during an incident")
		require.NotContains(t, f.m.plain(), "[eject]")
		require.NotContains(t, f.m.plain(), "kill a shard")
	}
}

func TestTheKeysForHelpCodeAndEditor(t *testing.T) {
	f := newTryFixture(t)
	press(f.m, "?")
	require.Regexp(t, `(?s)things to try.*kill the node.*configuration.*undo.*select`, f.m.plain())
	press(f.m, "esc C")
	require.Regexp(t, `\+ (long )+ *│.*\n.*\+ (long )+hash: ketama`, f.m.plain(), "each row has its sign")
	press(f.m, "esc e")
	require.Regexp(t, `(?s)edit compose.yaml.*▸edit proxy.yml`, f.m.plain())
	press(f.m, "down")
	require.Contains(t, f.m.plain(), "▸edit compose.yaml")
	press(f.m, "esc right right e")
	require.Regexp(t, `(?s)✗ edit proxy.yml.*no editor found`, f.m.plain())
}

func TestOnlyAReplicaWithoutRequestsIsExplained(t *testing.T) {
	for _, used := range []bool{true, false} {
		f := newTryFixture(t)
		press(f.m, "right right right a")
		f.pass(8*time.Second, func(s *telemetry.Snapshot) {
			s.Nodes = append(slices.Clone(s.Nodes), telemetry.Node{Name: "redis-4", Service: "redis", Number: 4})
			if used {
				link := telemetry.Link{From: "twemproxy", To: "redis-4", Requests: &telemetry.Requests{Rate: 1}}
				s.Links = append(slices.Clone(s.Links), link)
			}
		})
		require.Equal(t, !used, strings.Contains(f.m.plain(), "twemproxy sends redis-4 nothing"))
	}
}

func TestThePanelIsDrawnAtAnySize(t *testing.T) {
	f := newTryFixture(t)
	press(f.m, "i down enter")
	for _, f.m.screen.Width = range []int{20, 40, 79, 80, 200} {
		for _, f.m.screen.Height = range []int{5, 15, 16, 24, 60} {
			require.Equal(t, f.m.screen.Height >= 16, strings.Contains(f.m.plain(), "kill a shard"))
		}
	}
}
