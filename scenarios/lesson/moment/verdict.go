package moment

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Verdict is what a step was judged by.
type Verdict struct {
	// Applied is since when the lab has run the files of a task, or zero.
	Applied time.Time
	// From and To are when a number was measured, or zero.
	From, To time.Time
	// Printed is true if the number is the output of a command that has run for that time.
	Printed bool
	// Measured is the number in the question's unit, rounded as the learner sees it, or nil.
	Measured *float64
	// Result is the number that decides a task, and Before the earlier measurement of the same. Each can be nil.
	Result, Before *float64
	// Checks are the samples of a task's checks.
	Checks []expect.Run
	// Claims are the verdicts on the claims of a Demonstration.
	Claims []expect.Result
	// Output is what its commands have printed.
	Output string
}

// For returns the moment with the number of a verdict, and moves it to the verdict's period. It stays where it is if
// its sentence would not be true there, or if that period was not seen.
func (f Found) For(v Verdict, seen []telemetry.Snapshot) Found {
	f.Measured = v.Measured
	if v.Applied.After(f.From) { // the lab was starting, or had other files
		f.From = slices.MinFunc([]time.Time{v.Applied, f.Before}, time.Time.Compare)
	}
	if v.Printed && v.To.Before(f.At) { // the lab's statistics have shown its result only later
		return f
	}
	if v.Printed && v.To.Sub(v.From) < defaultWindow { // it has read what was counted during the step
		v.From = f.Before
	}
	// The rates of the first Snapshot in the period begin before it, and one after it may show the healed lab.
	inside := period.Until(seen[len(period.Until(seen, v.From.Add(-jitter))):], v.To)
	if len(inside) < 2 || inside[0].Time.Before(f.From) || inside[0].Time.Sub(v.From) > period.Lag {
		return f
	}
	if when, err := parse(f.When); err == nil && allMet(when, inside[1:]) {
		f.At = inside[len(inside)-1].Time
		f.Period = f.At.Sub(inside[0].Time)
	}
	return f
}

// Unexplained returns the moment without what would answer a question that is still open.
func (f Found) Unexplained() *Found {
	f.Text = ""
	f.Mark = ""
	f.Measured = nil
	f.Without = nil
	return &f
}
