package invariant

import (
	"context"
	"errors"
	"math"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

type reply = scripted.Reply

var (
	noLoss = format.Invariant{Name: "no loss", Command: &format.Command{Number: &format.Range{Max: new(2.0)}}}
	saysOK = format.Invariant{Name: "says ok", Command: &format.Command{Node: "db", Match: "^ok"}}

	noEngine = reply{Err: errors.New("the engine is gone")}
)

// labWith returns a lab whose commands give these replies.
func labWith(replies ...reply) Lab {
	return Lab{
		Seen: observe.New(observe.RealTime{}), Nodes: &scripted.Nodes{Replies: replies},
		DefaultWithin: 5 * time.Second,
	}
}

func prints(outputs ...string) []reply { return scripted.Printing(outputs...).Replies }

func TestACommandBecomesAReading(t *testing.T) {
	endless := math.Inf(1)
	for name, c := range map[string]struct {
		invariant format.Invariant
		reply     reply
		want      Reading
	}{
		"in range":     {noLoss, reply{Output: "1"}, Reading{Counted: true, Number: 1, Measured: "1"}},
		"out of range": {noLoss, reply{Output: "7"}, Reading{Counted: true, Number: 7, Excess: 5, Measured: "7"}},
		"no number":    {noLoss, reply{Output: "many"}, Reading{Excess: endless, Measured: "many"}},
		"a match":      {saysOK, reply{Output: "ok password=hunter2\nmore"}, Reading{Measured: "ok password=xxxxx"}},
		"silence":      {saysOK, reply{}, Reading{Excess: endless, Measured: "no output"}},
		"an exit code": {saysOK, reply{Output: "password=hunter2", Exit: 2},
			Reading{Excess: endless, Measured: "exit code 2: password=xxxxx"}},
		"a dead node": {saysOK, reply{Err: engine.ErrConflict},
			Reading{Excess: endless, Measured: "db is not running, so the check cannot look at it: " +
				"its log may have the reason"}},
		"no engine": {saysOK, noEngine, Reading{Err: noEngine.Err}},
	} {
		c.want.Output = c.reply.Output
		assert.Equal(t, c.want, labWith(c.reply).Read(t.Context(), c.invariant, time.Time{}), name)
	}
}

func TestAFigureIsReadOverItsWindow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := Lab{Seen: scripted.Watch(t, scripted.FailingBetween(0, 8*time.Second))}
		time.Sleep(10*time.Second + time.Millisecond)
		read := func(text string, window time.Duration) Reading {
			return lab.Read(t.Context(), format.Invariant{Expect: text, Window: workload.Duration(window)}, time.Now())
		}
		assert.Equal(t, Reading{Measured: "0%"}, read("errors < 5%", 0))
		assert.Equal(t, Reading{Excess: 1, Measured: "50%"}, read("errors < 5%", 4*time.Second))
		assert.Error(t, read("cpu{node=gone} < 1", 0).Err)
	})
}

func TestAReadingNamesAnEarlierViolation(t *testing.T) {
	now := Reading{Excess: 2, Measured: "4"}
	assert.Equal(t, "4", now.Since(Reading{Measured: "0"}))
	assert.Equal(t, "4, and 3 before the fault", now.Since(Reading{Excess: 1, Measured: "3"}))
}

func TestAwaitEndsWhenTheInvariantIsNoWorseOrItsTimeIsOver(t *testing.T) {
	for name, c := range map[string]struct {
		replies       []reply
		before        Reading
		within, takes time.Duration
		want          string
	}{
		"at once":             {prints("0"), Reading{}, 0, 0, "0"},
		"it catches up":       {prints("9", "5", "2", "9"), Reading{}, 0, 2 * time.Second, "2"},
		"as broken as before": {prints("9", "5", "2"), Reading{Counted: true, Excess: 3}, 0, time.Second, "5"},
		"never":               {prints("9", "8"), Reading{}, 0, 5 * time.Second, "8"},
		"its own time":        {prints("9"), Reading{}, 1500 * time.Millisecond, 1500 * time.Millisecond, "9"},
		"unmeasured at first": {[]reply{noEngine, {Output: "0"}}, Reading{}, 0, time.Second, "0"},
	} {
		synctest.Test(t, func(t *testing.T) {
			i, start := noLoss, time.Now()
			i.Within = workload.Duration(c.within)
			got := labWith(c.replies...).Await(t.Context(), i, c.before, start)
			assert.NoError(t, got.Err, name)
			assert.Equal(t, c.want, got.Measured, name)
			assert.Equal(t, c.takes, time.Since(start), name)
		})
	}
}

func TestABaselineIsTheBestReading(t *testing.T) {
	for name, c := range map[string]struct {
		replies []reply
		takes   time.Duration
		want    string
	}{
		"it holds":              {prints("2", "0"), 0, "2"},
		"work in progress":      {prints("3", "1"), time.Second, "1"},
		"broken already":        {prints("7", "4", "9"), 5 * time.Second, "4"},
		"unmeasured at first":   {[]reply{noEngine, {Output: "7"}}, 5 * time.Second, "7"},
		"unmeasured in the end": {[]reply{{Output: "7"}, noEngine}, 5 * time.Second, "7"},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			got := labWith(c.replies...).Baseline(t.Context(), noLoss, start)
			assert.NoError(t, got.Err, name)
			assert.Equal(t, c.want, got.Measured, name)
			assert.Equal(t, c.takes, time.Since(start), name)
		})
	}
}

func TestAnInterruptedMeasurementIsNoViolation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := labWith(prints("9")...)
		soon := func() context.Context {
			ctx, cancel := context.WithTimeout(t.Context(), 1500*time.Millisecond)
			t.Cleanup(cancel)
			return ctx
		}
		assert.ErrorIs(t, lab.Await(soon(), noLoss, Reading{}, time.Now()).Err, context.DeadlineExceeded)
		assert.ErrorIs(t, lab.Baseline(soon(), noLoss, time.Now()).Err, context.DeadlineExceeded)
	})
}

func TestRequireAcceptsABrokenInvariantButNotAnUnmeasurableOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		both := []format.Invariant{saysOK, noLoss}
		readings, err := labWith(prints("7")...).Require(t.Context(), both)
		require.NoError(t, err)
		assert.False(t, readings[0].Usable())
		assert.Equal(t, Reading{Counted: true, Number: 7, Excess: 5, Measured: "7", Output: "7"}, readings[1])

		_, err = labWith(prints("ok")...).Require(t.Context(), both)
		assert.ErrorContains(t, err, `"no loss" cannot be measured: its command prints no number (ok)`)
		_, err = labWith(noEngine).Require(t.Context(), both[1:])
		assert.ErrorContains(t, err, `"no loss" cannot be measured: the engine is gone`)

		lab := Lab{Seen: scripted.Watch(t, scripted.FailingBetween(0, time.Hour))}
		time.Sleep(3 * time.Second)
		readings, err = lab.Require(t.Context(), []format.Invariant{{Expect: "errors < 5%"}})
		require.NoError(t, err)
		assert.False(t, readings[0].Usable())
	})
}
