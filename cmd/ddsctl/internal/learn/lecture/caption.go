package lecture

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const settingUp = "Setting up the lab: these figures do not count yet."

// caption says which phase a run has reached with its last Snapshot. A recording has the times of its measurements.
// The live lab only has them at the end, and reports until then whether it isMeasuring.
func (it *item) caption(r recording.Recording, isMeasuring bool) string {
	var evidence exercise.Evidence
	for _, n := range slices.Backward(r.Notes) {
		if n.Step == it.scene.Name && isCommonAttempt(n) {
			evidence = n.Attempt.Evidence
		}
	}
	now, seen := r.Snapshots[len(r.Snapshots)-1].Time, r.Snapshots
	if m := evidence.Measure; m != nil && !m.To.IsZero() { // the healing afterwards is no part of the experiment
		seen = period.Until(seen, m.To)
	}
	state := stateOf(seen, r.Begun(it.scene.Name))

	switch ex := it.demo.Exercise; {
	case ex == nil:
		return sentences("The experiment: "+it.demo.Title+".", state)
	case ex.Predict == nil:
		return taskCaption(ex.Checks(), evidence.Checks, state, now)
	}
	return it.numberCaption(evidence.Measure, isMeasuring, state, now)
}

func (it *item) numberCaption(sample *exercise.Sample, isMeasuring bool, state string, now time.Time) string {
	measure := it.Exercise.Predict.Number.Measure
	isSetUp := isMeasuring || len(measure.Steps) == 0
	if sample != nil {
		isMeasuring = !now.Before(sample.From)
		isSetUp = isSetUp || !now.Before(sample.From.Add(-measure.Settle.Std()))
	}

	cause := cmp.Or(it.declared.Event, state)
	switch {
	case isMeasuring:
		return sentences(cause, "Measuring: "+cmp.Or(it.declared.Quantity, it.Title)+".")
	case isSetUp:
		return cmp.Or(cause, "The lab settles before the measurement begins.")
	}
	return cmp.Or(state, settingUp)
}

// endsWithEvent reports whether the last step of a measurement is the command that its event is about.
func (it *item) endsWithEvent() bool {
	if it.declared.Event == "" {
		return false
	}
	steps := it.Exercise.Predict.Number.Measure.Steps
	return len(steps) > 1 && steps[len(steps)-1].Run != nil
}

func taskCaption(checks []format.Check, samples []exercise.Sample, state string, now time.Time) string {
	for i, s := range samples[:min(len(samples), len(checks))] {
		if s.To.Before(now) {
			continue
		}
		if !now.Before(s.From) {
			return sentences(state, "Checking: "+checks[i].Text+".")
		}
		if len(checks[i].Steps) > 0 {
			return cmp.Or(state, settingUp)
		}
		break
	}
	return cmp.Or(state, "The lab runs with the change.")
}

func sentences(first, second string) string { return strings.TrimSpace(first + " " + second) }
