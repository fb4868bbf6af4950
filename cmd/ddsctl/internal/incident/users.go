package incident

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/figure"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// history contains the Snapshots of an incident, oldest first.
type history []telemetry.Snapshot

func (h history) last() telemetry.Snapshot { return h[len(h)-1] }

// between returns the Snapshots of a period.
func (h history) between(from, to time.Time) expect.Run {
	after := func(t time.Time) int {
		i, _ := slices.BinarySearchFunc(h, t.Add(1), func(s telemetry.Snapshot, t time.Time) int { return s.Time.Compare(t) })
		return i
	}
	return expect.Run{Start: from, End: to, Snapshots: h[after(from):after(to)]}
}

// before returns the Snapshots of the period that ends at a time.
func (h history) before(end time.Time, length time.Duration) expect.Run {
	return h.between(end.Add(-length), end)
}

// measure returns a value in the language of expectations, or 0 if the period does not have it.
func measure(period expect.Run, format string, args ...any) float64 {
	value, err := expect.CompileValue(fmt.Sprintf(format, args...))
	if err != nil {
		return 0
	}
	v, _ := value.Measure(period)
	return v
}

// usual is what the users of a workload got from the healthy lab.
type usual struct {
	workload          string
	succeeded, failed float64       // per second; as a share
	patience          time.Duration // they notice requests that take longer
}

// users are those of all workloads that succeed in the healthy lab.
type users []usual

func usersOf(healthy expect.Run) (all users) {
	for _, t := range history(healthy.Snapshots).last().Traffic {
		u := usual{workload: t.Workload, succeeded: measure(healthy, "succeeded{workload=%s}", t.Workload), failed: measure(healthy, "errors{workload=%s}", t.Workload)}
		u.patience = noticeable(measure(healthy, "p99{workload=%s}", t.Workload))
		if u.succeeded > 0 {
			all = append(all, u)
		}
	}
	return all
}

// noticeable returns the latency that is clearly worse than a usual one, which is in seconds.
func noticeable(usual float64) time.Duration {
	return time.Duration(max(2*usual, usual+0.1) * float64(time.Second)).Round(time.Millisecond)
}

// The shares of requests that fail or are slow, beyond the usual ones, at which users complain, and below which they are
// content again.
const (
	complaining = 0.08
	content     = 0.04
)

// beyondChance reports whether a count differs from the expected one by more than chance explains.
func beyondChance(count, expected float64) bool {
	const deviations = 3
	return math.Abs(count-expected) >= deviations*math.Sqrt(max(expected, 1))
}

// complaint returns what is wrong in a period, or "". Sending less helps, but half of the usual requests must succeed.
func (u usual) complaint(period expect.Run, share float64) string {
	of := func(metric string) float64 { return measure(period, "%s{workload=%s}", metric, u.workload) }
	seconds, failed, succeeded := period.End.Sub(period.Start).Seconds(), of("errors"), of("succeeded")
	requests := of("achieved") * seconds
	slow := measure(period, "slower{workload=%s,than=%dms}", u.workload, u.patience.Milliseconds())
	var parts []string
	if failed-u.failed >= share && beyondChance(failed*requests, u.failed*requests) {
		parts = append(parts, figure.Percent(failed)+" of the requests fail")
	} else if succeeded < u.succeeded/2 && beyondChance(succeeded*seconds, u.succeeded*seconds) {
		parts = append(parts, fmt.Sprintf("%s succeed instead of %s", figure.Rate(succeeded), figure.Rate(u.succeeded)))
	}
	if len(parts) == 0 && (slow < share || !beyondChance(slow*requests, 0)) {
		return ""
	}
	if p99 := of("p99"); p99 > 0 {
		parts = append(parts, "p99 is "+figure.Seconds(p99))
	}
	return u.workload + ": " + strings.Join(parts, ", ")
}

// complaints returns those of all workloads in a period, or "".
func (all users) complaints(period expect.Run, share float64) string {
	var found []string
	for _, u := range all {
		if text := u.complaint(period, share); text != "" {
			found = append(found, text)
		}
	}
	return strings.Join(found, "; ")
}

// report describes the users in a period, whether they complain or not.
func (all users) report(period expect.Run) string {
	if text := all.complaints(period, content); text != "" {
		return text
	}
	return fmt.Sprintf("all is well: %s succeed, p99 is %s", figure.Rate(measure(period, "succeeded")), figure.Seconds(measure(period, "p99")))
}
