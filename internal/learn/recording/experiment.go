package recording

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Trial is a trial of an experiment, with the Snapshots that it was judged by.
type Trial struct {
	experiment.RecordedTrial

	Basis []telemetry.Snapshot `json:"basis"`
}

// judged returns the result that the trial's Snapshots give for an experiment.
func (t Trial) judged(e format.Experiment) experiment.Result {
	if !t.Valid() || len(t.Basis) == 0 {
		return t.Result
	}

	t.Seen = t.Basis
	return experiment.Judge(e, t.Trial)
}

// streamStart is how long a new stream of Snapshots lacks rates.
const streamStart = 700 * time.Millisecond

// DescribeExperiment sets the lab's views and outcome, and the experiment that the following trials belong to.
func (r *Recorder) DescribeExperiment(lab *format.Lab, declared *experiment.Declared) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.recorded.Views, r.recorded.Outcome = lab.Views, lab.Outcome
	r.recorded.Experiment, r.step = declared, declared.Experiment.Name
}

// AddTrial appends a trial that has ended. The Snapshots of a placebo are only judged, and never drawn.
func (r *Recorder) AddTrial(e format.Experiment, t experiment.Trial, diff []trylist.Line) {
	if r == nil || len(t.Seen) == 0 {
		return
	}

	if t.Design != experiment.Placebo {
		r.Add(t.Seen[len(period.Until(t.Seen, t.Seen[0].Time.Add(streamStart))):]...)
	}
	r.Note(Note{Trial: &Trial{experiment.RecordedTrial{Trial: t, Diff: diff}, experiment.Basis(e, t)}})
}

// Trials returns the trials of the recording, and the name of their experiment.
func (r Recording) Trials() (trials []Trial, name string) {
	for _, n := range r.Notes {
		if n.Trial != nil {
			trials, name = append(trials, *n.Trial), n.Step
		}
	}
	return trials, name
}

// Tried returns the recorded experiment, labelled and judged as it is declared now. It returns nil unless each design
// has a trial. declared can be nil.
func (r Recording) Tried(declared *experiment.Declared) *experiment.Recorded {
	trials, _ := r.Trials()
	trials = slices.DeleteFunc(trials, func(t Trial) bool { return t.Design == experiment.Placebo })
	if declared == nil || len(trials) != len(experiment.Designs(declared.Experiment)) {
		return nil
	}

	recorded := &experiment.Recorded{Declared: *declared}
	for i, d := range experiment.Designs(declared.Experiment) {
		trials[i].Design, trials[i].Result = d.Label, trials[i].judged(recorded.Experiment)
		if recorded.Experiment.Price == nil { // it may have been dropped since
			trials[i].Pricing = nil
		}
		recorded.Trials = append(recorded.Trials, trials[i].RecordedTrial)
	}
	return recorded
}
