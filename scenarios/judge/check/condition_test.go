package check

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func TestWhenCountsWhatHappenedBeforeIt(t *testing.T) {
	for condition, c := range map[string]struct {
		takes time.Duration
		err   error
	}{
		"errors > 50% for 3s": {0, nil},
		"errors > 50% for 7s": {2 * second, nil},
		"errors < 50%":        {3*second + scripted.Interval, nil},
		"errors > 50% for 9s": {10 * second, observe.ErrTimeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			seen := after(t, 5*second, scripted.FailingBetween(0, 8*second))
			start := time.Now()
			assert.ErrorIs(t, When(t.Context(), seen, condition, start.Add(10*second)), c.err, condition)
			assert.Equal(t, c.takes, time.Since(start), condition)
		})
	}
}

func TestUntilCountsOnlyWhatIsMeasuredAfterIt(t *testing.T) {
	flapping := func(elapsed time.Duration) *telemetry.Snapshot {
		if elapsed%(2*second) == 0 {
			return scripted.Requests(100, 10)
		}
		return scripted.Requests(100, 0)
	}
	sparse := func(time.Duration) *telemetry.Snapshot { return scripted.Requests(2, 0) }
	recovering, down := scripted.FailingBetween(0, 8*second), scripted.FailingBetween(0, time.Hour)
	for name, c := range map[string]struct {
		script    scripted.Script
		condition string
		takes     time.Duration
		want      expect.Verdict
		why       string
	}{
		"true already":          {scripted.Healthy, "errors < 5%", second, expect.Holds, ""},
		"true for long":         {scripted.Healthy, "errors < 5% for 3s", 3 * second, expect.Holds, ""},
		"a rate":                {scripted.Healthy, "achieved > 9/s for 2s", 2 * second, expect.Holds, ""},
		"a recovery":            {recovering, "errors < 5%", 4 * second, expect.Holds, ""},
		"a lasting recovery":    {recovering, "errors < 5% for 3s", 6 * second, expect.Holds, ""},
		"few requests":          {sparse, "errors < 1%", 7*second + scripted.Interval, expect.Holds, ""},
		"few requests, lasting": {sparse, "errors < 1% for 2s", 7*second + scripted.Interval, expect.Holds, ""},
		"too few requests":      {sparse, "errors < 0.1%", 10 * second, expect.Unknown, "requests"},
		"no recovery":           {down, "errors < 5%", 10 * second, expect.Fails, "reach errors < 5%: measured 100%"},
		"true only on average":  {flapping, "errors < 9% for 4s", 10 * second, expect.Fails, "% overall, but"},
		"a lost lab":            {down.LostAfter(7 * second), "errors < 5%", 5 * second / 2, expect.Unknown, ""},
	} {
		synctest.Test(t, func(t *testing.T) {
			seen := after(t, 5*second, c.script)
			start := time.Now()
			err := Until(t.Context(), seen, c.condition, start.Add(10*second+time.Millisecond), nil)
			assert.Equal(t, c.want, VerdictOf(err), "%s: %v", name, err)
			assert.Equal(t, c.takes, time.Since(start).Truncate(scripted.Interval), name)
			if c.why != "" {
				assert.ErrorContains(t, err, c.why, name)
			}
		})
	}
}

func TestUntilIgnoresAReportThatBeganBeforeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		seen := after(t, 5*second+time.Millisecond, scripted.FailingBetween(0, 6*second))
		err := Until(t.Context(), seen, "errors > 50% for 600ms", time.Now().Add(10*second), nil)
		assert.Equal(t, expect.Fails, VerdictOf(err), "only half a second of failures was measured after the call")
	})
}

func TestUntilGoesOnWhileItsCallerObjects(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		seen, start := scripted.Watch(t, scripted.Healthy), time.Now()
		early := errors.New("a node is still starting")
		object := func(s telemetry.Snapshot) error {
			if s.Time.Sub(start) < 5*second {
				return early
			}
			return nil
		}
		assert.ErrorIs(t, Until(t.Context(), seen, "errors < 5%", start.Add(3*second), object), early)
		assert.NoError(t, Until(t.Context(), seen, "errors < 5%", start.Add(time.Minute), object))
		assert.Equal(t, 5*second, time.Since(start))
	})
}

func TestAConditionNeedsMeasurementsAndAValidText(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		silent, deadline := observe.New(observe.RealTime{}), time.Now().Add(time.Minute)
		assert.ErrorContains(t, When(t.Context(), silent, "erors < 5%", deadline), "erors")
		assert.ErrorContains(t, Until(t.Context(), silent, "erors < 5%", deadline, nil), "erors")
		assert.Equal(t, expect.Unknown, VerdictOf(Until(t.Context(), silent, "errors < 5%", deadline, nil)))
	})
}
