package incident

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// users are the usual figures of all workloads that succeed in the healthy lab.
type users []impact.Figures

func usersOf(healthy expect.Run) users {
	return slices.DeleteFunc(impact.Measure(healthy), func(f impact.Figures) bool { return f.SuccessRate() == 0 })
}

// noticeable is the additional latency at which users complain.
const noticeable = 100 * time.Millisecond

// The shares of requests that fail or are slow, beyond the usual ones, at which users complain, and below which they
// are content again.
const (
	complaining = 0.08
	content     = 0.04
)

// complaint returns what is wrong in a period, or "". Sending less helps, but half of the usual requests must succeed.
func complaint(usual impact.Figures, period expect.Run, share float64) string {
	now := usual.Compare(period, impact.Limits{Share: share, Delay: noticeable})
	var parts []string
	switch {
	case now.Failing == impact.Clear:
		parts = append(parts, numfmt.Percent(now.FailedShare())+" of the requests fail")
	case now.Fewer == impact.Clear:
		parts = append(parts, numfmt.Rate(now.SuccessRate())+" succeed instead of "+numfmt.Rate(usual.SuccessRate()))
	case now.Slow != impact.Clear:
		return ""
	}
	if now.P99 > 0 {
		parts = append(parts, "p99 is "+numfmt.Seconds(now.P99))
	}
	return usual.Workload + ": " + strings.Join(parts, ", ")
}

// complaints returns those of all workloads in a period, or "".
func (all users) complaints(period expect.Run, share float64) string {
	var found []string
	for _, u := range all {
		if text := complaint(u, period, share); text != "" {
			found = append(found, text)
		}
	}
	return strings.Join(found, "; ")
}

// served reports whether each workload has had a success in a period. With few users, chance would explain that they
// do not complain. A workload with a single usual request may have been a passing one.
func (all users) served(period expect.Run) bool {
	return !slices.ContainsFunc(all, func(usual impact.Figures) bool {
		return usual.Requests > 1 && usual.Compare(period, impact.Limits{}).SuccessRate() == 0
	})
}

// report describes the users in a period, whether they complain or not.
func (all users) report(period expect.Run) string {
	if text := all.complaints(period, content); text != "" {
		return text
	}
	succeeded, p99 := impact.Value(period, "succeeded"), impact.Value(period, "p99")
	if succeeded == 0 {
		return "no request succeeds"
	}
	return fmt.Sprintf("all is well: %s succeed, p99 is %s", numfmt.Rate(succeeded), numfmt.Seconds(p99))
}

// goals are what users need besides responses.
type goals []cases.Goal

// missed returns the alert of the first goal that fails in a period, or "". If strict is set, one that was not measured
// counts too: removing the node that reports a backlog repairs nothing.
func (all goals) missed(period expect.Run, strict bool) string {
	for _, g := range all {
		e, _ := expect.Compile(g.Expect) // it was validated
		switch r := e.Judge(period); {
		case r.Verdict == expect.Fails:
			return fmt.Sprintf("alert: %s (%s)", g.Alert, r.Measured)
		case r.Verdict == expect.Unknown && strict:
			return fmt.Sprintf("no data for the alert %q", g.Alert)
		}
	}
	return ""
}
