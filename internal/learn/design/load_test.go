package design

import (
	"context"
	"io"
	"iter"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// waitingSite is a fakeSite whose programs wait for a processor. Each check takes four seconds.
type waitingSite struct {
	*fakeSite
	waited float64
}

func (w waitingSite) Run(ctx context.Context, node string, command []string, in string, out io.Writer) (int, error) {
	time.Sleep(4 * time.Second)
	return w.fakeSite.Run(ctx, node, command, in, out)
}

func (w waitingSite) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, 500*time.Millisecond) == nil {
			if !yield(telemetry.Snapshot{Time: time.Now(), Window: 500 * time.Millisecond, Waited: w.waited}, nil) {
				return
			}
		}
	}
}

func firstRound(t *testing.T, on *fakeSite, waited float64) (first Objective, counted int) {
	s := sessionOf(t, waitingSite{on, waited}, "shop", Example{Folder: "solution/edge-cache"})
	result, counted := run(t, s, 1)
	return result.Rounds[0].Objectives[0], counted
}

func TestABusierMachineDoesNotTurnAFailureIntoPoints(t *testing.T) {
	for waited, want := range map[float64]expect.Verdict{0: expect.Fails, 0.02: expect.Fails, 0.05: expect.Unknown} {
		synctest.Test(t, func(t *testing.T) {
			bad := reply{1, "100 % of the requests fail"}
			o, counted := firstRound(t, &fakeSite{replies: map[string][]reply{"serve": {bad, bad}}}, waited)
			assert.Equal(t, want, o.Verdict)
			assert.Zero(t, counted)
		})
	}
}

func TestAWrongHostNameIsNotBlamedOnTheMachine(t *testing.T) {
	for _, waited := range []float64{0, 0.05} {
		synctest.Test(t, func(t *testing.T) {
			on := &fakeSite{always: map[string]string{"serve": "no request has ever worked\ncause: wiring"}}
			o, _ := firstRound(t, on, waited)
			assert.Equal(t, expect.Fails, o.Verdict)
			assert.Contains(t, o.Detail, "connect() failed")
		})
	}
}

func TestLatenessWithAndWithoutAFaultIsUnknownIfTheLabHasWaited(t *testing.T) {
	for waited, want := range map[float64]expect.Verdict{0: expect.Fails, 0.02: expect.Unknown} {
		synctest.Test(t, func(t *testing.T) {
			on := waitingSite{&fakeSite{always: map[string]string{"survived": "half fail"}}, waited}
			s := sessionOf(t, on, "shop", Example{Folder: "solution/edge-cache"})
			var shown strings.Builder
			s.con = console.New(nil, &shown, &shown)
			result, _ := run(t, s, 3)
			assert.Equal(t, want, result.Rounds[0].Verdict)
			assert.Equal(t, waited > 0, strings.Contains(shown.String(), "again: one miss may be chance, try 2 of 3"))
			assert.Regexp(t, `(?m)^- .*\s+not tried after a failure`, shown.String())
		})
	}
}
