package outcome

import (
	"cmp"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/series"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// meter reads one metric from consecutive Snapshots.
type meter struct {
	format.OutcomeMetric

	highest bool
	// known has the last amount that each node or workload has reported, until it leaves the lab.
	known map[string]float64
}

// newMeter returns nil if the text is not a metric.
func newMeter(text string, highest bool) *meter {
	measure, err := format.ParseOutcomeMetric(text)
	if err != nil {
		return nil
	}
	return &meter{OutcomeMetric: measure, highest: highest, known: map[string]float64{}}
}

func (m *meter) forget() {
	if m != nil {
		clear(m.known)
	}
}

// read returns the metric's amount or, for an increase, its rise since the last Snapshot that had it.
func (m *meter) read(s telemetry.Snapshot) (amount float64, measured bool) {
	if m.Kind("") == series.Quantile { // the percentile that the rest of the screen shows
		s.Traffic = steadied(s.Traffic)
	}

	amounts := map[string]float64{}
	for _, p := range m.Read(s) {
		amounts[cmp.Or(p.Labels["node"], p.Labels["workload"])] += p.Value
	}
	complete := m.fillIn(s, amounts)
	if len(amounts) == 0 {
		_, measured = m.Sum(s)
		return 0, measured
	}

	for _, source := range slices.Sorted(maps.Keys(amounts)) {
		one := amounts[source]
		if m.Increase {
			one = m.rise(source, one)
		}
		if m.highest {
			amount = max(amount, one)
		} else {
			amount += one
		}
	}
	maps.Copy(m.known, amounts)
	return amount, complete || m.highest
}

// rise returns by how much a running total has risen. One that has fallen belongs to a restarted node, which may have
// restored a part of it, so nothing is counted.
func (m *meter) rise(source string, total float64) float64 {
	before, known := m.known[source]
	if !known {
		return 0
	}
	return max(total-before, 0)
}

// fillIn adds the nodes that have reported before, and do not now. It reports false if one of them is running, because
// the sum then lacks a part.
func (m *meter) fillIn(s telemetry.Snapshot, amounts map[string]float64) (complete bool) {
	complete = true
	for source, before := range m.known {
		if _, reports := amounts[source]; reports {
			continue
		}

		switch i := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == source }); {
		case i < 0:
			delete(m.known, source)
		case len(s.Nodes[i].Stats) > 0: // it reports, and has none of these
			amounts[source] = 0
		case s.Nodes[i].Phase == engine.PhasePaused && m.Compares(): // it cannot have left its state
			amounts[source] = before
		case s.Nodes[i].Phase == engine.PhaseRunning:
			complete = false
		case s.Nodes[i].Phase != engine.PhasePaused:
			delete(m.known, source)
		}
	}
	return complete
}

func steadied(all []telemetry.Traffic) []telemetry.Traffic {
	all = slices.Clone(all)
	for i := range all {
		all[i] = all[i].Steadied()
	}
	return all
}
