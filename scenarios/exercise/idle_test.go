package exercise

import (
	"context"
	"io"
	"iter"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// pipeline is a lab whose functions call redis-1, but not before some time has passed. Its commands print 0.
type pipeline struct {
	sandbox
	pause time.Duration
	asked atomic.Bool // a command has sent a request from functions to redis-1
}

func (p *pipeline) Run(ctx context.Context, node string, command []string, user string, out io.Writer) (int, error) {
	p.asked.Store(node == "functions")
	return p.sandbox.Run(ctx, "redis-1", command, user, out)
}

func (p *pipeline) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		begin := time.Now()
		for s, err := range p.sandbox.Snapshots(ctx) {
			requests := &telemetry.Requests{}
			asked := p.asked.Swap(false)
			if asked || time.Since(begin) > p.pause {
				requests.Latest.Ended = 3
			}
			s.Busy = new(0.1)
			s.Nodes = append(s.Nodes, telemetry.Node{Name: "functions", Role: "pipeline"})
			s.Links = []telemetry.Link{
				{From: "functions", To: "redis-1", Declared: true, Observed: true, Requests: requests},
			}
			if !yield(s, err) {
				return
			}
		}
	}
}

func TestACountOfZeroHoldsOnlyIfTheWorkWasSeen(t *testing.T) {
	const holds, unknown = expect.Holds, expect.Unknown
	const second = workload.Duration(time.Second)
	ex := format.Exercise{Edit: &format.Edit{Checks: []format.Check{
		{Text: "all work is finished", Command: &format.Command{Node: "redis-1", Run: []string{"http://functions/"}}},
		{Text: "nobody is on the list twice",
			Command: &format.Command{Node: "redis-1", Number: &format.Range{Max: new(0.0)}}},
		{Text: "nothing waits", Expect: "max(stat:in_queue{node=redis-1}) < 1", Window: second},
		{Text: "users are served", Expect: "errors < 50%", Window: second},
		{Text: "nobody is missing", Command: &format.Command{Node: "functions", Run: []string{"http://redis-1/"}}},
	}}}
	for name, c := range map[string]struct {
		pause time.Duration
		want  []expect.Verdict
	}{
		"the function works": {0, []expect.Verdict{holds, holds, holds, holds, holds}},
		"its users are rare": {7 * time.Second, []expect.Verdict{holds, holds, holds, holds, holds}},
		"a syntax error":     {time.Hour, []expect.Verdict{unknown, unknown, unknown, holds, unknown}},
	} {
		result, _ := timed(t, &pipeline{pause: c.pause}, ex, "", Options{Folder: fstest.MapFS{}})
		for i, want := range c.want {
			require.Equal(t, want, result.Checks[i].Verdict, "%s: %+v", name, result.Checks[i])
			if want == unknown {
				require.Contains(t, result.Checks[i].Why, "redis-1 has served no request of functions")
			}
		}
		require.Empty(t, result.Strain, name)
	}
}
