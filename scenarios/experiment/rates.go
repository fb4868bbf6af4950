package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// ResetRates says which of the user's rates a trial has reset, or returns "". before shows the lab before the trial was
// prepared, and began when its steps began. A rate that the experiment's own steps have left is not the user's.
func ResetRates(e format.Experiment, before, began telemetry.Snapshot) string {
	var changes []string
	for _, was := range before.Traffic {
		i := slices.IndexFunc(began.Traffic, func(t telemetry.Traffic) bool { return t.Workload == was.Workload })
		if i < 0 || isLeftBy(e, was) {
			continue
		}
		if from, to := rateOf(was), rateOf(began.Traffic[i]); from != to {
			changes = append(changes, fmt.Sprintf("%s from %s to %s", was.Workload, from, to))
		}
	}

	if changes == nil {
		return ""
	}
	return "All trials get the same load, so this one reset " + strings.Join(changes, ", and ") + "."
}

// isLeftBy reports whether a workload has the rate that a step of an experiment gives it.
func isLeftBy(e format.Experiment, t telemetry.Traffic) bool {
	return slices.ContainsFunc(e.Steps, func(s format.Step) bool {
		if s.Traffic == nil || (s.Traffic.Workload != "" && s.Traffic.Workload != t.Workload) {
			return false
		}
		return rateOf(t) == numfmt.PreciseRate(float64(s.Traffic.Rate))
	})
}

func rateOf(t telemetry.Traffic) string {
	switch {
	case t.Setting != nil && t.Setting.Paused:
		return numfmt.PreciseRate(0)
	case t.Setting != nil && t.Setting.Rate != nil:
		return numfmt.PreciseRate(*t.Setting.Rate)
	}
	return "its usual pace"
}
