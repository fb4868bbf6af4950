package check

import (
	"context"
	"encoding/json"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

const second = time.Second

// after returns what a lab has reported after some time.
func after(t *testing.T, elapsed time.Duration, script scripted.Script) *observe.Buffer {
	t.Helper()
	seen := scripted.Watch(t, script)
	time.Sleep(elapsed)
	synctest.Wait()
	return seen
}

// last returns the window that ends now, and may be extended to another length.
func last(length, longest time.Duration) Window {
	return Window{End: time.Now(), Length: length, Earliest: time.Now().Add(-longest)}
}

func expecting(texts ...string) Check { return Check{Expect: texts} }

func TestAClaimHoldsOnlyIfAllOfItsPartsDo(t *testing.T) {
	const holds, fails, unmeasured = "errors < 5%", "achieved > 900/s", "cpu{node=gone} < 1"
	pong, other := &format.Command{Match: "PONG"}, &format.Command{Match: "OK"}
	for name, c := range map[string]struct {
		claim    format.Claim
		want     expect.Verdict
		measured string // by the part that is reported
	}{
		"all hold":            {format.Claim{Expect: holds, And: "achieved > 9/s", Command: pong}, expect.Holds, "0%"},
		"expect fails":        {format.Claim{Expect: fails, And: holds}, expect.Fails, "200/s"},
		"and fails":           {format.Claim{Expect: holds, And: fails}, expect.Fails, "200/s"},
		"and is unknown":      {format.Claim{Expect: holds, And: unmeasured}, expect.Unknown, ""},
		"unknown, then fails": {format.Claim{Expect: unmeasured, And: fails}, expect.Fails, "200/s"},
		"two fail":            {format.Claim{Expect: fails, Command: other}, expect.Fails, "200/s"},
		"the command fails":   {format.Claim{Expect: holds, Command: other}, expect.Fails, "PONG"},
		"another output":      {format.Claim{Expect: holds, Prints: "MISS"}, expect.Fails, ""},
		"without its space":   {format.Claim{Prints: "^HIT$"}, expect.Holds, ""},
		"with its space":      {format.Claim{Prints: `^ HIT\n`}, expect.Holds, ""},
		"a broken pattern":    {format.Claim{Prints: "("}, expect.Unknown, ""},
		"a broken figure":     {format.Claim{Expect: "errors <"}, expect.Unknown, ""},
		"no part":             {format.Claim{}, expect.Unknown, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			lab := Lab{Seen: after(t, 3*second, scripted.Healthy), Nodes: scripted.Printing("PONG"), Printed: " HIT\n"}
			c.claim.Text = name
			got := lab.Judge(t.Context(), OfClaim(c.claim), last(2*second, 2*second))
			assert.Equal(t, c.want, got.Verdict, name)
			assert.Equal(t, c.measured, got.Measured, name)
			assert.Equal(t, name, got.Text)
		})
	}
}

func TestAWindowGrowsOnlyWhileItHasTooFewRequests(t *testing.T) {
	// A pass of errors < 1% needs 29 requests. This lab has 4 per second, and those of its first 10 seconds fail.
	sparse := func(elapsed time.Duration) *telemetry.Snapshot {
		if elapsed <= 10*second {
			return scripted.Requests(2, 2)
		}
		return scripted.Requests(2, 0)
	}
	recovered := scripted.FailingBetween(0, 8*second)
	for name, c := range map[string]struct {
		script               scripted.Script
		age, length, longest time.Duration
		want                 expect.Verdict
	}{
		"failures before it":     {recovered, 10 * second, 2 * second, time.Hour, expect.Holds},
		"failures in it":         {recovered, 10 * second, 3 * second, 0, expect.Fails},
		"at least a second":      {scripted.FailingBetween(0, 9500*time.Millisecond), 10 * second, 0, 0, expect.Fails},
		"it may not grow":        {sparse, 18 * second, 2 * second, 2 * second, expect.Unknown},
		"it grows far enough":    {sparse, 18 * second, 2 * second, time.Hour, expect.Holds},
		"it grows into failures": {sparse, 16 * second, 2 * second, time.Hour, expect.Fails},
		"it stops at its limit":  {sparse, 16 * second, 2 * second, 6 * second, expect.Unknown},
	} {
		synctest.Test(t, func(t *testing.T) {
			lab := Lab{Seen: after(t, c.age, c.script)}
			got := lab.Judge(t.Context(), expecting("errors < 1%"), last(c.length, c.longest))
			assert.Equal(t, c.want, got.Verdict, "%s: %s", name, got.Why)
		})
	}
}

func TestOnlyAFailureThatABusyMachineExplainsIsUnknown(t *testing.T) {
	busy := func(time.Duration) *telemetry.Snapshot {
		s := scripted.Requests(100, 0)
		s.Waited = 0.02
		return s
	}
	synctest.Test(t, func(t *testing.T) {
		lab := Lab{Seen: after(t, 3*second, busy)}
		judge := func(text string) Result { return lab.Judge(t.Context(), expecting(text), last(2*second, 0)) }
		assert.Equal(t, expect.Unknown, judge("achieved > 210/s").Verdict)
		assert.Contains(t, judge("achieved > 210/s").Why, hostload.Mark)
		assert.True(t, judge("achieved > 210/s").Busy)
		assert.False(t, judge("achieved > 900/s").Busy)
		assert.Equal(t, expect.Fails, judge("achieved > 900/s").Verdict)
		assert.Equal(t, expect.Holds, judge("achieved < 210/s").Verdict)
		assert.Equal(t, expect.Fails, judge("achieved < 195/s").Verdict, "waiting adds no responses")
	})
}

func TestAwaitRepeatsChecksUntilAllHoldOrPatienceEnds(t *testing.T) {
	const window, patience = 2 * second, 10 * second
	served, missed := expecting("errors < 1%"), Check{Match: "MISS"}
	holds, fails := expect.Holds, expect.Fails
	for name, c := range map[string]struct {
		script scripted.Script
		checks []Check
		want   []expect.Verdict
		takes  float64 // seconds
	}{
		"at once":         {scripted.Healthy, []Check{served}, []expect.Verdict{holds}, 2.5},
		"after a while":   {scripted.FailingBetween(0, 5*second), []Check{served}, []expect.Verdict{holds}, 7},
		"never":           {scripted.FailingBetween(0, time.Hour), []Check{served}, []expect.Verdict{fails}, 12.5},
		"an output stays": {scripted.Healthy, []Check{missed, served}, []expect.Verdict{fails, holds}, 2.5},
		"each in its time": {scripted.FailingBetween(0, 5*second), []Check{served, expecting("errors > 90%")},
			[]expect.Verdict{holds, fails}, 12.5},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			results, err := Lab{Seen: scripted.Watch(t, c.script)}.Await(t.Context(), c.checks, window, patience)
			require.NoError(t, err, name)
			var got []expect.Verdict
			for _, r := range results {
				got = append(got, r.Verdict)
			}
			assert.Equal(t, c.want, got, name)
			assert.InDelta(t, c.takes, time.Since(start).Seconds(), 1, name)
		})
	}
}

func TestAwaitCountsEarlierTimeOnlyIfItIsToldTo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		lab := Lab{Seen: after(t, 10*second, scripted.Healthy)}
		await := func() time.Duration {
			begin := time.Now()
			results, err := lab.Await(t.Context(), []Check{expecting("errors < 1%")}, 3*second, 0)
			require.NoError(t, err)
			require.True(t, Hold(results...))
			return time.Since(begin)
		}
		assert.GreaterOrEqual(t, await(), 3*second)
		lab.Since = start
		assert.Zero(t, await())
	})
}

func TestAwaitTellsWhyItCouldNotJudge(t *testing.T) {
	failing := scripted.FailingBetween(0, time.Hour)
	interrupted := errors.New("interrupted")
	synctest.Test(t, func(t *testing.T) {
		await := func(ctx context.Context, seen *observe.Buffer) error {
			_, err := Lab{Seen: seen}.Await(ctx, []Check{expecting("errors < 1%")}, 2*second, time.Hour)
			return err
		}
		assert.ErrorIs(t, await(t.Context(), observe.New(observe.RealTime{})), observe.ErrSilent)
		for _, end := range []time.Duration{second, 5 * second} {
			start := time.Now()
			assert.ErrorIs(t, await(t.Context(), scripted.Watch(t, failing.LostAfter(end))), observe.ErrLost)
			assert.Less(t, time.Since(start), time.Minute, "patience is of no use without a lab")
		}
		ctx, cancel := context.WithTimeoutCause(t.Context(), 5*second, interrupted)
		defer cancel()
		assert.ErrorIs(t, await(ctx, scripted.Watch(t, failing)), interrupted)
	})
}

func TestAStoredBasisGivesTheSameResultWithoutTheLab(t *testing.T) {
	checks := []Check{
		expecting("errors < 1%"), // its window has to grow
		expecting("achieved > 1/s", "", "errors > 50%"),
		{Command: &format.Command{Exit: 3, Number: between(1, 9)}},
		{Match: "HIT"},
	}
	sparse := func(time.Duration) *telemetry.Snapshot { return scripted.Requests(2, 0) }
	for _, reply := range []scripted.Reply{{Output: "7", Exit: 3}, {Err: errors.New("disk full")}} {
		synctest.Test(t, func(t *testing.T) {
			stored := make([][]byte, len(checks))
			nodes := &scripted.Nodes{Replies: []scripted.Reply{reply}}
			lab := Lab{Seen: scripted.Watch(t, sparse), Nodes: nodes, Printed: "HIT"}
			lab.Keep = func(nth int, b Basis) {
				var err error
				stored[nth], err = json.Marshal(b)
				require.NoError(t, err)
			}
			results, err := lab.Await(t.Context(), checks, 2*second, 10*second)
			require.NoError(t, err)
			require.True(t, Hold(results[0], results[3]))
			for i, c := range checks {
				var b Basis
				require.NoError(t, json.Unmarshal(stored[i], &b))
				assert.Equal(t, results[i], b.Judge(t.Context(), c))
				c.Expect = append([]string{"errors < 9%"}, c.Expect...)
				assert.Equal(t, "the observations are those of another check", b.Judge(t.Context(), c).Why)
			}
		})
	}
}
