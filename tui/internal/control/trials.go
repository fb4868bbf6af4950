package control

import (
	"context"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Trials runs the experiments of a lab, and keeps their results.
//
// An experiment is under way from its first trial until the user starts another one, or changes anything but the
// design. In that time, each switch and each edit is followed by a trial.
type Trials struct {
	ctx     context.Context
	actions *Actions
	design  *Design
	feed    *feed.Feed
	screen  *screen.Screen

	logs     map[string]experiment.Log // by the name of the experiment
	rows     map[string]string         // the row of each experiment's latest trial
	opened   time.Time
	latest   string // the name of the experiment that has last had a trial
	underWay *format.Experiment
	left     string // by the last trial
	stopper  string // the command that has stopped the running trial

	before telemetry.Snapshot // the lab before the latest trial was prepared

	controls map[string]keptControl // by the name of the experiment

	recording *recording
	onStart   func(format.Experiment)
}

// NewTrials returns the trials of a lab. It calls started whenever one begins.
func NewTrials(
	ctx context.Context, a *Actions, d *Design, f *feed.Feed, s *screen.Screen, started func(format.Experiment),
) *Trials {
	t := &Trials{ctx: ctx, actions: a, design: d, feed: f, screen: s, onStart: started}
	t.logs, t.rows, t.opened = map[string]experiment.Log{}, map[string]string{}, s.Now()
	t.controls = map[string]keptControl{}
	a.OnSubmit(t.submitted)
	a.OnStart(t.started)
	a.OnEnd(t.ended)
	return t
}

// load takes the rows that earlier dashboards have kept. The newest one counts as the latest.
func (t *Trials) load() {
	bench, ok := t.design.Bench()
	if !ok {
		return
	}

	var newest time.Time
	for _, e := range t.design.Experiments {
		t.logs[e.Name] = bench.Log(e)
		log := t.log(e)
		if len(log) == 0 {
			continue
		}

		last := slices.MaxFunc(log, func(a, b experiment.Entry) int { return a.Ended.Compare(b.Ended) })
		t.rows[e.Name] = last.Row()
		if last.Ended.After(newest) {
			t.latest, newest = e.Name, last.Ended
		}
	}
}

// Run runs the failure of an experiment, or switches to one of its designs. A design that is on is turned off.
func (t *Trials) Run(role trylist.Role) tea.Cmd {
	if t.recording != nil {
		return t.play(role)
	}

	label, waits := strconv.Quote(trylist.OfExperiment(role.Experiment)[role.Design].Label), t.IsRunning()
	var cmd tea.Cmd
	switch {
	case t.IsTurningOn(role):
		t.screen.Note = label + " is already being turned on"
		return nil
	case role.Design == 0:
		cmd = t.start(role.Experiment, t.subjectOf(role.Experiment))
	case role.Variant() == t.design.Wanted():
		cmd, label = t.switchTo(role.Experiment, role.Experiment.Designs[0].Variant), "turning off "+label
	default:
		cmd = t.switchTo(role.Experiment, role.Variant())
	}

	if waits {
		t.screen.Note = label + " is queued: it follows this trial"
	}
	return cmd
}

// IsTurningOn reports whether the lab is yet to run the design of a role. Another key would turn it off unseen.
func (t *Trials) IsTurningOn(role trylist.Role) bool {
	return role.Design > 0 && role.Variant() == t.design.Wanted() && role.Variant() != t.design.Variant
}

// IsRunning reports whether a trial is running, so that another design or trial has to wait for it.
func (t *Trials) IsRunning() bool { return t.running() != nil }

// switchTo switches to a design of an experiment. While any experiment is under way, it reserves the design's trial at
// once, so that the user can choose the next design without losing it.
func (t *Trials) switchTo(e format.Experiment, variant string) tea.Cmd {
	switch {
	case t.underWay == nil:
		return t.design.Switch(variant)
	case t.UnderWay(e):
		return t.try(e, variant, false)
	}
	return t.start(e, variant)
}

// subjectOf returns the variant that the entry of a failure tests. That is the one that runs, unless it only belongs to
// another experiment, or is the fix that a lab starts with, which the user is to find.
func (t *Trials) subjectOf(e format.Experiment) string {
	chosen := t.design.Wanted()
	has := func(e format.Experiment) bool {
		return slices.ContainsFunc(experiment.Designs(e), func(d experiment.Design) bool { return d.Variant == chosen })
	}

	isGivenFix := chosen == "" && t.design.Lineage.Edit == "" && t.needsControl(e)
	if isGivenFix || (!has(e) && slices.ContainsFunc(t.design.Experiments, has)) {
		return experiment.Designs(e)[0].Variant
	}
	return chosen
}

// needsControl reports whether the control has no result, and can get one that is not yet due.
func (t *Trials) needsControl(e format.Experiment) bool {
	isDue := func(j *action.Job) bool { return j.IsTrial() && j.Entry.Label == e.Label }
	return !slices.Contains(t.design.EditedControls, e.Name) && !t.Log(e).Table(e).Control().Valid() &&
		!slices.ContainsFunc(t.actions.Unfinished(), isDue)
}

// start ends any other experiment, and runs a trial on a variant. The control comes first, if it needs a result.
func (t *Trials) start(e format.Experiment, variant string) tea.Cmd {
	var cmds []tea.Cmd
	if bench, ok := t.design.Bench(); ok && t.underWay != nil && !t.UnderWay(e) {
		cmds = append(cmds, t.actions.Do(action.EndExperiment{Bench: bench, Experiment: *t.underWay, InTurn: true}))
	}
	if control := experiment.Designs(e)[0]; t.needsControl(e) && (control.Spared || control.Variant != variant) {
		cmds = append(cmds, t.try(e, control.Variant, control.Spared))
	}
	return tea.Batch(append(cmds, t.try(e, variant, false))...)
}

// try switches to a variant if another one runs, and then runs a trial.
func (t *Trials) try(e format.Experiment, variant string, spared bool) tea.Cmd {
	if variant == t.design.Wanted() {
		return t.submit(e, spared)
	}
	return tea.Batch(t.design.Switch(variant), t.submit(e, spared))
}

func (t *Trials) submit(e format.Experiment, spared bool) tea.Cmd {
	bench, ok := t.design.Bench()
	if !ok {
		return nil
	}

	trial := &action.Trial{Bench: bench, First: !t.UnderWay(e)}
	trial.Order.Experiment, trial.Order.Trial.Spared, trial.Order.Commands = e, spared, t.ctx
	t.underWay = &e
	return t.actions.Submit(&action.Job{Action: trial, Entry: trylist.OfExperiment(e)[0], Output: action.Beside})
}

// submitted lets a switch or an edit wait for the trials before it. Any other change stops them.
func (t *Trials) submitted(j *action.Job) {
	r, redesigns := j.Action.(*action.Redesign)
	end, _ := j.Action.(action.EndExperiment)
	if !j.Changes() || j.IsTrial() || end.InTurn || (redesigns && r.Reversible()) {
		return
	}

	if !redesigns {
		t.underWay, t.left = nil, ""
	}
	if trial := t.running(); trial != nil {
		t.screen.Note = "this ends the trial of " + strconv.Quote(trial.Progress().Row())
	}
	t.stopper = j.Command()
	t.stop()
}

func (t *Trials) stop() {
	for _, j := range t.actions.Unfinished() {
		if j.IsTrial() {
			t.actions.Stop(j)
		}
	}
}

func (t *Trials) started(j *action.Job) {
	trial, ok := j.Action.(*action.Trial)
	if !ok {
		return
	}

	o := &trial.Order
	trial.Bench, _ = t.design.Bench() // the design may have changed since the trial was submitted
	trial.Entry = t.logs[o.Experiment.Name].Next(o.Experiment, t.design.Setup, o.Trial.Spared)
	o.Trial = trial.Entry.Trial
	if t.latest == o.Experiment.Name { // another one has left another failure
		o.Left = t.left
	}
	t.latest, t.rows[o.Experiment.Name], t.stopper = o.Experiment.Name, o.Trial.Design, ""
	if all := t.feed.All(); len(all) > 0 {
		t.before = all[len(all)-1]
	}
	t.onStart(o.Experiment)
}

func (t *Trials) ended(j *action.Job) tea.Cmd {
	switch done := j.Action.(type) {
	case *action.Trial:
		t.keep(j, done)
	case *action.Redesign:
		return t.redesigned(j, done)
	}
	return nil
}

// keep puts a trial into its table. One that was stopped does not replace a result.
func (t *Trials) keep(j *action.Job, done *action.Trial) {
	e, trial := done.Order.Experiment, done.Progress()
	t.rows[e.Name], t.left = trial.Row(), trial.Left
	if j.Err != nil {
		trial.Ended, trial.Problem = j.Ended, j.Err.Error()
	}
	if j.Err != nil && t.stopper != "" {
		trial.Problem = "stopped by " + t.stopper
	}

	if j.Err == nil {
		done.Bench.Keep(e, trial)
	}
	if j.Err == nil || !t.log(e).Find(trial.Row()).Valid() {
		t.logs[e.Name] = t.logs[e.Name].With(trial)
	}
}

// redesigned repeats the failure of the experiment that is under way, unless the design is the same.
func (t *Trials) redesigned(j *action.Job, r *action.Redesign) tea.Cmd {
	if j.Err != nil {
		t.stop()
		return nil
	}
	follows := func(j *action.Job) bool { return j.IsTrial() || j.Redesigns() }
	if t.underWay == nil || r.Result.NoEffect != "" || slices.ContainsFunc(t.actions.Unfinished(), follows) {
		return nil
	}
	return t.submit(*t.underWay, false)
}

// running returns the trial that runs, or nil.
func (t *Trials) running() *action.Trial {
	for _, j := range t.actions.Unfinished() {
		if trial, ok := j.Action.(*action.Trial); ok && j.Running() {
			return trial
		}
	}
	return nil
}

// log returns the rows of an experiment for the version of the lab that runs.
func (t *Trials) log(e format.Experiment) experiment.Log { return t.logs[e.Name].Of(t.design.Version) }

// Log returns the rows of an experiment, with the trial that runs.
func (t *Trials) Log(e format.Experiment) experiment.Log {
	if trial := t.running(); trial != nil && trial.Order.Experiment.Name == e.Name {
		return t.log(e).With(trial.Progress()).Of(t.design.Version)
	}
	return t.log(e)
}

// freshTime is how long a row of this dashboard counts as just measured.
const freshTime = 10 * time.Minute

// Age returns the time since a trial has ended, and false if it is recorded, or this dashboard has just measured it.
func (t *Trials) Age(trial experiment.Trial) (age time.Duration, isOld bool) {
	age = t.screen.Now().Sub(trial.Ended)
	return age, trial.Done() && !t.Recorded() && (trial.Ended.Before(t.opened) || age >= freshTime)
}

// Latest returns the experiment that has last had a trial, and false if there is none.
func (t *Trials) Latest() (format.Experiment, bool) {
	i := slices.IndexFunc(t.design.Experiments, func(e format.Experiment) bool { return e.Name == t.latest })
	if i < 0 {
		return format.Experiment{}, false
	}
	return t.design.Experiments[i], true
}

// LatestRow returns the name of the row of an experiment's latest trial, or "".
func (t *Trials) LatestRow(e format.Experiment) string {
	if trial := t.running(); trial != nil && trial.Order.Experiment.Name == e.Name {
		return trial.Progress().Row()
	}
	return t.rows[e.Name]
}

// ResetRates says which of the user's rates the latest trial has reset. It returns "" for any other trial.
func (t *Trials) ResetRates(e format.Experiment, trial experiment.Trial) string {
	seen := period.Until(t.feed.All(), trial.Began)
	if len(seen) == 0 || e.Name != t.latest || trial.Began.Before(t.before.Time) {
		return ""
	}
	return experiment.ResetRates(e, t.before, seen[len(seen)-1])
}

// UnderWay reports whether a switch or an edit is followed by a trial of an experiment.
func (t *Trials) UnderWay(e format.Experiment) bool {
	return t.underWay != nil && t.underWay.Name == e.Name
}
