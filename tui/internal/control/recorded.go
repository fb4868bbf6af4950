package control

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/tui/internal/port"
)

// recording is an experiment whose trials are played instead of run.
type recording struct {
	*experiment.Recorded

	shown  int  // the index of the trial on display, or -1
	opened bool // the first frame has been shown
}

// leadIn is how much of the lab before a recorded failure is played.
const leadIn = time.Second

// Use takes the recorded experiment of a source or, without one, the rows that were kept for the design.
func (t *Trials) Use(source port.Source) {
	played := source.Recording()
	if played == nil || played.Tried == nil {
		t.load()
		return
	}
	r := &recording{Recorded: played.Tried, shown: -1}
	t.recording = r

	s := trylist.Setup{About: r.About, Variants: r.Variants, Experiments: []format.Experiment{r.Experiment}}
	s.Entries = trylist.Of(&format.Lab{Experiments: s.Experiments, Variants: r.Variants})
	var past []pastDesign
	for i, design := range experiment.Designs(r.Experiment) {
		s.Variant = design.Variant
		past = append(past, pastDesign{s, r.Trials[i].Ended.Add(time.Millisecond)})
	}
	t.design.Replay(past)
}

// Recorded reports whether the trials come from a recording.
func (t *Trials) Recorded() bool { return t.recording != nil }

// play plays the trial of a role. Without a fix, the failure is in the second one.
func (t *Trials) play(role trylist.Role) tea.Cmd {
	r, i := t.recording, role.Design
	if r.Trials[i].Spared {
		i++
	}
	if i > 0 {
		t.show(r.Trials[0])
	}

	t.screen.Note = ""
	return t.feed.PlayFrom(r.Trials[i].Began.Add(-leadIn))
}

// Follow keeps the curves of a control that has ended, and updates the table of a recording for the moment on display.
func (t *Trials) Follow() {
	t.keepControl()
	r, now := t.recording, t.feed.Snapshot.Time
	if r == nil {
		return
	}
	e := r.Experiment
	i := slices.IndexFunc(r.Trials, func(trial experiment.RecordedTrial) bool {
		return !now.Before(trial.Began) && !now.After(trial.Ended)
	})

	if left := r.shown; left >= 0 && left != i { // its result is known, however much of it was watched
		t.show(r.Trials[left])
	}
	began := i >= 0 && i != r.shown
	r.shown = i
	if i < 0 {
		return
	}

	trial := r.Trials[i]
	if t.isLastBefore(trial.Ended) {
		now = trial.Ended
	}
	trial.Trial = trial.At(now)
	t.show(trial)
	t.latest, t.rows[e.Name] = e.Name, trial.Row()
	if began {
		t.onStart(e)
	}
}

// show puts a recorded trial into the table.
func (t *Trials) show(trial experiment.RecordedTrial) {
	name := t.recording.Experiment.Name
	t.logs[name] = t.logs[name].With(experiment.Entry{Trial: trial.Trial, Diff: trial.Diff})
}

// Open pauses a recording that has just begun at its last moment before the first failure. The figures of earlier
// moments cover so few requests that they can contradict each other.
func (t *Trials) Open() {
	if r := t.recording; r != nil && !r.opened && t.feed.Recorded() {
		r.opened = true
		t.feed.PauseBefore(r.Trials[0].Began)
	}
}

// AwaitsKey reports whether a recording has reached the end of a trial.
func (t *Trials) AwaitsKey() bool {
	r := t.recording
	if r == nil {
		return false
	}

	ends := func(trial experiment.RecordedTrial) bool { return t.isLastBefore(trial.Ended) }
	return slices.ContainsFunc(r.Trials, ends)
}

// isLastBefore reports whether the moment on display is the last one of a recording that is not later than a time.
func (t *Trials) isLastBefore(end time.Time) bool {
	f := t.feed
	if !f.Recorded() {
		return f.Snapshot.Time.Equal(end)
	}
	return f.Position() == max(len(period.Until(f.All(), end))-1, 0)
}
