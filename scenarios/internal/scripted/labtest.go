// Package scripted is a scripted lab for the tests of the judges. Its time is that of testing/synctest.
package scripted

import (
	"context"
	"io"
	"iter"
	"slices"
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Interval is the time between two Snapshots.
const Interval = 500 * time.Millisecond

// Script returns the Snapshot of the Interval that ends at some time after the start. With nil, the lab is lost.
type Script func(elapsed time.Duration) *telemetry.Snapshot

// Watch starts a lab, and observes it until the test ends. It must be called in a synctest bubble.
func Watch(t *testing.T, script Script) *observe.Buffer {
	t.Helper()
	start := time.Now()
	stream := func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
		return func(yield func(telemetry.Snapshot, error) bool) {
			for stoppable.Sleep(ctx, Interval) == nil {
				s := script(time.Since(start))
				if s == nil || !yield(stamped(*s, start), nil) {
					return
				}
			}
		}
	}
	seen := observe.Watch(t.Context(), observe.SourceFunc(stream), observe.Options{})
	t.Cleanup(seen.Close)
	return seen
}

// stamped adds the times to a Snapshot. Its requests were due evenly over the Interval, and those in flight were due
// at the start.
func stamped(s telemetry.Snapshot, start time.Time) telemetry.Snapshot {
	s.Time, s.Window = time.Now(), Interval
	to := s.Time.Sub(start).Milliseconds()
	from := to - Interval.Milliseconds()
	for i, t := range s.Traffic {
		groups := []due.Group{
			{First: from, Last: to - 1, Count: t.Completed - t.Failed},
			{First: from, Last: to - 1, Count: t.Failed, Error: "refused"},
		}
		groups = slices.DeleteFunc(groups, func(g due.Group) bool { return g.Count == 0 })
		s.Traffic[i].Since = s.Time.Add(-Interval)
		s.Traffic[i].Due = &due.Report{Start: start, From: from, To: to, Ended: groups}
		if t.InFlight > 0 {
			s.Traffic[i].Due.Open = []due.Group{{Count: uint64(t.InFlight)}}
		}
	}
	return s
}

// Requests returns a Snapshot in which some requests of one workload have ended, and some of those have failed.
func Requests(ended, failed uint64) *telemetry.Snapshot {
	perSecond := func(n uint64) float64 { return float64(n) / Interval.Seconds() }
	return &telemetry.Snapshot{Traffic: []telemetry.Traffic{{
		Workload: "shop", Completed: ended, Failed: failed,
		Asked: perSecond(ended), Achieved: perSecond(ended), Succeeded: perSecond(ended - failed),
	}}}
}

// Healthy is a lab that answers 200 requests per second.
func Healthy(time.Duration) *telemetry.Snapshot { return Requests(100, 0) }

// FailingBetween is like Healthy, but all requests fail that end after from, and no later than to.
func FailingBetween(from, to time.Duration) Script {
	return func(elapsed time.Duration) *telemetry.Snapshot {
		if elapsed > from && elapsed <= to {
			return Requests(100, 100)
		}
		return Healthy(elapsed)
	}
}

// LostAfter is like a script, but its stream ends at some time.
func (s Script) LostAfter(end time.Duration) Script {
	return func(elapsed time.Duration) *telemetry.Snapshot {
		if elapsed > end {
			return nil
		}
		return s(elapsed)
	}
}

// Reply is what a command does.
type Reply struct {
	Output string
	Exit   int
	Err    error
	Takes  time.Duration
}

// Nodes answers commands with its Replies, in order, and then repeats the last one.
type Nodes struct {
	Replies []Reply
	Runs    int
}

// Printing returns Nodes whose commands succeed with these outputs.
func Printing(outputs ...string) *Nodes {
	n := &Nodes{}
	for _, output := range outputs {
		n.Replies = append(n.Replies, Reply{Output: output})
	}
	return n
}

// Run implements check.Nodes.
func (n *Nodes) Run(ctx context.Context, _ string, _ []string, _ string, output io.Writer) (int, error) {
	reply := n.Replies[min(n.Runs, len(n.Replies)-1)]
	n.Runs++
	if err := stoppable.Sleep(ctx, reply.Takes); err != nil {
		return 0, err
	}
	if _, err := io.WriteString(output, reply.Output); err != nil {
		return 0, err
	}
	return reply.Exit, reply.Err
}
