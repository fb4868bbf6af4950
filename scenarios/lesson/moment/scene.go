package moment

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Scene is a moment with the Snapshots of its picture, so that it can be drawn after the lab has changed.
type Scene struct {
	Found Found
	Seen  []telemetry.Snapshot
}

// In returns the scene of a moment that was found in some Snapshots.
func (f Found) In(seen []telemetry.Snapshot) *Scene {
	seen = period.Until(seen, f.At)
	return &Scene{f, seen[len(period.Until(seen, f.From.Add(-time.Nanosecond))):]}
}

// Measure returns the sum of a series in a unit, over the moment's window. It returns false if that was not measured.
func (s Scene) Measure(value, unit string) (float64, bool) {
	query, err := series.Parse(value)
	if err != nil || len(s.Seen) == 0 {
		return 0, false
	}

	window, _ := s.Found.windowOf(s.Seen)
	kind := query.Kind(unit)
	if kind == series.Gauge {
		window = s.Found.untilLastMet(value, window)
	}
	return period.SummaryValue(query.Sum, kind, window)
}

// untilLastMet ends a window at the last Snapshot in which a gauge meets the moment's conditions about it. Those judge
// the mean, so a gauge that comes in bursts can be back at zero when the window ends.
func (f Found) untilLastMet(gauge string, window []telemetry.Snapshot) []telemetry.Snapshot {
	isAboutOther := func(text string) bool { return !strings.HasPrefix(text, gauge+" ") }
	conditions, err := parse(slices.DeleteFunc(slices.Clone(f.When), isAboutOther))
	if err != nil {
		return window
	}

	for end := len(window); end > 0; end-- {
		if allMet(conditions, window[end-1:end]) {
			return window[:end]
		}
	}
	return window
}

// Faults returns the faults that have begun since the scene's lab was healthy.
func (s Scene) Faults() (begun []telemetry.Fault) {
	for i := max(len(period.Until(s.Seen, s.Found.Before)), 1); i < len(s.Seen); i++ {
		begun = append(begun, NewFaults(s.Seen[i-1], s.Seen[i])...)
	}
	return begun
}

// Uneventful reports whether the scene has no fault, and meets its conditions before its step has done anything.
func (s Scene) Uneventful() bool {
	when, err := parse(s.Found.When)
	hasEvent := len(s.Faults()) > 0 || len(s.Found.After) > 0 || len(s.Found.Moment.Before) > 0
	return err == nil && len(when) > 0 && !hasEvent && allMet(when, period.Until(s.Seen, s.Found.Before))
}
