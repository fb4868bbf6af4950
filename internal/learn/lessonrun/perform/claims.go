package perform

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

const (
	// DefaultClaimWindow is the period over which a claim is measured, unless it names another one.
	DefaultClaimWindow = 3 * time.Second
	// claimPatience is how long after their first window the claims may take to come true.
	claimPatience = 20 * time.Second
)

// ClaimWindow returns the period over which the claims of a step are measured, or 0 if none needs a measurement.
func ClaimWindow(step format.LessonStep) time.Duration {
	if !slices.ContainsFunc(step.Claims, func(c format.Claim) bool { return c.Expect != "" }) {
		return 0
	}
	return cmp.Or(step.Window.Std(), DefaultClaimWindow)
}

// Claims contains a result for each claim of a step. The Text of a result is that of the claim.
type Claims struct {
	Results []expect.Result
	Bases   []check.Basis // of the results
	Printed string        // by the step's commands

	declared []format.Claim
}

// claimedLab is the running lab that claims are about.
type claimedLab interface {
	observe.Source
	check.Nodes
}

// checkClaims compares the claims of a step with the output of its commands and with the lab, until all of them hold in
// one window or claimPatience has passed.
func checkClaims(ctx context.Context, step format.LessonStep, printed string, lab claimedLab) (Claims, error) {
	checked := Claims{Printed: printed, declared: step.Claims}
	judge := check.Lab{Nodes: lab, Printed: printed}
	var checks []check.Check
	for _, claim := range step.Claims {
		checks = append(checks, check.OfClaim(claim))
		if claim.Prints != "" {
			checked.Results = append(checked.Results, judge.Judge(ctx, check.OfClaim(claim), check.Window{}))
		}
		checked.Bases = append(checked.Bases, check.Basis{Printed: printed})
	}
	if len(checked.Results) == len(checks) && checked.hold() { // the lab is not needed
		return checked, nil
	}
	if early, ok := lab.(*WatchedLab); ok {
		judge.Seen, judge.Since = early.seen, early.since
	} else {
		judge.Seen = observe.Watch(ctx, lab, observe.Options{})
		defer judge.Seen.Close()
	}
	judge.Keep = func(nth int, b check.Basis) { checked.Bases[nth] = b }
	var err error
	checked.Results, err = judge.Await(ctx, checks, cmp.Or(ClaimWindow(step), DefaultClaimWindow), claimPatience)
	return checked, err
}

// hold reports whether all claims hold.
func (c Claims) hold() bool { return check.Hold(c.Results...) }

// Disturbed reports whether a claim has no verdict because the machine was busy.
func (c Claims) Disturbed() bool {
	return slices.ContainsFunc(c.Results, func(r expect.Result) bool { return r.Busy })
}

// Say prints each claim with its figure.
func (c Claims) Say(con *console.Console) {
	con.Tell("")
	for i, r := range c.Results {
		if r.Verdict == expect.Fails {
			r = c.plainFailure(i)
		}

		line := r.Text
		if r.Measured != "" {
			line += ": " + shownValue(r)
		}
		con.Tell("%s  %s", con.Mark(r.Verdict), line)
		if r.Verdict != expect.Holds && r.Why+r.Expected != "" {
			con.Tell("   %s", cmp.Or(r.Why, "expected "+r.Expected))
		}
	}
	if !c.hold() {
		con.Tell("The lab did not show what the text says. Your points are not affected.")
	}
	con.Tell("")
}

// plainFailure returns the result of a claim that has failed, without the exit code and the pattern of its command.
func (c Claims) plainFailure(i int) expect.Result {
	if i >= len(c.declared) || c.declared[i].Command == nil || c.Bases[i].Problem != "" {
		return c.Results[i]
	}

	out := check.Output{Exit: c.Bases[i].Exit, Text: c.Bases[i].Output}
	r := check.Figure{}.JudgeCommand(*c.declared[i].Command, out)
	r.Text, r.Verdict = c.Results[i].Text, expect.Fails
	return r
}

// shownValue returns what was measured for a claim. If it holds, the value is rounded like that of a prediction.
// Otherwise, the last digits may be the reason.
func shownValue(r expect.Result) string {
	if r.Verdict != expect.Holds {
		return r.Measured
	}
	return check.Rounded(r)
}
