package period_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

func second(n int) time.Time { return origin.Add(time.Duration(n) * time.Second) }

// frozen starts a system that does not respond between two seconds.
func frozen(rate float64, from, to time.Duration) *lab {
	s := healthy(rate)
	s.freeze = from*time.Second + s.latency*2
	s.thaw = to * time.Second
	return start(s, rand.New(rand.NewPCG(1, 0)))
}

func (l *lab) settled(t *testing.T, from, to int) expect.Run {
	t.Helper()
	run, err := l.seen.Settled(t.Context(), second(from), second(to))
	require.NoError(t, err)
	return run
}

func TestATimeoutBelongsToThePeriodInWhichItsRequestWasDue(t *testing.T) {
	l := frozen(50, 4, 10)
	assert.Equal(t, "0%", judge(t, "errors < 1%", l.settled(t, 2, 4)).Measured)
	assert.Equal(t, "98%", judge(t, "errors < 1%", l.settled(t, 4, 5)).Measured, "no request has ended in this second")
	assert.Equal(t, "0%", judge(t, "errors < 1%", l.settled(t, 9, 11)).Measured, "the timeouts are from earlier")
}

func TestOpenRequestsPreventAPass(t *testing.T) {
	l := frozen(50, 4, 100)
	require.NoError(t, l.seen.SleepUntil(t.Context(), second(5)))
	run := l.seen.Period(second(2), second(5))
	r := judge(t, "errors < 1%", run)
	assert.Equal(t, expect.Unknown, r.Verdict)
	assert.Equal(t, "it depends on the requests that have not ended (49)", r.Why)
	assert.Equal(t, expect.Holds, judge(t, "errors < 50%", run).Verdict, "even if they all fail")
	assert.Equal(t, expect.Fails, judge(t, "p99 < 500ms", run).Verdict, "they are already older")
}

func TestTooFewRequestsAreUnknown(t *testing.T) {
	l := frozen(4, 100, 100)
	r := judge(t, "errors < 1%", l.settled(t, 1, 3))
	assert.Equal(t, expect.Unknown, r.Verdict)
	assert.Contains(t, r.Why, "too few requests: 8 of the 29 that this claim needs")
	assert.Equal(t, expect.Holds, judge(t, "errors < 5%", l.settled(t, 1, 3)).Verdict)
	assert.Equal(t, expect.Holds, judge(t, "errors < 1%", l.settled(t, 1, 9)).Verdict)
}

func TestALostSnapshotMakesOnlyItsPeriodUnknown(t *testing.T) {
	l := frozen(50, 100, 100)
	l.settled(t, 0, 4)
	l.missing = 1
	l.Wait(t.Context(), time.Time{}, nil)
	l.missing = 0
	assert.Contains(t, judge(t, "errors < 1%", l.settled(t, 3, 6)).Why, "are missing")
	assert.Equal(t, expect.Holds, judge(t, "errors < 1%", l.settled(t, 1, 3)).Verdict)
	assert.Equal(t, expect.Holds, judge(t, "errors < 1%", l.settled(t, 6, 8)).Verdict)
}

func TestAChartShowsAnOutageWhileItLasts(t *testing.T) {
	l := frozen(50, 4, 10)
	for _, s := range period.Chart(l.settled(t, 0, 12).Snapshots, origin, second(12)) {
		require.Len(t, s.Traffic, 1)
		want := 0.0
		if s.Time.After(second(4)) && !s.Time.After(second(8)) { // later requests get a response in time
			want = 50
		}
		assert.InDelta(t, want, s.Traffic[0].Errors["timeout"], 2, "at %v", s.Time.Sub(origin))
	}
}

func TestAConditionWaitsForEnoughRequests(t *testing.T) {
	for _, text := range []string{"errors < 1%", "errors < 1% for 2s"} {
		l := frozen(4, 100, 100)
		require.NoError(t, check.Until(t.Context(), l.seen, text, second(30), nil), text)
		assert.GreaterOrEqual(t, len(l.requests), 29, text)
	}
}

func TestAConditionIsNotMetBetweenAFreezeAndTheFirstTimeout(t *testing.T) {
	for _, text := range []string{"errors < 5%", "errors < 5% for 2s"} {
		l := frozen(50, 0, 100)
		assert.ErrorContains(t, check.Until(t.Context(), l.seen, text, second(10), nil), "does not reach", text)
	}
	l := frozen(50, 4, 100)
	require.NoError(t, l.seen.SleepUntil(t.Context(), second(4).Add(period.Step)))
	assert.ErrorIs(t, check.When(t.Context(), l.seen, "errors < 5%", second(10)), observe.ErrTimeout)
}
