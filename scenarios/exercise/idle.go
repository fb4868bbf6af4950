package exercise

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// workTimeout is for how long a node must have been watched before it counts as idle.
const workTimeout = 10 * time.Second

// markIdle finds the checks that have counted nothing, such as no duplicate, in a node to which no work has come
// during the whole attempt. They show nothing, and neither do the commands that have merely succeeded there.
func (c *collector) markIdle(ctx context.Context, ex format.Exercise, samples []Sample) {
	checks := ex.Checks()[:len(samples)]
	for i, task := range checks {
		// In a task without files, a command may count the work that the learner has done before the attempt.
		if task.Command != nil && ex.Edit == nil || !countsNothing(task, samples[i]) {
			continue
		}
		stall, stalled := c.stall(ctx, subjectsOf(task), inquiriesOf(checks[i:], samples[i:]))
		if !stalled {
			continue
		}
		samples[i].Idle = stall.String()
		for j, other := range checks {
			unmeasured := other.Command != nil && other.Command.Number == nil
			if unmeasured && slices.ContainsFunc(subjectsOf(other), stall.Involves) && holds(other, samples[j]) {
				samples[j].Idle = stall.String()
			}
		}
	}
}

func holds(task format.Check, s Sample) bool { return gradeCheck(task, s, 1).Verdict == expect.Holds }

// countsNothing reports whether a check holds because a number of a node is zero.
func countsNothing(task format.Check, s Sample) bool {
	var r expect.Result
	switch {
	case task.Simulated, !holds(task, s):
	case task.Command != nil:
		r = check.Judge(*task.Command, s.output())
	case strings.Contains(task.Expect, "stat:"):
		e, _ := expect.Compile(task.Expect) // it holds
		r = e.Judge(runOf(s))
	}
	return r.Value != nil && *r.Value == 0
}

var urlHost = lazyre.New(`\bhttps?://([\w.-]+)`)

// subjectsOf returns the nodes or services that a check asks: those in its labels or its URLs, or else its own node.
func subjectsOf(task format.Check) (names []string) {
	if task.Command == nil {
		e, _ := expect.Compile(task.Expect) // without labels, no node is found
		return []string{cmp.Or(e.Labels()["node"], e.Labels()["service"])}
	}
	for _, url := range urlHost.FindAllStringSubmatch(strings.Join(task.Command.Run, " "), -1) {
		if host := url[1]; host == "127.0.0.1" || host == "localhost" {
			names = append(names, task.Command.Node)
		} else {
			names = append(names, host)
		}
	}
	if names == nil {
		return []string{task.Command.Node}
	}
	return names
}

// inquiry is a time in which the command of a check has asked other nodes. Its requests are not the lab's work.
type inquiry struct {
	node     string
	asked    []string
	from, to time.Time
}

// inquiriesOf returns those of all checks after the first. The first one may bring about the work that it counts.
func inquiriesOf(checks []format.Check, samples []Sample) (all []inquiry) {
	for i := 1; i < len(checks); i++ {
		if command := checks[i].Command; command != nil && samples[i].Ran {
			from := cmp.Or(samples[i-1].To, samples[i].From) // it may have been repeated
			all = append(all, inquiry{command.Node, subjectsOf(checks[i]), from, samples[i].To.Add(period.Lag)})
		}
	}
	return all
}

// withoutInquiries returns a copy of the Snapshots without the links that inquiries were using.
func withoutInquiries(snapshots []telemetry.Snapshot, inquiries []inquiry) []telemetry.Snapshot {
	snapshots = slices.Clone(snapshots)
	for i, s := range snapshots {
		snapshots[i].Links = slices.DeleteFunc(slices.Clone(s.Links), func(l telemetry.Link) bool {
			return slices.ContainsFunc(inquiries, func(q inquiry) bool {
				return l.From == q.node && slices.Contains(q.asked, l.To) && s.Time.After(q.from) && s.Time.Before(q.to)
			})
		})
	}
	return snapshots
}

// stall reports whether all of the nodes are idle. After quick checks, it first waits for work to come.
func (c *collector) stall(ctx context.Context, nodes []string, inquiries []inquiry) (stall work.Stall, stalled bool) {
	if slices.Contains(nodes, "") {
		return stall, false
	}
	someWorks := func(telemetry.Snapshot) bool {
		seen := withoutInquiries(c.seen.Since(time.Time{}), inquiries)
		for _, node := range nodes {
			stall, stalled = work.Stalled(seen, node)
			if !stalled {
				return true
			}
		}
		return false
	}
	c.say.doing("waiting for work")
	c.awaitWire(ctx)
	if !someWorks(c.seen.Last()) {
		// The last requests may not be reported yet.
		wait := max(period.Lag, time.Until(c.watched.Add(workTimeout)))
		_ = c.seen.Await(ctx, c.seen.Last().Time, time.Now().Add(wait), someWorks) // stalled has the result
	}
	return stall, stalled
}
