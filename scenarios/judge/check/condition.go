package check

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// conditionWindow is the period over which Until judges a condition without a duration.
const conditionWindow = time.Second

// durationPart matches the end of a condition such as `errors < 1% for 3s`.
var durationPart = lazyre.New(`\s+for\s+\S+\s*$`)

// When waits until the latest Snapshots meet a condition, such as `errors > 5% for 3s`. What happened before the call
// counts, too. It returns the errors of Buffer.Await.
func When(ctx context.Context, seen *observe.Buffer, text string, deadline time.Time) error {
	condition, err := expect.CompileCondition(text)
	if err != nil {
		return err
	}
	met := func(s telemetry.Snapshot) bool { return condition.Met(seen.Between(time.Time{}, s.Time), s.Time) }
	last := seen.Last()
	if met(last) {
		return nil
	}
	return seen.Await(ctx, last.Time, deadline, met)
}

// Until waits until a condition is met by what is measured after the call. Otherwise it returns why it was not met
// until the deadline. If object is not nil, it can return a reason why a Snapshot that meets it does not count.
func Until(
	ctx context.Context, seen *observe.Buffer, text string, deadline time.Time, object func(telemetry.Snapshot) error,
) error {
	condition, err := expect.CompileCondition(text)
	if err != nil {
		return err
	}
	_, err = expect.Compile(text)
	lasting := err != nil // only a condition can have a duration
	begin := seen.Now()
	why := Unmeasured(observe.ErrSilent)
	var fresh []telemetry.Snapshot
	err = seen.Await(ctx, begin, deadline, func(s telemetry.Snapshot) bool {
		fresh = append(fresh, withoutEarlierTraffic(s, begin))
		var r Result
		switch {
		case lasting:
			r = judgeLasting(ctx, seen, condition, expect.Run{Start: begin, End: s.Time, Snapshots: fresh})
		case s.Time.Sub(begin) < conditionWindow:
			return false
		default:
			r = Lab{Seen: seen}.figure(ctx, text, Window{End: s.Time, Length: conditionWindow, Earliest: begin})
		}
		if r.Verdict == expect.Fails {
			r.Why = "measured " + r.Measured
		}
		if why = Err(r); why == nil && object != nil {
			why = object(s)
		}
		return why == nil
	})
	if errors.Is(err, observe.ErrTimeout) {
		return Unreached{Condition: condition, Why: why}
	}
	return err
}

// Unreached is the error for a condition that was not met in time.
type Unreached struct {
	Condition expect.Expectation
	Why       error // such as "measured 12%"
}

func (u Unreached) Error() string {
	return fmt.Sprintf("the lab does not reach %s: %v", u.Condition, u.Why)
}
func (u Unreached) Unwrap() error { return u.Why }

// judgeLasting judges a condition with a duration, which must be true in each Snapshot of that time, and for
// the requests that were due in it. If these are too few, it adds earlier ones.
func judgeLasting(ctx context.Context, seen *observe.Buffer, condition expect.Expectation, run expect.Run) Result {
	if condition.Met(run.Snapshots, run.End) {
		if !ofOutcomes(condition) {
			return Result{Verdict: expect.Holds}
		}
		settled, err := seen.Settled(ctx, run.Start, run.End, condition)
		if err != nil {
			return unknown(err)
		}
		r := condition.Judge(settled)
		if r.Verdict != expect.Unknown {
			return r
		}
		longer := Window{End: run.End, Length: r.To - r.From, Earliest: run.Start}
		return Lab{Seen: seen}.figure(ctx, durationPart.ReplaceAllString(r.Text, ""), longer)
	}
	r := condition.Judge(run)
	if r.Verdict == expect.Holds {
		r.Verdict = expect.Fails
		r.Measured += " overall, but the condition did not stay true in each measurement"
	}
	return r
}

// ofOutcomes reports whether a condition is about a fraction of requests or their latency.
func ofOutcomes(condition expect.Expectation) bool {
	return condition.Dimension() == expect.Ratio || condition.Dimension() == expect.Duration
}

// withoutEarlierTraffic removes the reports of the traffic client that contain requests from before a time.
func withoutEarlierTraffic(s telemetry.Snapshot, begin time.Time) telemetry.Snapshot {
	s.Traffic = slices.DeleteFunc(slices.Clone(s.Traffic), func(t telemetry.Traffic) bool {
		return !t.Since.IsZero() && t.Since.Before(begin)
	})
	return s
}
