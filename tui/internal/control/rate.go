package control

import (
	"math"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
)

// StepRate raises (1) or lowers (-1) the rate of a workload by one step.
func (a *Actions) StepRate(t telemetry.Traffic, up int) tea.Cmd {
	from := a.steadyRate(t)
	for _, j := range a.pending() { // if a key is held down, continue from the last requested number
		if set, ok := j.Action.(action.SetRate); ok && set.Workload == t.Workload {
			from = set.Rate
		}
	}
	change := action.NewSetRate(a.Lines(), t.Workload, from, act.Step(from, up))

	if j := a.queue.LastWaiting(); j != nil { // only the last of several waiting numbers matters
		if set, ok := j.Action.(action.SetRate); ok && set.Workload == t.Workload && set.Back != nil {
			change.Back = set.Back
			a.queue.Drop(j)
		}
	}
	return a.Do(change)
}

// rateSamples is the number of Snapshots for determining a rate, which varies randomly from one to the next.
const rateSamples = 20

// steadyRate returns the rate of a workload: the one that it is set to or, if it has no fixed one, the mean of the
// recent target rates, rounded to two digits.
func (a *Actions) steadyRate(t telemetry.Traffic) float64 {
	if t.Setting != nil && t.Setting.Rate != nil {
		return *t.Setting.Rate
	}

	sum, n := 0.0, 0
	if w := a.feed.History.Workloads[t.Workload]; w != nil {
		for _, v := range w.Asked.Last(rateSamples) {
			if !math.IsNaN(v) && math.Abs(v-t.Asked) < t.Asked/2 {
				sum, n = sum+v, n+1
			}
		}
	}
	if n == 0 || sum <= 0 {
		return t.Asked
	}

	mean := sum / float64(n)
	unit := math.Pow(10, math.Floor(math.Log10(mean))-1)
	return math.Round(mean/unit) * unit
}
