package mechanism

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// A row of requests gets the failures that its series leave out, so that it never looks better than what users get.

// failedPart is the name of the part with those failures.
const failedPart = "failed"

// isFailedPart also matches a name such as "failed (hit)".
func isFailedPart(part string) bool {
	return part == failedPart || strings.HasPrefix(part, failedPart+" (")
}

// tally compares the failures that a row draws with those that were measured. All are rates.
type tally struct {
	series    int  // the first one of the row
	declared  bool // one of its series has the failures of workloads
	drawn     float64
	byPart    map[string]float64 // errors among the responses of a part
	onLinks   map[[4]string]float64
	workloads map[string]telemetry.Traffic
}

// tallies has a tally for each row of requests.
type tallies map[string]*tally

func (all tallies) of(index int, p placed, point series.Point) *tally {
	name := cell.Sanitize(p.row.For(point))
	if all[name] == nil {
		all[name] = &tally{series: index, byPart: map[string]float64{}, onLinks: map[[4]string]float64{},
			workloads: map[string]telemetry.Traffic{}}
	}
	return all[name]
}

func (v *View) hasBars() bool {
	return v.Widget == format.WidgetShares || (v.Widget == format.WidgetLevels && v.Draw == "")
}

// addFailures completes the bars of a table.
func (v *View) addFailures(t *table, s telemetry.Snapshot) {
	for name, sum := range v.tallies(s) {
		add := func(part string, rate float64) {
			t.rows.add(name, "", amount{part: part, value: rate, series: len(v.series)})
			t.rows[name].series = min(t.rows[name].series, sum.series)
			sum.drawn += rate
		}

		if !sum.declared {
			missing := -sum.drawn
			for _, rate := range sum.onLinks {
				missing += rate
			}
			if missing > negligible {
				add(failedPart, missing)
			}
			for part, rate := range sum.byPart {
				add(strings.TrimSuffix(failedPart+" ("+part+")", " ()"), rate)
			}
		}

		failed := 0.0
		for _, w := range sum.workloads {
			failed += w.Achieved - w.Succeeded
			if failed > 0 || (w.Achieved == 0 && w.InFlight > 0) { // the row is measured, even without a response
				add(failedPart, 0)
			}
		}
		if r := t.rows[name]; r != nil && len(sum.workloads) > 0 {
			r.undrawn = failed - sum.drawn
		}
	}
}

// negligible is the fraction of a row, or the rate, below which a difference comes from rounding.
const negligible = 0.005

func (v *View) tallies(s telemetry.Snapshot) tallies {
	all := tallies{}
	for i, p := range v.series {
		q := p.query
		ofRequests := q.CountsResponses() || q.CountsFailures() || q.CountsOutcomes()
		if !ofRequests || q.Compares() {
			continue
		}

		for _, point := range q.Read(s) {
			sum := all.of(i, p, point)
			sum.declared = sum.declared || q.CountsFailures()
			if q.IsFailure(point) {
				sum.drawn += point.Value
			} else if rate := q.ErrorsIn(s, point); rate > 0 {
				sum.byPart[cell.Sanitize(p.part.For(point))] += rate
			}
		}

		for _, w := range q.Workloads(s) {
			if point := series.OfWorkload(w); p.row.Fits(point) {
				all.of(i, p, point).workloads[w.Workload] = w
			}
		}
		if q.CountsOutcomes() {
			v.tallyLinks(all, i, s)
		}
	}
	return all
}

// tallyLinks adds the failures on the links of a series. A request for a dead node may never appear on a link. So a row
// with all the calls of a node also gets the failures of its users, unless the view has them elsewhere.
func (v *View) tallyLinks(all tallies, index int, s telemetry.Snapshot) {
	p := v.series[index]
	choosesTarget := func(f series.Filter) bool { return strings.HasPrefix(f.Label, "to") }
	showsUsers := func(p placed) bool { return p.query.CountsFailures() || p.query.CountsResponses() }
	hasAllCalls := p.row.Fits(series.Point{}) && !slices.ContainsFunc(p.query.Filters(), choosesTarget)

	for _, point := range p.query.Unsplit().Read(s) {
		sum, labels := all.of(index, p, point), point.Labels
		if p.query.IsFailure(point) {
			sum.onLinks[[4]string{labels["from"], labels["to"], labels["port"], labels["outcome"]}] = point.Value
		} else if hasAllCalls && !slices.ContainsFunc(v.series, showsUsers) {
			for _, w := range diagram.Reaching(s, labels["from"]) {
				sum.workloads[w.Workload] = w
			}
		}
	}
}

// failingLanes returns the states of the lanes of workloads of which a large part fails. They replace a state that
// looks well.
func (v *View) failingLanes(s telemetry.Snapshot) map[string]state {
	const large, most = 0.2, 0.5
	all := tallies{}
	for i, p := range v.series {
		for _, w := range p.query.Workloads(s) {
			all.of(i, p, series.OfWorkload(w)).workloads[w.Workload] = w
		}
	}

	states := map[string]state{}
	for name, sum := range all {
		var now, steady telemetry.Traffic
		for _, w := range sum.workloads {
			now.Achieved += w.Achieved
			now.Succeeded += w.Succeeded
			steady.Achieved += w.Steadied().Achieved
			steady.Succeeded += w.Steadied().Succeeded
		}

		switch {
		case now.ErrorRate() == 1:
			states[name] = usual("all fail", toneLooks["bad"])
		case now.ErrorRate() >= most, min(now.ErrorRate(), steady.ErrorRate()) >= large:
			states[name] = usual("some fail", toneLooks["warn"])
		}
	}
	return states
}
