package outcome

import (
	"cmp"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// The default windows of an increase, and of a rate or a share.
const (
	increaseWindow = 10 * time.Second
	averageWindow  = 3 * time.Second
)

// maxGap is the longest time between two Snapshots over which a rise still counts. After a longer one, nobody knows
// when it has happened.
const maxGap = 5 * time.Second

// Figure is one declared measurement over time.
type Figure struct {
	// Name is short enough for the row of a chart. Unit is that of numfmt.WithUnit.
	Name, Unit string

	declared     format.OutcomeFigure
	bound        series.Bound
	value, total *meter // value is nil if the declaration is invalid, and total if it has none
	window       time.Duration
	recent       []sample // those in the window

	values []float64
	states []State
	idle   bool
	now    time.Time
	since  time.Time // from when the comparison has held; zero if it does not
	before baseline
}

// sample is what one Snapshot contributes to a window.
type sample struct {
	at           time.Time
	value, total float64
}

func newFigure(d format.OutcomeFigure) *Figure {
	f := &Figure{Name: d.Name, Unit: d.Unit, declared: d, window: d.Window.Std()}
	bound, err := series.ParseBound(d.BadIf)
	f.bound, f.value, f.total = bound, newMeter(d.Value, d.Highest), newMeter(d.Total, d.Highest)
	if err != nil || f.value == nil || (f.total == nil && d.Total != "") { // a recording is not validated
		f.value = nil
		return f
	}

	switch {
	case f.value.Increase:
		f.window = cmp.Or(f.window, increaseWindow)
	case f.total != nil || f.value.Kind(d.Unit) == series.Rate:
		f.window = cmp.Or(f.window, averageWindow)
	}
	if f.total != nil {
		f.Unit = "%"
	}
	return f
}

func (f *Figure) add(s telemetry.Snapshot) {
	if s.Time.Sub(f.now).Abs() > maxGap {
		f.forget()
	}

	value := f.measure(s)
	state := Good
	switch {
	case math.IsNaN(value):
		state, f.since = Unmeasured, time.Time{}
	case !f.bound.MetBy(value):
		f.since = time.Time{}
	default:
		if f.since.IsZero() {
			f.since = s.Time
		}
		if s.Time.Sub(f.since) >= f.declared.For.Std() {
			state = Bad
		}
	}
	f.before.add(s, value, state == Good && f.since.IsZero())
	f.now, f.values, f.states = s.Time, push(f.values, value), push(f.states, state)
}

func (f *Figure) skip() {
	f.values, f.states = push(f.values, math.NaN()), push(f.states, Unmeasured)
	f.forget()
}

func (f *Figure) forget() {
	f.recent, f.since = nil, time.Time{}
	f.value.forget()
	f.total.forget()
}

// measure returns the value over the window that ends with a Snapshot, or NaN.
func (f *Figure) measure(s telemetry.Snapshot) float64 {
	f.idle = false
	if f.value == nil {
		return math.NaN()
	}

	next := sample{at: s.Time}
	var measured bool
	next.value, measured = f.value.read(s)
	if f.total != nil {
		var hasTotal bool
		next.total, hasTotal = f.total.read(s)
		measured = measured && hasTotal
	}
	if !measured {
		return math.NaN()
	}

	isOld := func(old sample) bool { return s.Time.Sub(old.at).Abs() >= f.window }
	f.recent = append(slices.DeleteFunc(f.recent, isOld), next)
	var sum sample
	for _, one := range f.recent {
		sum.value += one.value
		sum.total += one.total
	}

	switch {
	case f.total != nil && sum.total == 0:
		f.idle = true
		return math.NaN()
	case f.total != nil:
		return min(sum.value/sum.total, 1)
	case f.value.Increase:
		return sum.value
	}
	return sum.value / float64(len(f.recent))
}

// Idle reports whether a share has no value only because its total is zero.
func (f *Figure) Idle() bool { return f.idle }

// Limit returns the value at which the figure turns bad. It reports false if that is zero, which needs no line.
func (f *Figure) Limit() (float64, bool) { return f.bound.Limit, f.bound.Limit != 0 }

// Last returns up to n of the most recent values.
func (f *Figure) Last(n int) []float64 { return last(f.values, n) }

// States returns up to n of the most recent states: Unmeasured, Good or Bad.
func (f *Figure) States(n int) []State { return last(f.states, n) }

// State returns the current state.
func (f *Figure) State() State { return latest(f.states) }

// Text returns the current value with its unit, or NotMeasured.
func (f *Figure) Text() string {
	if f.State() == Unmeasured {
		return NotMeasured
	}
	return numfmt.WithUnit(f.current(), f.Unit)
}

func (f *Figure) current() float64 { return f.values[len(f.values)-1] }

// baseline is a value from a calm time, which is a good one without faults. It lags by a few seconds, because trouble
// is noticed after it begins, and a single good moment is no calm time.
type baseline struct {
	value float64
	known bool
	// lasted is the length of that calm time.
	lasted time.Duration

	next             float64
	nextAt, calmFrom time.Time // nextAt is zero after trouble
	goodAt           time.Time
	hadFaults        bool
}

func (b *baseline) add(s telemetry.Snapshot, value float64, good bool) {
	const lag = 3 * time.Second
	at, hasFaults := s.Time, len(s.Faults) > 0
	if good {
		b.goodAt = at
	}
	if hasFaults && !b.hadFaults && at.Sub(b.goodAt) > sideEffects { // the comparison would blame this fault
		b.known = false
	}
	b.hadFaults = hasFaults

	switch {
	case !good || hasFaults:
		b.nextAt = time.Time{}
	case b.nextAt.IsZero():
		b.next, b.nextAt, b.calmFrom = value, at, at
	case at.Sub(b.nextAt) >= lag:
		b.value, b.known, b.lasted = b.next, true, at.Sub(b.calmFrom)
		b.next, b.nextAt = value, at
	}
}
