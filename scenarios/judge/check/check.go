// Package check judges a lab: by its figures, by a command in a node, or by what commands have printed. Scenarios,
// exercises, lessons, incidents and invariants all get their verdicts here. docs/checks.md describes the keys.
package check

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Pause is the time before a check is repeated.
const Pause = 300 * time.Millisecond

// Check is a statement about a lab. It holds if all of its parts do.
type Check struct {
	Text    string
	Expect  []string // empty texts are ignored
	Command *format.Command
	Match   string // a regular expression for Lab.Printed
}

// OfClaim returns the check of a lesson's claim.
func OfClaim(c format.Claim) Check {
	return Check{Text: c.Text, Expect: []string{c.Expect, c.And}, Command: c.Command, Match: c.Prints}
}

// expectations returns the texts in Expect that are not empty.
func (c Check) expectations() []string {
	return slices.DeleteFunc(slices.Clone(c.Expect), func(text string) bool { return text == "" })
}

// Lab is what checks are judged by.
type Lab struct {
	Seen  *observe.Buffer
	Nodes Nodes // nil if the lab cannot run commands
	// Printed is the output of the command lines that the checks are about.
	Printed string
	// Keep is called by Await with the index of each check and the basis of its last result. It may be nil.
	Keep func(nth int, b Basis)
	// Since is when the lab reached the state that Await judges. Zero means when Await is called.
	Since time.Time
}

// Window is the period over which figures are judged.
type Window struct {
	End    time.Time     `json:"end"`
	Length time.Duration `json:"length_ns"`
	// Earliest is how far back the window may be extended if it contains too little for a verdict.
	Earliest time.Time `json:"earliest"`
}

// Judge returns the result of the first part of a check that fails. Without one, it returns that of the first part that
// is unknown, or else that of the first part. The Text of the result is that of the check.
func (l Lab) Judge(ctx context.Context, c Check, w Window) Result {
	result, _ := l.judge(ctx, c, w, l.allSeen)
	return result
}

// allSeen returns the Snapshots for any expectation.
func (l Lab) allSeen(int) *observe.Buffer { return l.Seen }

// judge is Judge with the Snapshots that seen returns for the nth expectation. It also returns the command's output.
func (l Lab) judge(ctx context.Context, c Check, w Window, seen func(nth int) *observe.Buffer) (Result, Output) {
	var parts []Result
	for i, text := range c.expectations() {
		parts = append(parts, Lab{Seen: seen(i)}.figure(ctx, text, w))
	}
	var out Output
	if c.Command != nil {
		out = Run(ctx, l.Nodes, *c.Command)
		parts = append(parts, Judge(*c.Command, out))
	}
	if c.Match != "" {
		parts = append(parts, judgePrinted(c.Match, l.Printed))
	}
	worst := unknown(errors.New("there is nothing to check"))
	for i, r := range parts {
		if i == 0 || Worse(worst.Verdict, r.Verdict) != worst.Verdict {
			worst = r
		}
	}
	worst.Text = c.Text
	return worst, out
}

// judgePrinted matches an output with and without the space around it.
func judgePrinted(match, printed string) Result {
	for _, text := range []string{strings.TrimSpace(printed), printed} {
		if r := Judge(format.Command{Match: match}, Output{Text: text}); r.Verdict != expect.Fails {
			return Result{Verdict: r.Verdict, Why: r.Why}
		}
	}
	return Result{Verdict: expect.Fails, Why: "the commands printed something else"}
}

// figure judges an expectation. It doubles the window while the verdict is unknown: reports may be late, and a small
// fraction needs many requests. A failure that a busy machine explains is unknown, so that callers measure again.
func (l Lab) figure(ctx context.Context, text string, w Window) Result {
	e, err := expect.Compile(text)
	if err != nil {
		return unknown(err)
	}
	for from := w.start(); ; {
		run, err := l.Seen.Settled(ctx, from, w.End, e)
		if err != nil {
			return unknown(err)
		}
		r := e.Judge(run)
		if d := hostload.Of(run.Snapshots); r.Verdict == expect.Fails && e.InDoubt(r, d) {
			r.Verdict, r.Why, r.Busy = expect.Unknown, d.Warning(), true
			return r
		}
		complete := !from.After(w.Earliest) || len(run.Snapshots) == len(l.Seen.Since(time.Time{}))
		if r.Verdict != expect.Unknown || complete {
			return r
		}
		if from = from.Add(-w.End.Sub(from)); from.Before(w.Earliest) {
			from = w.Earliest
		}
	}
}

// Await judges checks until all of them hold over the same window, and returns their last results. The first window
// starts with the next Snapshot after Since, or later, and patience is how long after its end they may take. Await
// returns an error if ctx ends or the lab cannot be observed.
func (l Lab) Await(ctx context.Context, checks []Check, window, patience time.Duration) ([]Result, error) {
	var first time.Time
	now := l.Seen.Now()
	err := l.Seen.Await(ctx, cmp.Or(l.Since, now), now.Add(window+time.Minute), func(s telemetry.Snapshot) bool {
		first = cmp.Or(first, s.Time)
		return s.Time.Sub(first) >= window
	})
	if errors.Is(err, observe.ErrTimeout) {
		err = observe.ErrSilent
	}
	if err != nil {
		return nil, err
	}
	results := make([]Result, len(checks))
	// The results show whether the time has run out.
	_ = l.Seen.Repeat(ctx, l.Seen.Now().Add(patience), Pause, func() bool {
		w := Window{End: l.Seen.Now(), Length: window, Earliest: first}
		final := true // the output does not change
		for i, c := range checks {
			var out Output
			results[i], out = l.judge(ctx, c, w, l.allSeen)
			if l.Keep != nil {
				l.Keep(i, l.basis(c, w, out))
			}
			final = final && (c.Match != "" && results[i].Verdict == expect.Fails || Hold(results[i]))
		}
		return final || l.Seen.Err() != nil
	})
	return results, cmp.Or(context.Cause(ctx), l.Seen.Err())
}
