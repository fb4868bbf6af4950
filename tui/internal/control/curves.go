package control

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

// TrialLeadIn is how much of the lab before a trial belongs to its curves.
const TrialLeadIn = 3 * time.Second

// keptControl has the curves of a control, which outlast its Snapshots.
type keptControl struct {
	// began identifies the trial. fault is when its first fault began, or zero if it has none.
	began, fault time.Time
	// curves has no name if the dashboard has not seen the trial.
	curves timeline.Control
}

// control returns the trial of an experiment's control, and false unless that has a result.
func (t *Trials) control(e format.Experiment) (experiment.Trial, bool) {
	if r := t.recording; r != nil { // its table only has the trials that were played
		return r.Trials[0].Trial, r.Trials[0].Valid()
	}
	trial := t.log(e).Find(experiment.Designs(e)[0].Label).Trial
	return trial, trial.Valid()
}

// OnDisplay returns the trial that runs or, without one, the latest that has ended. It returns false if there is none,
// or if its steps have not begun.
func (t *Trials) OnDisplay() (format.Experiment, experiment.Trial, bool) {
	e, found := t.Latest()
	if !found {
		return e, experiment.Trial{}, false
	}
	trial := t.Log(e).Find(t.LatestRow(e)).Trial
	return e, trial, !trial.Began.IsZero()
}

// keepControl stores the curves of the latest experiment's control once that has a result.
func (t *Trials) keepControl() {
	e, found := t.Latest()
	if !found {
		return
	}
	trial, valid := t.control(e)
	if !valid || t.controls[e.Name].began.Equal(trial.Began) {
		return
	}

	if all := t.feed.All(); len(all) > 0 && all[len(all)-1].Time.After(curveEnd(trial).Add(-time.Second)) {
		t.controls[e.Name] = t.measureControl(e, trial)
	}
}

// curveEnd returns the end of a trial's curves. A second phase for its price begins at another time in each trial.
func curveEnd(trial experiment.Trial) time.Time {
	if p := trial.Pricing; p != nil && p.Began.After(trial.Began) {
		return cmp.Or(trial.To, trial.Ended)
	}
	return trial.Ended
}

// measureControl returns the curves of a trial, as far as the feed has its Snapshots.
func (t *Trials) measureControl(e format.Experiment, trial experiment.Trial) keptControl {
	seen := period.Until(t.feed.All(), curveEnd(trial))
	seen = screen.KeepLast(seen[len(period.Until(seen, trial.Began.Add(-TrialLeadIn))):], history.Keep)
	if len(seen) == 0 || !seen[len(seen)-1].Time.After(trial.Began) {
		return keptControl{began: trial.Began}
	}

	past, tracker := history.New(), outcome.New(t.feed.Session.Outcome)
	for _, s := range seen {
		past.Add(telemetry.Snapshot{Time: s.Time, Traffic: s.Traffic, Faults: s.Faults})
		tracker.Add(s)
	}

	curves := timeline.ControlOf(trial.Design, past, tracker)
	views := t.design.Variants[experiment.Designs(e)[0].Variant].Views
	if views == nil {
		views = t.feed.Session.Views
	}
	for _, v := range views {
		curves.Views[v.Name] = mechanism.Curves(v, seen)
	}
	return keptControl{trial.Began, faultStart(trial, past), curves}
}

// faultStart returns when the first fault of a trial began, or zero if the history has none of them.
func faultStart(trial experiment.Trial, past *history.History) time.Time {
	for _, f := range past.Faults {
		if slices.Contains(trial.Faults, f.ID) && !f.Start.Before(trial.Began.Add(-time.Second)) {
			return f.Start
		}
	}
	return time.Time{}
}

// ControlCurves returns the curves of the control for the trial on display, aligned at the start of the fault. It
// returns the zero value for the control's own trial, and if the dashboard has not seen that.
func (t *Trials) ControlCurves() timeline.Control {
	t.keepControl()
	e, trial, found := t.OnDisplay()
	if !found || isControl(e, trial) {
		return timeline.Control{}
	}
	control, valid := t.control(e)
	kept := t.controls[e.Name]
	if !valid || !kept.began.Equal(control.Began) {
		return timeline.Control{}
	}

	kept.curves.Shift = trial.Began.Sub(kept.began)
	if start := faultStart(trial, t.feed.History); !start.IsZero() && !kept.fault.IsZero() {
		kept.curves.Shift = start.Sub(kept.fault)
	}
	return kept.curves
}

func isControl(e format.Experiment, trial experiment.Trial) bool {
	return trial.Row() == experiment.Designs(e)[0].Label
}
