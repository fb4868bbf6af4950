package mechanism

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// placed is a query with the names of the places of its numbers.
type placed struct {
	query               series.Query
	row, part, key, run series.Template
}

func place(declared []format.Series) (all []placed, err error) {
	for _, s := range declared {
		p := placed{row: series.Template(s.Row), part: series.Template(s.Part), key: series.Template(s.Key),
			run: series.Template(s.Run)}
		if p.query, err = series.Parse(s.Value); err != nil {
			return nil, fmt.Errorf("%s: %w", s.Value, err)
		}
		all = append(all, p)
	}
	return all, nil
}

// amount is the sum of the numbers of one part of a row.
type amount struct {
	part   string
	value  float64
	series int    // the first one that has it; added failures come after the last one
	source string // the node whose own number it is, or ""
}

// row holds the values of a bar or a lane in one Snapshot.
type row struct {
	series  int
	amounts []amount          // in the order of the series, then of the names
	owners  map[string]string // the part that has each key
	// undrawn is the rate of the failures that users get beyond those in amounts. It can be negative for a moment,
	// because links and workloads are measured at different times.
	undrawn float64
}

func (r *row) total() (sum float64) {
	for _, a := range r.amounts {
		sum += a.value
	}
	return sum
}

// index returns the position of a part in amounts, or -1.
func (r *row) index(part string) int {
	return slices.IndexFunc(r.amounts, func(a amount) bool { return a.part == part })
}

// source returns the node that has measured all parts, or "".
func (r *row) source() string {
	source := r.amounts[0].source
	if slices.ContainsFunc(r.amounts, func(a amount) bool { return a.source != source }) {
		return ""
	}
	return source
}

func (r *row) add(a amount) {
	if i := r.index(a.part); i >= 0 {
		r.amounts[i].value += a.value
		if r.amounts[i].source != a.source {
			r.amounts[i].source = ""
		}
		return
	}
	at, _ := slices.BinarySearchFunc(r.amounts, a, inOrder)
	r.amounts = slices.Insert(r.amounts, at, a)
}

func inOrder(a, b amount) int { return cmp.Or(a.series-b.series, naturally(a.part, b.part)) }

// rows are the rows of a table or a run, by name.
type rows map[string]*row

// add adds an amount, which may be that of a key, to a row.
func (all rows) add(name, key string, a amount) {
	r := all[name]
	if r == nil {
		r = &row{series: a.series, owners: map[string]string{}}
		all[name] = r
	}
	r.add(a)
	// Points come in any order, so the choice between two owners must not depend on it.
	if key != "" && a.value > 0 {
		r.owners[key] = max(r.owners[key], a.part)
	}
}

// table holds the values of a view in one Snapshot. A row that was not measured is absent.
type table struct {
	time      time.Time
	rows      rows
	runs      map[string]rows   // the same values by their run, for cells
	states    map[string]string // of the nodes
	reporting map[string]bool   // the nodes that have statistics
	faults    []telemetry.Fault
	failing   map[string]state  // of lanes
	outages   map[string]outage // only known once the table has been the last one of a picture
}

func (v *View) tableOf(s telemetry.Snapshot) *table {
	if t := v.tables[s.Time.UnixNano()]; t != nil {
		return t
	}
	if v.newest != nil && v.newest.time.Equal(s.Time) {
		return v.newest
	}
	t := &table{time: s.Time, rows: rows{}, runs: map[string]rows{}, states: map[string]string{},
		reporting: map[string]bool{}, faults: s.Faults}
	for _, n := range diagram.WithMissing(s).Nodes {
		t.states[n.Name], t.reporting[n.Name] = series.StateOf(n), len(n.Stats)+len(n.Series) > 0
	}
	if v.lacksLinks(s) { // its other series would look like the whole
		return t
	}
	for i, p := range v.series {
		for _, point := range p.query.Read(s) {
			name, key := cell.Sanitize(p.row.For(point)), ""
			if p.key != "" && p.key.Fits(point) { // otherwise it only counts things
				key = cell.Sanitize(p.key.For(point))
			}
			a := amount{cell.Sanitize(p.part.For(point)), point.Value, i, point.Labels["node"]}
			a.value -= p.query.ErrorsIn(s, point)
			t.rows.add(name, key, a)
			if v.Draw == drawCells {
				run := cell.Sanitize(p.run.For(point))
				if t.runs[run] == nil {
					t.runs[run] = rows{}
				}
				t.runs[run].add(name, key, a)
			}
		}
	}

	if v.hasBars() {
		v.addFailures(t, s)
	} else if v.Widget == format.WidgetLanes {
		t.failing = v.failingLanes(s)
	}
	return t
}

// lacksLinks reports whether the view needs figures of links that were not measured.
func (v *View) lacksLinks(s telemetry.Snapshot) bool {
	return series.LinksUnmeasured(s) &&
		slices.ContainsFunc(v.series, func(p placed) bool { return p.query.ReadsLinks() })
}

// parts returns the parts of all rows, in the order in which they are drawn.
func (t *table) parts() []amount {
	var all row
	for _, name := range slices.Sorted(maps.Keys(t.rows)) {
		for _, a := range t.rows[name].amounts {
			all.add(a)
		}
	}
	return all.amounts
}

// reads reports whether the table has a number of a node.
func (t *table) reads(node string) bool {
	for _, r := range t.rows {
		if slices.ContainsFunc(r.amounts, func(a amount) bool { return a.source == node }) {
			return true
		}
	}
	return false
}

// history contains the tables of recent Snapshots, oldest first. It is never empty.
type history []*table

func (v *View) read(recent []telemetry.Snapshot) history {
	past, kept := make(history, len(recent)), make(map[int64]*table, len(recent))
	merges := v.hasBars() && v.has(series.Quantile)
	if merges {
		v.newest = nil // it covers only one Snapshot
	}

	for i, s := range recent {
		if merges && v.tables[s.Time.UnixNano()] == nil {
			s = period.SummarySnapshot(recent[min(len(period.Until(recent, s.Time.Add(-v.covered()))), i) : i+1])
		}
		past[i] = v.tableOf(s)
		kept[s.Time.UnixNano()] = past[i]
	}
	v.tables = kept
	return past
}

func (h history) now() *table { return h[len(h)-1] }

// until returns the tables up to a time, or nil if there is none.
func (h history) until(t time.Time) history {
	after, found := slices.BinarySearchFunc(h, t, func(a *table, t time.Time) int { return a.time.Compare(t) })
	if found {
		after++
	}
	return h[:after]
}

// last returns the tables of the last period, and at least one.
func (h history) last(period time.Duration) history {
	return h[min(len(h.until(h.now().time.Add(-period))), len(h)-1):]
}

// length returns for how long the tables were measured, in whole seconds.
func (h history) length() time.Duration {
	span := h.now().time.Sub(h[0].time)
	span += span / time.Duration(max(len(h)-1, 1)) // the first table also covers an interval
	return max(span.Round(time.Second), time.Second)
}

// source returns the node that has last measured a row, or "".
func (h history) source(name string) string {
	for _, t := range slices.Backward(h) {
		if r := t.rows[name]; r != nil {
			return r.source()
		}
	}
	return ""
}

// lastValue returns the last number that a part of a row has had.
func (h history) lastValue(name, part string) float64 {
	for _, t := range slices.Backward(h) {
		if r := t.rows[name]; r != nil && r.index(part) >= 0 {
			return r.amounts[r.index(part)].value
		}
	}
	return 0
}

// lastMeasured leaves out the last tables if they are empty because nothing could be measured, and says why.
func (h history) lastMeasured() (history, remark) {
	end := len(h)
	for end > 1 && len(h[end-1].rows) == 0 {
		end--
	}
	measured, why := h[:end], remark{"not measured now", cell.Warn}
	for _, name := range slices.Sorted(maps.Keys(measured.now().rows)) {
		source := measured.source(name)
		if h.now().reporting[source] { // the rows have really gone
			return h, remark{}
		}
		if absence := h.now().absence("", source); absence.ink != cell.Dim {
			why = absence
		}
	}
	return measured, why
}

// rows returns the names of all rows, in the order in which they are drawn.
func (h history) rows() []string {
	first := map[string]int{}
	for name, o := range h.now().outages {
		first[name] = o.row.series
	}
	for _, t := range h {
		for name, r := range t.rows {
			if known, ok := first[name]; !ok || r.series < known {
				first[name] = r.series
			}
		}
	}
	return slices.SortedFunc(maps.Keys(first), func(a, b string) int {
		return cmp.Or(first[a]-first[b], naturally(a, b))
	})
}

// partsOf returns a row with all the parts that one has had.
func (h history) partsOf(name string) *row {
	all := &row{}
	for _, t := range h {
		if r := t.rows[name]; r != nil {
			for _, a := range r.amounts {
				all.add(a)
			}
		}
	}
	return all
}

// mean returns the average of a row over the last period, or nil if the row is not measured now.
func (h history) mean(name string, period time.Duration) *row {
	if len(h) == 0 || h.now().rows[name] == nil {
		return nil
	}
	sum, count := &row{}, 0.0
	for _, t := range h.last(period) {
		if r := t.rows[name]; r != nil {
			count++
			sum.undrawn += r.undrawn
			for _, a := range r.amounts {
				sum.add(a)
			}
		}
	}
	if i := sum.index(failedPart); i >= 0 && sum.undrawn > negligible*sum.total() {
		sum.amounts[i].value += sum.undrawn
	}
	for i := range sum.amounts {
		sum.amounts[i].value /= count
	}
	return sum
}

// inaction describes the states in which a node measures nothing.
var inaction = map[string]remark{
	string(telemetry.HealthDown):      {"✗ down", cell.Bad},
	string(telemetry.HealthMissing):   {"✗ missing", cell.Bad},
	string(telemetry.HealthOffline):   {"✗ offline", cell.Bad},
	series.Paused:                     {"‖ paused", cell.Warn},
	string(telemetry.HealthStarting):  {"◐ starting", cell.Warn},
	string(telemetry.HealthCompleted): {"■ completed", cell.Dim},
}

var noData = remark{"no data", cell.Dim}

// absence returns why a row or a part has no numbers. source is the node that has measured it, or "".
func (t *table) absence(name, source string) remark {
	if why, out := inaction[t.states[source]]; out && source != name {
		symbol, word, _ := strings.Cut(why.text, " ")
		return remark{symbol + " " + cell.Sanitize(source) + " " + word, why.ink}
	}
	if why, out := inaction[t.states[name]]; out {
		return why
	}
	return noData
}

// naturally compares names so that shard-2 comes before shard-10.
func naturally(a, b string) int {
	stemA, stemB := strings.TrimRight(a, "0123456789"), strings.TrimRight(b, "0123456789")
	numberA, _ := strconv.Atoi(a[len(stemA):]) // 0 without a number
	numberB, _ := strconv.Atoi(b[len(stemB):])
	return cmp.Or(cmp.Compare(stemA, stemB), cmp.Compare(numberA, numberB), cmp.Compare(a, b))
}
