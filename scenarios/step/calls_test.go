package step

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

var (
	hold  = inject("request api->payments --action hold-response")
	users = map[string]scripted.Reply{
		"quick":  {Takes: second},
		"slow":   {Takes: time.Hour},
		"failed": {Takes: 2 * second, Output: "503"},
		"unsent": {Takes: second, Err: errEngine},
	}
)

func send(workload string) Step { return Step{Send: &format.Send{Workload: workload}} }

func TestTheCallerOfAHeldRequestCanBeKilled(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		lab.touch = func(f *telemetry.Fault, _ time.Duration) { f.Held, f.Caller = 1, "api-2" }
		killCaller, release := inject("kill {caller}"), Step{Release: true}
		isUnknown := func(s Step, why string) {
			t.Helper()
			err := r.Do(t.Context(), s).Err
			assert.ErrorContains(t, err, why)
			assert.Equal(t, expect.Unknown, check.VerdictOf(err))
		}
		isUnknown(killCaller, "no step has awaited a request")
		do(t, r, hold, inject("pause db"), Step{Await: "held"}, killCaller, hold)
		isUnknown(killCaller, "no step has awaited a request")
		do(t, r, release)
		assert.Equal(t, []string{
			"request api->payments", "pause db", "kill api-2", "request api->payments", "heal f1 f4",
		}, lab.changes)
		assert.Equal(t, "{caller}", killCaller.Inject[1], "a scenario can be played again")
		isUnknown(release, "nothing to release")
		isUnknown(Step{Await: "held"}, "no fault on requests is active")
	})
}

func TestAwaitingAFaultTestsNothingUnlessItHits(t *testing.T) {
	type fault = telemetry.Fault
	for name, c := range map[string]struct {
		await string
		later fault // the latest fault, from the third second on
		takes time.Duration
		err   error
		why   string
	}{
		"hit":             {"hit", fault{Hits: 1}, 3 * second, nil, ""},
		"held":            {"held", fault{Held: 1}, 3 * second, nil, ""},
		"held is hit":     {"hit", fault{Held: 1}, 3 * second, nil, ""},
		"hit is not held": {"held", fault{Hits: 1}, 5 * second, ErrMissed, "has held no request within 5s"},
		"missed":          {"hit", fault{}, 5 * second, ErrMissed, "has hit no request within 5s"},
		"refused":         {"hit", fault{Refused: "TLS"}, 3 * second, ErrRefused, "impossible: TLS"},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			lab.touch = func(f *fault, elapsed time.Duration) {
				if f.ID == "f1" { // an earlier fault does not count
					f.Held = 1
				} else if elapsed >= 3*second {
					f.Hits, f.Held, f.Refused = c.later.Hits, c.later.Held, c.later.Refused
				}
			}
			do(t, r, hold, hold, send("quick"))
			err := r.Do(t.Context(), Step{Await: c.await, Within: seconds(5)}).Err
			assert.ErrorIs(t, err, c.err, name)
			assert.Equal(t, c.takes, lab.elapsed(), name)
			if c.err != nil {
				assert.ErrorContains(t, err, c.why, name)
				assert.Equal(t, expect.Unknown, check.VerdictOf(err), name)
			}
		})
	}
}

func TestAwaitingAFaultEndsIfNoRequestCanCome(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		lab.users = users
		do(t, r, hold, send("instant"), send("unsent"))
		assert.EqualError(t, r.Do(t.Context(), Step{Await: "hit"}).Err, "send: the engine is busy")
		assert.Less(t, lab.elapsed(), 2*second)
		lab.errs = map[string]error{"list": errEngine}
		assert.EqualError(t, r.Do(t.Context(), Step{Await: "hit"}).Err, "the engine is busy")
	})
}

func TestAwaitingResponses(t *testing.T) {
	for name, c := range map[string]struct {
		await     string
		workloads []string
		takes     time.Duration
		want      expect.Verdict
		says      string // the error, or else the output
	}{
		"a response":      {"response", []string{"quick"}, second, expect.Holds, ""},
		"a success":       {"success", []string{"quick"}, second, expect.Holds, ""},
		"any response":    {"response", []string{"failed", "quick"}, 2 * second, expect.Holds, "503"},
		"no success":      {"success", []string{"quick", "failed"}, 2 * second, expect.Fails, "request failed: 503"},
		"no response":     {"success", []string{"slow"}, time.Minute, expect.Unknown, "has not ended within 1m0s"},
		"it was not sent": {"success", []string{"unsent", "quick"}, second, expect.Unknown, "the engine is busy"},
		"no request":      {"response", nil, 0, expect.Unknown, "add a step with send"},
	} {
		withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
			lab.users = users
			for _, workload := range c.workloads {
				do(t, r, send(workload))
			}
			o := r.Do(t.Context(), Step{Await: c.await})
			assert.Equal(t, c.want, check.VerdictOf(o.Err), name)
			assert.Equal(t, c.takes, lab.elapsed(), name)
			if o.Err == nil {
				assert.Equal(t, c.says, o.Output, name)
			} else {
				assert.ErrorContains(t, o.Err, c.says, name)
			}
			assert.Equal(t, name == "no response", r.Changed(), name)
		})
	}
}

func TestUndoEndsTheRequestsInProgress(t *testing.T) {
	withLab(t, scripted.Healthy, func(t *testing.T, r *Runner, lab *fakeLab) {
		lab.users = users
		do(t, r, send("slow"), Step{Send: &format.Send{Workload: "slow", Operation: 2}})
		synctest.Wait()
		assert.ElementsMatch(t, []string{"send slow 1", "send slow 2"}, lab.changes)

		ctx, cancel := context.WithTimeout(t.Context(), second)
		defer cancel()
		assert.ErrorIs(t, r.Do(ctx, Step{Await: "response"}).Err, context.DeadlineExceeded)
		require.NoError(t, r.Undo(t.Context()))
		assert.Equal(t, second, lab.elapsed())
		assert.False(t, r.Changed())

		do(t, r, send("unsent"), Step{Wait: seconds(2)})
		assert.ErrorIs(t, r.Undo(t.Context()), errEngine, "no step has reported that")
	})
}
