// Package outcome follows what the users of a lab get: whether their requests succeed in time, and the figures that
// the lab declares. The dashboard's top line and its timeline both read one Tracker, so they always agree.
//
//	t := outcome.New(lab.Outcome)
//	t.Add(snapshot)                // each one, in order
//	t.State()                      // Unmeasured, Good, Degraded or Bad; t.States(n) has the last n
//	t.Counts("greedy")             // whether a workload's requests are those of users
//	t.Statements(), t.Change()     // the words for it, and what was last done to the lab
//	for _, f := range t.Figures() {  // none for the default outcome
//		f.Name, f.Unit, f.Text()   // "billed twice", "orders", "12 orders" or "not measured"
//		limit, ok := f.Limit()     // the line across its chart
//		f.Last(n), f.States(n)     // oldest first; NaN and Unmeasured where it was not measured
//	}
//
// Each series has one point for each call of Add or Skip, and ends with the last one, like those of the dashboard's
// History.
package outcome

import (
	"reflect"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// State is how users fare.
type State uint8

// The states. Trouble has the highest values.
const (
	Unmeasured State = iota
	Good
	Degraded // requests are much slower than before, or a few of them fail
	Bad
)

// Troubled reports whether the state is Degraded or Bad.
func (s State) Troubled() bool { return s >= Degraded }

// NotMeasured is shown in place of a value that is not known.
const NotMeasured = "not measured"

// keep is the number of points that a series has at least, once that many have been added.
const keep = 600

// Tracker follows consecutive Snapshots.
type Tracker struct {
	declared format.Outcome
	figures  []*Figure
	users    users
	changes  changes
	states   []State
	slow     []bool
}

// New returns a Tracker for what a lab declares. The zero Outcome is that of any other project.
func New(declared format.Outcome) *Tracker {
	t := &Tracker{}
	t.Declare(declared)
	return t
}

// Declare replaces the declaration. If it differs, the figures start again without values.
func (t *Tracker) Declare(declared format.Outcome) {
	if reflect.DeepEqual(declared, t.declared) {
		return
	}

	t.declared, t.figures = declared, nil
	for _, d := range declared.Figures {
		f := newFigure(d)
		for range t.states {
			f.skip()
		}
		t.figures = append(t.figures, f)
	}
}

// Add processes the next Snapshot. Its cost does not depend on the number of earlier ones.
func (t *Tracker) Add(s telemetry.Snapshot) {
	t.users.add(s, t.Counts)
	state := t.users.now.State
	complete := state != Unmeasured || (len(t.figures) > 0 && !t.users.now.Unknown)
	for _, f := range t.figures {
		f.add(s)
		state = max(state, f.State())
		complete = complete && (f.State() != Unmeasured || f.Idle())
	}

	if !complete && !state.Troubled() { // good news needs all its measurements
		state = Unmeasured
	}
	t.states, t.slow = push(t.states, state), push(t.slow, t.users.now.slow.now > 0)
	t.changes.add(s, state.Troubled())
}

// Skip adds a point without measurements, for a time in which the lab was not watched.
func (t *Tracker) Skip() {
	for _, f := range t.figures {
		f.skip()
	}
	t.states, t.slow = push(t.states, Unmeasured), push(t.slow, false)
	t.changes = changes{}
}

// State returns the worst state of the requests and the figures. It is only Good if all of them are measured.
func (t *Tracker) State() State { return latest(t.states) }

// States returns up to n of the most recent states.
func (t *Tracker) States(n int) []State { return last(t.states, n) }

// Slow returns for up to n of the most recent points whether requests were much slower than usual.
func (t *Tracker) Slow(n int) []bool { return last(t.slow, n) }

// Figures returns the figures that the lab declares, in their order.
func (t *Tracker) Figures() []*Figure { return t.figures }

// Requests returns how the requests of users fare.
func (t *Tracker) Requests() Requests { return t.users.now }

// Change returns the latest change, for as long as it is Recent or the trouble of that time lasts. It omits the start
// of a node while a few requests fail, because many labs always have such failures.
func (t *Tracker) Change() Change {
	if failed := t.users.now.Failed; t.changes.latest.Kind == Started && failed > 0 && failed < smallShare {
		return Change{}
	}
	return t.changes.latest
}

// Adjustments returns the past changes of rates and of the sizes of services, oldest first.
func (t *Tracker) Adjustments() []Change { return t.changes.past }

// TroubledSince returns when the current trouble began, or zero.
func (t *Tracker) TroubledSince() time.Time { return t.changes.trouble }

// Counts reports whether the requests of a workload are those of users.
func (t *Tracker) Counts(workload string) bool { return !slices.Contains(t.declared.Ignore, workload) }

func push[T any](values []T, v T) []T {
	values = append(values, v)
	if len(values) > 2*keep {
		values = append(values[:0], values[len(values)-keep:]...)
	}
	return values
}

func last[T any](values []T, n int) []T { return values[max(len(values)-max(n, 0), 0):] }

func latest(states []State) State {
	if len(states) == 0 {
		return Unmeasured
	}
	return states[len(states)-1]
}
