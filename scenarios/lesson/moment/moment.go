// Package moment finds the moment of a lesson's step in Snapshots, and builds the step's result card. `lab test`
// checks the moment as a claim, and replays stop at it.
package moment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// Patience is how long after the verdict on a step its moment may still come, because statistics arrive late.
	Patience = 5 * time.Second
	// LeadIn is how much of the time ahead of a step's fault belongs to the picture of its moment.
	LeadIn = 4 * time.Second

	defaultWindow = 3 * time.Second
	// linger is how much later a moment is if its conditions stay met. A state that has only begun is hard to see.
	linger = 2 * time.Second
	// jitter allows for Snapshots that are not exactly on time.
	jitter = 100 * time.Millisecond
)

// Found is a moment that has come.
type Found struct {
	format.Moment
	// From is where its picture begins: LeadIn ahead of Before, or at the end of the set-up if that is later.
	From time.Time
	// Before is the time of the last Snapshot without the step's fault. In a step without one, it is when the
	// conditions of Before or else those of After were met, or else when the step began.
	Before time.Time `json:"Calm"` // the key before belongs to Moment
	// At is the time of a Snapshot that meets the conditions: the first one, or one shortly after it.
	At time.Time
	// Period is the time up to At that all rates of its picture cover. If it is zero, that is the moment's Window.
	Period time.Duration `json:",omitempty"`
	// Measured is the number that the step has asked for, as its verdict has it, or nil.
	Measured *float64 `json:",omitempty"`
	// Unhealthy says how the lab has missed the conditions of Before, or is nil. A learner still gets the moment.
	Unhealthy error `json:"-"`
	// Without is the moment that a cure is compared with, or nil.
	Without *Scene `json:"-"`
}

// Find returns the moment of a step that began and was judged at the given times. If it has not come, the error says
// what was measured instead.
func Find(m format.Moment, seen []telemetry.Snapshot, begun, judged time.Time) (Found, error) {
	// The cure of an overload has no fault, although a later check of its task may inject one.
	if last, faulty := before(seen, nil, begun, judged); faulty && m.Cure != nil && len(m.After) > 0 {
		if earlier, err := find(m, seen[:last+1], begun, judged); err == nil {
			return earlier, nil
		}
	}
	return find(m, seen, begun, judged)
}

func find(m format.Moment, seen []telemetry.Snapshot, begun, judged time.Time) (Found, error) {
	when, whenErr := parse(m.When)
	after, afterErr := parse(m.After)
	healthy, healthyErr := parse(m.Before)
	if err := errors.Join(whenErr, afterErr, healthyErr); err != nil {
		return Found{}, err
	}
	seen = period.Until(seen, judged.Add(Patience))
	if len(seen) == 0 {
		return Found{}, errNotWatched
	}
	whole := seen
	first, fixed := before(seen, healthy, begun, judged)
	seen = seen[first:]
	found := Found{Moment: m, Before: seen[0].Time}
	armed := len(after) == 0
	metAt := func(i int) bool {
		window, complete := found.windowOf(seen[:i+1])
		return complete && allMet(when, window)
	}
	for i := 1; i < len(seen); i++ {
		switch {
		case !armed:
			armed = allMet(after, seen[i:i+1])
			if !fixed {
				found.Before = seen[i].Time
			}
		case metAt(i):
			last := len(period.Until(seen, seen[i].Time.Add(linger+jitter))) - 1
			for i < last && metAt(i+1) {
				i++
			}
			found.At = seen[i].Time
			ahead := period.Until(whole, found.Before)
			found.From, found.Unhealthy = calmSince(ahead, healthy)
			found.From = settledSince(ahead, found.From)
			if m.Cure != nil && len(healthy) == 0 { // ahead of its fault, the lab was starting with the fix
				found.From = found.Before
			}
			return found, nil
		}
	}
	if !armed {
		return Found{}, whyNot(after)
	}
	return Found{}, whyNot(when)
}

// Averaging returns how much older than the moment a Snapshot may be to count for its averages.
func (f Found) Averaging() time.Duration {
	return cmp.Or(f.Period, f.Window.Std(), defaultWindow) - jitter
}

// windowOf returns the last Snapshots, over which a moment is averaged, and whether there are enough.
func (f Found) windowOf(seen []telemetry.Snapshot) (window []telemetry.Snapshot, complete bool) {
	last := len(seen) - 1
	earlier := len(period.Until(seen, seen[last].Time.Add(-f.Averaging())))
	return seen[min(earlier, last):], earlier > 0
}

var errNotWatched = errors.New("the lab was not measured for long enough")

// Await is like Find for a step that has just been judged. seen returns the Snapshots so far.
func Await(ctx context.Context, m format.Moment, seen func() []telemetry.Snapshot, begun time.Time) (Found, error) {
	const pause = 250 * time.Millisecond
	for judged := time.Now(); ; {
		over := time.Since(judged) > Patience
		all := seen()
		found, err := Find(m, all, begun, judged)
		if over || err == nil && found.At.Before(all[len(all)-1].Time) { // at the last Snapshot, it may still linger
			return found, err
		}
		if err := stoppable.Sleep(ctx, pause); err != nil {
			return Found{}, err
		}
	}
}

// NewFaults returns the faults that have begun between two Snapshots.
func NewFaults(earlier, later telemetry.Snapshot) []telemetry.Fault {
	return slices.DeleteFunc(slices.Clone(later.Faults), func(f telemetry.Fault) bool {
		same := func(old telemetry.Fault) bool { return old.ID == f.ID && old.Start.Equal(f.Start) }
		return slices.ContainsFunc(earlier.Faults, same)
	})
}

// condition remembers the values that it was tried with.
type condition struct {
	series.Condition
	text   string
	tried  bool
	values []float64
}

func parse(texts []string) (all []*condition, err error) {
	for _, text := range texts {
		c := &condition{text: text}
		if c.Condition, err = series.ParseCondition(text); err != nil {
			return nil, fmt.Errorf("%s: %w", text, err)
		}
		all = append(all, c)
	}
	return all, nil
}

// allMet tries every condition, so that whyNot can describe each one.
func allMet(conditions []*condition, window []telemetry.Snapshot) bool {
	all := true
	for _, c := range conditions {
		all = c.met(window) && all
	}
	return all
}

// met compares the mean of a window, also for a gauge, so that one odd Snapshot does not decide.
func (c *condition) met(window []telemetry.Snapshot) bool {
	c.tried = true
	kind := series.Rate
	if c.IsQuantile() {
		kind = series.Quantile
	}

	value, measured := period.SummaryValue(c.Sum, kind, window)
	if !measured {
		return false
	}
	c.values = append(c.values, value)
	return c.MetBy(value)
}

// whyNot describes the conditions that were never met.
func whyNot(conditions []*condition) error {
	var reasons []string
	for _, c := range conditions {
		switch {
		case !c.tried:
			return errNotWatched
		case len(c.values) == 0:
			reasons = append(reasons, fmt.Sprintf("expected %s, measured nothing", c.text))
		case !slices.ContainsFunc(c.values, c.MetBy):
			low, high := slices.Min(c.values), slices.Max(c.values)
			reasons = append(reasons, fmt.Sprintf("expected %s, measured %.4g to %.4g", c.text, low, high))
		}
	}
	return errors.New(cmp.Or(strings.Join(reasons, "; "), "its conditions were never met at the same time"))
}
