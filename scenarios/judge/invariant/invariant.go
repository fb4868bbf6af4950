// Package invariant measures the invariants of a lab, and tells a new violation from one that an earlier fault has
// left.
package invariant

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

const (
	pause  = time.Second     // between two measurements
	window = 2 * time.Second // of a figure
)

// Reading is one measurement of an invariant. The zero value is that of one that holds.
type Reading struct {
	// Excess is 0 if the invariant holds. Otherwise it is above 0: for a number, the distance from its range.
	Excess   float64
	Counted  bool    // Excess is a distance
	Number   float64 // if it is Counted
	Measured string
	Err      error // why it could not be measured
	// Output is what the command has printed.
	Output string
}

// worseThan reports whether a reading shows a violation that an earlier one did not. What a fault has lost stays lost,
// so the next fault is judged by whether the number gets worse.
func (r Reading) worseThan(before Reading) bool { return r.Excess > before.Excess }

// Usable reports whether a later reading can be compared with this one.
func (r Reading) Usable() bool { return r.Err == nil && (r.Excess == 0 || r.Counted) }

// Since returns what was measured, with the earlier number if that was a violation, too.
func (r Reading) Since(before Reading) string {
	if before.Excess > 0 {
		return r.Measured + ", and " + before.Measured + " before the fault"
	}
	return r.Measured
}

// Lab is what invariants are measured in.
type Lab struct {
	Seen  *observe.Buffer
	Nodes check.Nodes // nil if the lab cannot run commands
	// DefaultWithin is how long an invariant without the key within may take to come true.
	DefaultWithin time.Duration
}

// Read measures an invariant once. If a figure has too few requests, its window may reach back to earliest.
func (l Lab) Read(ctx context.Context, i format.Invariant, earliest time.Time) Reading {
	if i.Command != nil {
		out := check.Run(ctx, l.Nodes, *i.Command)
		r := l.judgeCommand(*i.Command, out)
		r.Output = out.Text
		return r
	}
	last := check.Window{End: l.Seen.Last().Time, Length: cmp.Or(i.Window.Std(), window), Earliest: earliest}
	result := check.Lab{Seen: l.Seen}.Judge(ctx, check.Check{Expect: []string{i.Expect}}, last)
	switch result.Verdict {
	case expect.Holds:
		return Reading{Measured: result.Measured}
	case expect.Fails:
		return Reading{Excess: 1, Measured: result.Measured}
	default:
		return Reading{Err: errors.New(result.Why)}
	}
}

func (l Lab) judgeCommand(c format.Command, out check.Output) Reading {
	r := check.Judge(c, out)
	if r.Value != nil {
		counted := Reading{Counted: true, Number: *r.Value, Measured: r.Measured}
		if r.Verdict == expect.Fails {
			counted.Excess = math.Abs(*r.Value - check.Nearest(*c.Number, *r.Value))
		}
		return counted
	}

	first, _, _ := strings.Cut(out.Text, "\n")
	measured := cmp.Or(crashlog.PrintableLine(first), "no output")
	switch {
	case r.Verdict == expect.Unknown:
		return Reading{Err: errors.New(r.Why)}
	case r.Verdict == expect.Holds:
		return Reading{Measured: measured}
	case out.Err != nil:
		measured = crashlog.PrintableLine(r.Why)
	case out.Exit != c.Exit:
		measured = fmt.Sprintf("exit code %d: %s", out.Exit, measured)
	}
	return Reading{Excess: math.Inf(1), Measured: measured}
}

// repeat calls measure until it returns true, or the invariant's time since from is over. No pause outlasts that time.
func (l Lab) repeat(ctx context.Context, i format.Invariant, from time.Time, measure func() bool) {
	deadline := from.Add(cmp.Or(i.Within.Std(), l.DefaultWithin))
	for !measure() {
		now := l.Seen.Now()
		if !now.Before(deadline) || l.Seen.SleepUntil(ctx, now.Add(min(pause, deadline.Sub(now)))) != nil {
			return
		}
	}
}

// Await measures an invariant until it is no worse than before, or its time since from is over.
func (l Lab) Await(ctx context.Context, i format.Invariant, before Reading, from time.Time) Reading {
	var r Reading
	l.repeat(ctx, i, from, func() bool {
		r = l.Read(ctx, i, from)
		return r.Err == nil && !r.worseThan(before)
	})
	r.Err = cmp.Or(context.Cause(ctx), r.Err)
	return r
}

// Baseline measures an invariant before a fault, until it holds or its time since from is over. It returns the best
// reading, because work in progress can count as a violation for a moment.
func (l Lab) Baseline(ctx context.Context, i format.Invariant, from time.Time) Reading {
	best := Reading{Err: errors.New("it was not measured")}
	l.repeat(ctx, i, from, func() bool {
		if r := l.Read(ctx, i, from); best.Err != nil || r.Err == nil && !r.worseThan(best) {
			best = r
		}
		return best.Err == nil && best.Excess == 0
	})
	best.Err = cmp.Or(context.Cause(ctx), best.Err)
	return best
}

// Require returns the Baseline of each invariant, or an error if one of them cannot be measured. An invariant that is
// broken already is accepted, because an earlier fault may have done that. Without a number, its reading is not Usable.
func (l Lab) Require(ctx context.Context, all []format.Invariant) ([]Reading, error) {
	const next = "correct it under `invariants` in lab.yaml, or repair the lab"
	from := l.Seen.Now()
	readings := make([]Reading, len(all))
	for k, i := range all {
		r := l.Baseline(ctx, i, from)
		if r.Err == nil && !r.Usable() && i.Command != nil && i.Command.Number != nil {
			r.Err = fmt.Errorf("its command prints no number (%s)", r.Measured)
		}
		if r.Err != nil {
			return nil, hint.Wrap(fmt.Errorf("the invariant %q cannot be measured: %w", i.Name, r.Err), next)
		}
		readings[k] = r
	}
	return readings, nil
}
