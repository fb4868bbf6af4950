package tui

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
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
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func deadShard() *format.Experiment {
	return &format.Experiment{
		Name: "dead", Label: "kill a shard", Figure: "failed requests", Value: "failed",
		Steps: []format.Step{{Inject: []string{"kill", "redis-2"}}},
		Designs: []format.Candidate{
			{Label: "a fixed ring"},
			{Label: "eject dead shards", Variant: "eject", Should: format.EffectHelp},
			{Label: "retry at once", Variant: "retry", Should: format.EffectHarm, Why: "The shard is still dead."},
		},
	}
}

// failedBy has the failed requests of a trial by variant.
var failedBy = map[string]float64{"": 200, "eject": 0, "retry": 600, "split": 90, "copy": 20}

// missedBy has its price.
var missedBy = map[string]float64{"eject": 0.19, "copy": 0.04}

// failedByEdit has the failed requests of the edits that make a difference.
var failedByEdit = map[string]float64{"retries: 1": 50, "retries: 9": 900}

func (f *tryFixture) lineage(variant string) trylist.Lineage {
	lineage := trylist.Lineage{Version: "v1"}
	var lines []trylist.Line
	if variant != "" {
		lines = []trylist.Line{{Where: "proxy.yml", Added: true, Text: "mode: " + variant}}
	}
	if f.edit != "" && f.editedVariant == "" {
		lineage.EditedControls = []string{"dead", "hot"}
	}
	if f.edit != "" && f.editedVariant == variant {
		lineage.Edit = variant + f.edit
		key, _, _ := strings.Cut(f.edit, ":")
		lineage.EditLines = []trylist.Line{
			{Where: "proxy.yml", Text: key + ": 10"}, {Where: "proxy.yml", Added: true, Text: f.edit},
		}
	}
	lines = append(lines, lineage.EditLines...)
	lineage.FromControl = map[string][]trylist.Line{"dead": lines, "hot": lines}
	return lineage
}

func (c fakeControls) Log(e format.Experiment) experiment.Log { return c.fixture.kept[e.Name] }

func (c fakeControls) Keep(e format.Experiment, row experiment.Entry) {
	c.fixture.kept[e.Name] = c.Log(e).With(row)
}

func (c fakeControls) Try(
	_ context.Context, o experiment.Order, report func(experiment.Trial),
) (experiment.Trial, error) {
	f, trial := c.fixture, o.Trial
	if f.trialsEnd != nil {
		<-f.trialsEnd
	}

	f.ran = append(f.ran, "trial of "+trial.Design)
	trial.Ended, trial.Problem = cmp.Or(f.latest.Time, start), f.disturbance
	trial.Began = trial.Ended.Add(time.Second) // later Snapshots show how it has prepared the lab
	if !trial.Spared {
		trial.Value = cmp.Or(failedByEdit[f.edit], failedBy[f.variant])
	}
	if o.Experiment.Price != nil {
		trial.Price = &experiment.Result{Value: missedBy[f.variant]}
	}
	if o.Left != "" && o.Left != o.Experiment.Name {
		trial.Problem = "it has taken over the failure " + o.Left
	}

	trial.Left = o.Experiment.Name
	report(trial)
	return trial, nil
}

func (c fakeControls) Reset(context.Context, format.Experiment) error {
	c.fixture.ran = append(c.fixture.ran, "reset")
	return nil
}

func experimenting(t *testing.T, e *format.Experiment) *tryFixture {
	variants := map[string]format.Variant{"eject": {}, "retry": {}}
	return trying(t, &format.Lab{Experiments: []format.Experiment{*e}, Variants: variants})
}

func trying(t *testing.T, lab *format.Lab) *tryFixture {
	f := newTryFixture(t)
	f.declared = lab
	f.m.lab.Design.Use(fakeControls{fixture: f})
	return f
}

// saveEdit applies an edit after which the design has one more line than the given one.
func (f *tryFixture) saveEdit(line, noEffect string) {
	to := func(line string) trylist.Change {
		apply := func(context.Context, io.Writer) (trylist.Result, error) {
			f.edit, f.editedVariant = line, f.variant
			return trylist.Result{NoEffect: noEffect}, nil
		}
		return trylist.Change{Command: "apply", Variant: f.variant, IsEdit: true, Apply: apply}
	}
	change := to(line)
	change.Undo = new(to(f.edit))
	settle(f.m, f.m.lab.Actions.Submit(&action.Job{Action: &action.Redesign{Change: change, Home: f}}))
}

func TestEachDesignGetsARowThatStays(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	require.Regexp(t, `(?s)kill a shard: failed requests in 10s.*a fixed ring +▇+ 200 +the control`+
		`.*eject dead shards +not tried yet.*now try "eject dead shards"`, f.m.plain())

	press(f.m, "down enter")
	f.pass(20*time.Second, nil)
	require.Regexp(t, `(?s)a fixed ring +▇+ 200.*eject dead shards +0 +better.*\+ mode: eject`, f.m.plain())

	press(f.m, "down enter")
	require.Regexp(t, `(?s)▇ 200.* 0 +better.*retry at once +▇+ 600 +worse.*The shard is still dead\.`, f.m.plain())
	require.Equal(t, []string{"trial of a fixed ring", "trial of eject dead shards", "trial of retry at once"}, f.ran)
}

func TestTheChangedLineStaysBelowTheWorthOfAPrice(t *testing.T) {
	e := deadShard()
	e.Price = &format.Price{Figure: "empty reads", Value: "misses", Worth: "Fine for a cache."}
	e.Designs[1].Costs = format.CostMore
	f := experimenting(t, e)

	press(f.m, "enter enter down enter")
	require.Regexp(t, `(?s)19 % +a trade-off.*Fine for a cache.*\+ mode: eject`, f.m.plain())
}

func TestAnEditWithoutEffectSaysSoAndGetsNoVerdict(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	f.saveEdit("", "compose.fast.yaml overrides it")

	require.Contains(t, f.m.plain(), "Your edit has no effect: compose.fast.yaml overrides it.")
	require.Equal(t, []string{"trial of a fixed ring"}, f.ran)
}

func TestEachEditKeepsItsRowAndIsComparedWithTheDesignThatItChanges(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter down down enter")
	f.saveEdit("retries: 9", "")
	f.saveEdit("retries: 1", "")
	require.Regexp(t, `(?s)retry at once .* 600.*★ retries 10 → 1 .* 50 +better.*beats`+
		`.*  retries 10 → 9 +▇+ 900 +worse.*loses to "retry at once"`, f.m.plain())

	press(f.m, "u")
	require.Equal(t, "trial of retries 10 → 9", f.last())
	require.Len(t, f.kept["dead"], 4)
}

func TestTheLineBelowTheTableIsTheUsersOwn(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter down enter")
	f.saveEdit("limit: 5", "")

	require.Contains(t, f.m.plain(), "+ limit: 5")
	require.NotContains(t, f.m.plain(), "mode: eject")
}

func TestATrialSaysThatItHasResetTheUsersRate(t *testing.T) {
	e := deadShard()
	e.Steps = append(e.Steps, format.Step{Traffic: &format.TrafficStep{Rate: 500}})
	f := experimenting(t, e)
	rate := func(perSecond float64) {
		setting := &telemetry.Setting{Rate: &perSecond}
		f.pass(2*time.Second, func(s *telemetry.Snapshot) { s.Traffic[0].Setting = setting })
	}

	rate(190)
	press(f.m, "enter enter")
	rate(120)
	require.Regexp(t, `reset \w+ from 190/s to 120/s`, f.m.plain())

	for _, before := range []float64{120, 500} { // the lab's own rate, and that of the failure
		rate(before)
		press(f.m, "enter")
		rate(120)
		require.NotContains(t, f.m.plain(), "reset")
	}
}

func TestTheLatestRowFitsIntoASmallTerminalAndOShowsAll(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	for n := range 8 {
		f.pass(time.Second, nil)
		f.saveEdit(fmt.Sprint("limit: ", n), "")
	}
	require.Regexp(t, `(?s)a fixed ring .*limit 10 → 6.*limit 10 → 7.*\+ limit: 7.*o: \d more lines`, f.m.plain())
	require.NotContains(t, f.m.plain(), "limit 10 → 0")

	press(f.m, "o")
	require.Regexp(t, `(?s)limit 10 → 0 .*limit 10 → 7 .*a fixed ring, measured \d+ \w+ \d\d:\d\d`, f.m.plain())
}

func TestTheBestRowStaysInASmallTerminal(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	f.saveEdit("retries: 1", "")
	for n := range 8 {
		f.pass(time.Second, nil)
		f.saveEdit(fmt.Sprint("limit: ", n), "")
	}

	require.Regexp(t, `(?s)★ no row beats it.*★ retries 10 → 1 .*  limit 10 → 7`, f.m.plain())
	require.NotContains(t, f.m.plain(), "limit 10 → 0")
}

func TestRowsOutlastTheDashboardAndSayWhenTheyWereMeasured(t *testing.T) {
	earlier := experimenting(t, deadShard())
	press(earlier.m, "enter enter down enter")
	reopened := func(version string) *tryFixture {
		f := experimenting(t, deadShard())
		for _, row := range earlier.kept["dead"] {
			row.Ended, row.Version = row.Ended.Add(-3*time.Hour), version
			f.kept["dead"] = append(f.kept["dead"], row)
		}
		f.m.lab.Trials.Use(fakeControls{fixture: f})
		press(f.m, "enter")
		return f
	}

	f := reopened("v1")
	require.Regexp(t, `(?s)\(\* measured 3 h ago\).*a fixed ring\* +▇+ 200.*eject dead shards\* +0 +better`,
		f.m.plain())
	press(f.m, "down down enter up up enter")
	require.Equal(t, []string{"trial of retry at once"}, f.ran, "the control need not run again")
	require.Regexp(t, `retry at once +▇+ 600 +worse`, f.m.plain())

	f = reopened("v0")
	require.NotContains(t, f.m.plain(), "the control")
	press(f.m, "enter")
	require.Regexp(t, `eject dead shards +not tried yet`, f.m.plain())
}

func TestTheKeysOfARunningTrialSayWhatTheyDo(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter")
	// The commands that these keys return are not run, so the trial does not end.
	key := func(code rune) { f.m.update(tea.KeyPressMsg{Code: code}) }
	key(tea.KeyEnter)
	key(tea.KeyDown)
	require.Contains(t, f.m.plain(), "enter turn on next")

	key(tea.KeyEnter)
	require.Regexp(t, `─ the last .* · "eject dead shards" is queued: it follows this trial`, f.m.plain())
	require.NotContains(t, f.m.plain(), "enter turn")
	key(tea.KeyEnter)
	require.Contains(t, f.m.plain(), `"eject dead shards" is already being turned on`)
	require.Equal(t, "eject", f.m.lab.Design.Wanted())

	key('>')
	require.Contains(t, f.m.plain(), `this ends the trial of "a fixed ring"`)
}

func TestAnEditWithoutAControlIsNotCompared(t *testing.T) {
	f := experimenting(t, deadShard())
	f.saveEdit("limit: 5", "")
	press(f.m, "enter enter")
	require.Regexp(t, `(?s)a fixed ring +not tried yet.*limit 10 → 5 +▇+ 200 +│`, f.m.plain())
}

func TestTheControlComesFirstIfAnEditOnlyChangesAnotherDesign(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter down enter")
	f.saveEdit("limit: 5", "")
	press(f.m, "up enter")
	require.Equal(t, []string{"trial of a fixed ring", "trial of limit 10 → 5"}, f.ran)
}

func TestASwitchAloneBreaksNothingAndTheControlComesFirst(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter down enter")
	require.Empty(t, f.ran)
	require.Contains(t, f.m.plain(), `"kill a shard" tests this design`)

	press(f.m, "up enter")
	require.Equal(t, []string{"trial of a fixed ring", "trial of eject dead shards"}, f.ran)
	require.Equal(t, "eject", f.variant)
}

func TestALabThatStartsWithItsFixIsFirstTriedWithoutIt(t *testing.T) {
	e := deadShard()
	e.Designs = []format.Candidate{{Label: "retries", Variant: "retry"}, {Label: "do not retry", Should: "help"}}
	f := experimenting(t, e)

	press(f.m, "enter enter")
	require.Regexp(t, `(?s)\[retry\].*○ do not retry.*retries +▇+ 600 +the control`, f.m.plain())
	press(f.m, "down enter")
	require.Regexp(t, `(?s)● do not retry.*do not retry +▇+ 200 +better`, f.m.plain())
}

func TestALabWithoutAFixIsComparedWithItsHealthySelf(t *testing.T) {
	e := deadShard()
	e.Designs = nil
	f := experimenting(t, e)

	press(f.m, "enter enter")
	require.Regexp(t, `(?s)healthy +0 +the control.*kill a shard +▇+ 200 +worse`, f.m.plain())
}

func TestADisturbedTrialShowsNoNumber(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	f.disturbance = "there was another fault: cut a"
	press(f.m, "down enter")

	require.Regexp(t, `eject dead shards +no result: there was another fault: cut a`, f.m.plain())
	require.NotContains(t, f.m.plain(), "better")
}

func TestAnExperimentEndsWithUndoOrAnotherChange(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter down enter u u")
	require.Equal(t, []string{"trial of a fixed ring", "reset"}, f.ran[2:])
	press(f.m, "enter")
	require.Equal(t, "reset", f.last(), "a switch no longer repeats the failure")

	press(f.m, "up enter")
	f.enter("fault inject kill redis-1")
	f.enter("variant retry")
	require.Equal(t, "fault inject kill redis-1", f.last(), "a trial would heal the user's own fault")
}

func TestADesignThatDoesNotStartHasNoTrial(t *testing.T) {
	f := experimenting(t, deadShard())
	press(f.m, "enter enter")
	f.failure = errors.New("proxy exited")
	press(f.m, "down enter")

	require.Equal(t, []string{"trial of a fixed ring"}, f.ran)
	require.Contains(t, f.m.plain(), "proxy exited")
}

func recordedExperiment() Recording {
	const length = 20
	lab, e := synth.New(synth.ShardedRedis(), 1, start), deadShard()
	r := Recording{Tried: &experiment.Recorded{Experiment: *e}}
	for _, d := range e.Designs {
		var clip []telemetry.Snapshot
		for range length {
			clip = append(clip, lab.Next())
		}

		trial := experiment.Trial{Design: d.Label, Began: clip[length/2].Time, Ended: clip[length-1].Time}
		trial.From, trial.To, trial.Value = trial.Began, trial.Ended, failedBy[d.Variant]
		trial.Counts = []experiment.Count{{Time: trial.Began, Value: 77}}
		r.Tried.Trials = append(r.Tried.Trials, experiment.RecordedTrial{Trial: trial})
		r.Recorded = slices.Concat(r.Recorded, clip)
	}
	return r
}

func TestARecordedExperimentPlaysWithTheSameKeys(t *testing.T) {
	replay := recordedExperiment()
	replay.Speed, replay.Wait = 1, func(ctx context.Context, _ time.Duration) error {
		<-ctx.Done() // so each start plays one Snapshot, and the test plays the others
		return ctx.Err()
	}
	m := New(t.Context(), Options{Session: &Session{Project: "shop", Replay: true, Source: replay}, Still: true})
	defer m.Close()
	m.screen.Width, m.screen.Height = 80, 24
	settle(m, m.lab.Feed.Next())
	play := func(most int) {
		for f := m.lab.Feed; most > 0 && !f.Paused(); most-- {
			m.take(replay.Recorded[f.Position()+1])
		}
	}
	untilItWaits := len(replay.Recorded)

	play(untilItWaits)
	require.Regexp(t, `(?s)‖ recording.*▶ kill a shard.*enter try`, m.plain())
	require.NotContains(t, m.plain(), "the control")

	press(m, "enter enter")
	play(3)
	require.Regexp(t, `(?s)▸ recording.*recorded: kill a shard.*a fixed ring +▇+ 77 +\S+ left`, m.plain())
	play(untilItWaits)
	require.Regexp(t, `(?s)‖ recording.*a fixed ring +▇+ 200 +the control.*enter play`, m.plain())

	press(m, "down down enter")
	play(untilItWaits)
	require.Regexp(t, `(?s)\[retry\].*eject dead shards +not tried yet.*retry at once +▇+ 600 +worse`, m.plain())
	require.NotContains(t, m.plain(), "u undo")
}
