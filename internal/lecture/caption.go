package lecture

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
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
	begun := r.Begun(it.scene.Name)

	switch ex := it.demo.Exercise; {
	case ex == nil:
		return sentences(it.demoWords(), stateOf(seen, begun))
	case ex.Predict == nil:
		return it.taskCaption(evidence.Checks, seen, begun)
	default:
		state := stateOf(seen, afterResets(ex.Predict.Number.Measure.Steps, seen, begun))
		return it.numberCaption(evidence.Measure, isMeasuring, state, now)
	}
}

func (it *item) demoWords() string { return "The demonstration: " + it.demo.Title + "." }

// afterResets returns when the last restart of a set-up began, or else begun. A restart belongs to the set-up if the
// steps go on to another kind of fault: it only makes a node forget an earlier run.
func afterResets(steps []format.Step, seen []telemetry.Snapshot, begun time.Time) time.Time {
	var restarted, reset []string
	for _, step := range steps {
		switch {
		case len(step.Inject) > 1 && fault.TraitsOfWords(step.Inject).Instant:
			restarted = append(restarted, step.Inject[1])
		case len(step.Inject) > 0:
			reset = restarted
		}
	}

	for _, s := range seen {
		for _, f := range s.Faults {
			if fault.TraitsOf(f.Kind).Instant && slices.Contains(reset, f.Target) && f.Start.After(begun) {
				begun = f.Start
			}
		}
	}
	return begun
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

func (it *item) taskCaption(samples []exercise.Sample, seen []telemetry.Snapshot, begun time.Time) string {
	checks, last := it.demo.Exercise.Checks(), seen[len(seen)-1]
	state, now := stateOf(seen, begun), last.Time
	for i, s := range samples[:min(len(samples), len(checks))] {
		if s.To.Before(now) {
			continue
		}
		if i > 0 && len(checks[i].Steps) > 0 && len(last.Faults) == 0 { // an earlier check's fault is not its subject
			state = stateOf(seen, samples[i-1].To)
		}
		if !now.Before(s.From) {
			return sentences(state, "Checking: "+checks[i].Text+".")
		}
		if len(checks[i].Steps) > 0 {
			return cmp.Or(state, settingUp)
		}
		break
	}

	if it.fixes == nil {
		return cmp.Or(state, it.demoWords())
	}
	return cmp.Or(state, "The lab runs with the change.")
}

func sentences(first, second string) string { return strings.TrimSpace(first + " " + second) }
