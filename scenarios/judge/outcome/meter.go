package outcome

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// meter reads one metric from consecutive Snapshots.
type meter struct {
	format.OutcomeMetric

	highest bool
	// readsRoles is set for the metric role. A node that does not report has its declared role, which proves nothing.
	readsRoles bool
	// known has the last amount that each node or workload has reported, until it leaves the lab.
	known map[string]float64
	// silent means that the metric is missing because a node that has reported it does not respond.
	silent bool
	// family is the metric without its filters on labels, which have no value before they first occur.
	family *series.Query
}

// newMeter returns nil if the text is not a metric.
func newMeter(text string, highest bool) *meter {
	measure, err := format.ParseOutcomeMetric(text)
	if err != nil {
		return nil
	}

	m := &meter{OutcomeMetric: measure, highest: highest, known: map[string]float64{}}
	name, _, _ := strings.Cut(text, "{")
	m.readsRoles = strings.TrimSpace(name) == "role"
	choosesNodes := func(f series.Filter) bool { return f.Label == "node" || f.Label == "service" }
	if strings.HasPrefix(name, "stat:") && !slices.ContainsFunc(measure.Filters(), choosesNodes) {
		if family, err := series.Parse(name); err == nil && !strings.Contains(text, " - ") {
			m.family = &family
		}
	}
	return m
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

	if m.readsRoles && !slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.RoleReported }) {
		m.silent = len(m.known) > 0
		return 0, false
	}

	amounts := map[string]float64{}
	for _, p := range m.Read(s) {
		amounts[cmp.Or(p.Labels["node"], p.Labels["workload"])] += p.Value
	}
	complete, absent := m.fillIn(s, amounts)
	if len(amounts) == 0 {
		_, measured = m.Sum(s)
		measured = measured || (m.family != nil && len(m.family.Read(s)) > 0)
		m.silent = absent && !measured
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
	m.silent = !complete && !m.highest
	return amount, !m.silent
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

// fillIn adds the nodes that have reported before, and do not now. absent reports whether one of them remains unknown.
// complete is false if such a node is running, because the sum then lacks a part.
func (m *meter) fillIn(s telemetry.Snapshot, amounts map[string]float64) (complete, absent bool) {
	complete = true
	for source, before := range m.known {
		if _, reports := amounts[source]; reports {
			continue
		}

		nodes := diagram.WithMissing(s).Nodes
		switch i := slices.IndexFunc(nodes, func(n telemetry.Node) bool { return n.Name == source }); {
		case i < 0:
			delete(m.known, source)
		case len(nodes[i].Stats) > 0: // it reports, and has none of these
			amounts[source] = 0
		case nodes[i].Phase == engine.PhasePaused && m.Compares(): // it cannot have left its state
			amounts[source] = before
		default:
			absent = true
			if nodes[i].Phase == engine.PhaseRunning && nodes[i].Health != telemetry.HealthStarting {
				complete = false
			}
		}
	}
	return complete, absent
}

func steadied(all []telemetry.Traffic) []telemetry.Traffic {
	all = slices.Clone(all)
	for i := range all {
		all[i] = all[i].Steadied()
	}
	return all
}
