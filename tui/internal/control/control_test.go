package control

import (
	"context"
	"io"
	"iter"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// fakeLab is a running lab that outlasts its dashboards.
type fakeLab struct {
	port.Commander
	port.Home
	trylist.Controls

	variant string
	edited  bool
	ran     []string
}

func deadShard() format.Experiment {
	return format.Experiment{Name: "dead", Label: "kill a shard", Value: "failed", Designs: []format.Candidate{
		{Label: "a fixed ring"}, {Label: "eject", Variant: "eject", Should: format.EffectHelp},
	}}
}

func (l *fakeLab) Run(_ context.Context, _ string, args []string, _ io.Writer) error {
	l.ran = append(l.ran, strings.Join(args, " "))
	return nil
}

func (l *fakeLab) Open(_ context.Context, project string) (*port.Session, error) {
	return &port.Session{Project: project, Source: fakeSource{l}}, nil
}

func (l *fakeLab) Setup() trylist.Setup {
	var lineage trylist.Lineage
	if l.edited {
		lineage.Edit, lineage.EditedControls = "1", []string{deadShard().Name}
	}
	return trylist.Setup{
		Variant: l.variant, Lineage: lineage,
		Variants: map[string]format.Variant{"eject": {}}, Experiments: []format.Experiment{deadShard()},
	}
}

func (l *fakeLab) change(command, variant string, edited bool) trylist.Change {
	apply := func(context.Context, io.Writer) (trylist.Result, error) {
		l.variant, l.edited, l.ran = variant, edited, append(l.ran, command)
		return trylist.Result{}, nil
	}
	return trylist.Change{Command: command, Variant: variant, Apply: apply}
}

func (l *fakeLab) Switch(from, to string) trylist.Change {
	forth := l.change("switch to "+to, to, l.edited)
	forth.Undo = new(l.change("switch to "+from, from, l.edited))
	return forth
}

func (l *fakeLab) Try(_ context.Context, o experiment.Order, report func(experiment.Trial)) (experiment.Trial, error) {
	l.ran, o.Trial.Ended = append(l.ran, "trial of "+o.Trial.Design), time.Unix(1, 0)
	report(o.Trial)
	return o.Trial, nil
}

func (*fakeLab) Reset(context.Context, format.Experiment) error { return nil }

func (*fakeLab) Log(format.Experiment) experiment.Log     { return nil }
func (*fakeLab) Keep(format.Experiment, experiment.Entry) {}

type fakeSource struct{ lab *fakeLab }

func (s fakeSource) Controls() port.Controls  { return s.lab }
func (fakeSource) Recording() *port.Recording { return nil }

func (s fakeSource) LastEdit() (undo *trylist.Change, failed bool) {
	if s.lab.edited {
		undo = new(s.lab.change("undo the edit", s.lab.variant, false))
	}
	return undo, false
}

func (fakeSource) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		yield(telemetry.Snapshot{}, nil)
		<-ctx.Done()
	}
}

// dashboard has the three types, wired as for a lab on display.
type dashboard struct {
	actions *Actions
	design  *Design
	trials  *Trials
	screen  *screen.Screen
}

func (l *fakeLab) dashboard(t *testing.T) dashboard {
	session, _ := l.Open(t.Context(), "shop")
	f, queue := feed.New(t.Context(), session, time.Now, nil), action.NewQueue(t.Context(), l, time.Now)
	f.Start()
	t.Cleanup(f.Close)
	t.Cleanup(queue.Close)

	d := dashboard{screen: screen.New(screen.Look{}, time.Now)}
	d.actions = NewActions(queue, f, d.screen)
	d.design = NewDesign(t.Context(), d.actions, f, d.screen, l)
	d.trials = NewTrials(t.Context(), d.actions, d.design, f, d.screen, func(format.Experiment) {})
	d.design.Use(session.Source)
	d.trials.Use(session.Source)
	return d
}

// settle runs commands, and all that follow from them.
func settle(cmds ...tea.Cmd) {
	for _, cmd := range cmds {
		if cmd == nil {
			continue
		}
		switch msg := cmd().(type) {
		case tea.BatchMsg:
			settle(msg...)
		case screen.Result:
			settle(msg())
		}
	}
}

func (d dashboard) undo() tea.Cmd { return d.actions.UndoLast(nil, d.design.UndoEdit) }

func TestUndoDropsAChangeThatHasNotStarted(t *testing.T) {
	lab := &fakeLab{}
	d := lab.dashboard(t)

	first := d.actions.Scale("web", 1)
	require.Nil(t, d.actions.Scale("web", 1), "it waits")
	require.Equal(t, 2, d.actions.Replicas("web"))
	settle(d.undo(), first)

	require.Len(t, lab.ran, 1)
	require.Contains(t, d.screen.Note, "did not run")
}

func TestTheDesignIsWhatTheLabRuns(t *testing.T) {
	lab := &fakeLab{}
	d := lab.dashboard(t)

	switching := d.design.Switch("eject")
	require.Equal(t, "eject", d.design.Wanted())
	require.Empty(t, d.design.Variant)
	settle(switching)
	require.Equal(t, "eject", d.design.Variant)

	settle(d.design.Switch("other"))
	require.Equal(t, "unknown variant other; this lab has eject", d.screen.Note)
	settle(d.undo())
	require.Empty(t, lab.variant)
}

func TestARowIsNamedAfterAnEditOfAnEarlierDashboard(t *testing.T) {
	lab := &fakeLab{edited: true}
	d := lab.dashboard(t)

	settle(d.trials.Run(trylist.Role{Experiment: deadShard()}))
	undo, _ := d.design.UndoEdit()
	settle(d.actions.Submit(undo))

	require.Equal(t, []string{"trial of your edit", "undo the edit", "trial of a fixed ring"}, lab.ran)
}

func TestTheControlComesBeforeTheDesignThatRuns(t *testing.T) {
	lab := &fakeLab{variant: "eject"}
	settle(lab.dashboard(t).trials.Run(trylist.Role{Experiment: deadShard()}))

	require.Equal(t, []string{"switch to ", "trial of a fixed ring", "switch to eject", "trial of eject"}, lab.ran)
}
