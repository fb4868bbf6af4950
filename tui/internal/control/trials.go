package control

import (
	"context"
	"slices"
	"strconv"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/trylist"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Trials runs the experiments of a lab, and keeps their results.
//
// An experiment is under way from its first trial until the user changes anything but the design. In that time, each
// switch and each edit is followed by a trial.
type Trials struct {
	ctx     context.Context
	actions *Actions
	design  *Design
	feed    *feed.Feed
	screen  *screen.Screen

	logs     map[string]experiment.Log // by the name of the experiment
	opened   time.Time
	latest   string // the name of the experiment that has last had a trial
	row      string // of that trial
	underWay *format.Experiment
	left     string // by the last trial
	stopper  string // the command that has stopped the running trial

	recording *recording
	onStart   func(format.Experiment)
}

// NewTrials returns the trials of a lab. It calls started whenever one begins.
func NewTrials(
	ctx context.Context, a *Actions, d *Design, f *feed.Feed, s *screen.Screen, started func(format.Experiment),
) *Trials {
	t := &Trials{ctx: ctx, actions: a, design: d, feed: f, screen: s, onStart: started}
	t.logs, t.opened = map[string]experiment.Log{}, s.Now()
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
		for _, entry := range t.log(e) {
			if entry.Ended.After(newest) {
				t.latest, t.row, newest = e.Name, entry.Row(), entry.Ended
			}
		}
	}
}

// Role is the part that an entry of the try list has in an experiment.
type Role struct {
	Experiment format.Experiment
	// Design is the index of the entry's design, or 0 for the entry of the failure.
	Design int
}

// Variant returns the variant of the role's design.
func (r Role) Variant() string { return experiment.Designs(r.Experiment)[r.Design].Variant }

// RoleOf returns the role of an entry, and false if it has none. A design that belongs to several experiments has its
// role in the latest one.
func (t *Trials) RoleOf(entry format.Try) (role Role, found bool) {
	for _, e := range t.design.Experiments {
		isEntry := func(own format.Try) bool {
			return own.Label == entry.Label || (own.Variant != "" && own.Variant == entry.Variant)
		}
		if i := slices.IndexFunc(trylist.OfExperiment(e), isEntry); i >= 0 && (!found || e.Name == t.latest) {
			role, found = Role{e, i}, true
		}
	}
	return role, found
}

// Run runs the failure of an experiment, or switches to one of its designs. A design that is on is turned off.
func (t *Trials) Run(role Role) tea.Cmd {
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
		cmd = t.start(role.Experiment)
	case role.Variant() == t.design.Wanted():
		cmd, label = t.switchTo(Role{Experiment: role.Experiment}.Variant()), "turning off "+label
	default:
		cmd = t.switchTo(role.Variant())
	}

	if waits {
		t.screen.Note = label + " is queued: it follows this trial"
	}
	return cmd
}

// IsTurningOn reports whether the lab is yet to run the design of a role. Another key would turn it off unseen.
func (t *Trials) IsTurningOn(role Role) bool {
	return role.Design > 0 && role.Variant() == t.design.Wanted() && role.Variant() != t.design.Variant
}

// IsRunning reports whether a trial is running, so that another design or trial has to wait for it.
func (t *Trials) IsRunning() bool { return t.running() != nil }

// switchTo reserves the trial of a design at once, so that the user can choose the next design without losing it.
func (t *Trials) switchTo(variant string) tea.Cmd {
	cmd := t.design.Switch(variant)
	if t.underWay == nil {
		return cmd
	}
	return tea.Batch(cmd, t.submit(*t.underWay, false))
}

// start runs a trial on the design that runs. The control comes first, if it has no result yet.
func (t *Trials) start(e format.Experiment) tea.Cmd {
	designs, chosen := experiment.Designs(e), t.design.Wanted()
	isControlDue := func(j *action.Job) bool { return j.IsTrial() && j.Entry.Label == e.Label }
	needsControl := !t.Log(e).Table(e).Control().Valid() && !slices.ContainsFunc(t.actions.Unfinished(), isControlDue)

	switch control := designs[0]; {
	case !needsControl || t.design.Lineage.Edit != "":
		return t.submit(e, false)
	case chosen == control.Variant && control.Spared:
		return tea.Batch(t.submit(e, true), t.submit(e, false))
	case chosen == control.Variant:
		return t.submit(e, false)
	case chosen == "": // the lab starts with its fix, which the user is to find
		return tea.Batch(t.design.Switch(control.Variant), t.submit(e, false))
	default:
		return tea.Batch(t.design.Switch(control.Variant), t.submit(e, control.Spared), t.switchTo(chosen))
	}
}

func (t *Trials) submit(e format.Experiment, spared bool) tea.Cmd {
	bench, ok := t.design.Bench()
	if !ok {
		return nil
	}

	trial := &action.Trial{Bench: bench, First: t.underWay == nil || t.underWay.Name != e.Name}
	trial.Order.Experiment, trial.Order.Trial.Spared, trial.Order.Commands = e, spared, t.ctx
	t.underWay = &e
	return t.actions.Submit(&action.Job{Action: trial, Entry: trylist.OfExperiment(e)[0], Output: action.Beside})
}

// submitted lets a switch or an edit wait for the trials before it. Any other change stops them.
func (t *Trials) submitted(j *action.Job) {
	r, redesigns := j.Action.(*action.Redesign)
	if !j.Changes() || j.IsTrial() || (redesigns && r.Reversible()) {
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
	o.Trial, o.Left = trial.Entry.Trial, t.left
	t.latest, t.row, t.stopper = o.Experiment.Name, o.Trial.Design, ""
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
	t.row, t.left = trial.Row(), trial.Left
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

// Latest returns the experiment that has last had a trial, and the name of that trial's row. There may be none.
func (t *Trials) Latest() (e format.Experiment, row string, found bool) {
	i := slices.IndexFunc(t.design.Experiments, func(e format.Experiment) bool { return e.Name == t.latest })
	if i < 0 {
		return e, "", false
	}

	if trial := t.running(); trial != nil {
		return t.design.Experiments[i], trial.Progress().Row(), true
	}
	return t.design.Experiments[i], t.row, true
}

// UnderWay reports whether a switch or an edit is followed by a trial.
func (t *Trials) UnderWay() bool { return t.underWay != nil }
