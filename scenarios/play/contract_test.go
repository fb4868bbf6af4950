package play

import (
	"context"
	"fmt"
	"iter"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *sandbox }
)

func TestAScenarioKeepsTheContractOfTrials(t *testing.T) {
	trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
		fake := newSandbox()
		longer := strings.ReplaceAll(shardLoss, "for: 5s", "for: 10s")
		around := disturbed{lab.Around(fake, fake.Snapshots), inner{fake}}
		run, err := Run(t.Context(), around, decode(t, longer), Options{})
		if err != nil {
			return expect.Unknown, err.Error()
		}
		return run.Verdict, fmt.Sprint(run.Error, run.Expectations)
	})
}

// expiring is a lab whose faults end when their time is up.
type expiring struct {
	*sandbox
	timer *time.Timer
}

func (e *expiring) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	e.timer.Reset(spec.For)
	return e.sandbox.Inject(ctx, spec)
}

func (e *expiring) RenewFaults(_ context.Context, lease time.Duration, _ ...string) error {
	e.timer.Reset(lease)
	return nil
}

func TestAFaultOutlastsAStepThatOverrunsItsPhase(t *testing.T) {
	const overrun = `
version: 1
title: The shop survives without its database
lab: .
phases:
  - name: prepare
    for: 2s
    steps:
      - {inject: [kill, db]}
      - {run: {node: tools, run: [migrate], timeout: 20m}}
  - {name: outage, for: 5s}
expect:
  - errors < 1% during outage
`
	synctest.Test(t, func(t *testing.T) {
		lab := &expiring{sandbox: newSandbox()}
		lab.timer = time.AfterFunc(time.Hour, func() { _ = lab.HealAll(t.Context()) })
		defer lab.timer.Stop()
		lab.commands = func([]string) (string, int) {
			time.Sleep(10 * time.Minute)
			return "", 0
		}

		run, err := Run(t.Context(), lab, decode(t, overrun), Options{})

		require.NoError(t, err)
		require.Empty(t, run.Error)
		require.Equal(t, expect.Fails, run.Expectations[0].Verdict)
	})
}

// starved is a lab on a machine that is far too busy.
type starved struct{ *sandbox }

func (s starved) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for now, err := range s.sandbox.Snapshots(ctx) {
			now.Waited = 0.2
			if !yield(now, err) {
				return
			}
		}
	}
}

func TestABusyMachineSpoilsOnlyTheExpectationsThatItCanExplain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		text := strings.Replace(shardLoss, "errors > 20%", "errors > 90%", 1) + "  - p99 < 2ms during steady\n"

		run, err := Run(t.Context(), starved{newSandbox()}, decode(t, text), Options{})

		require.NoError(t, err)
		require.Equal(t, expect.Holds, run.Expectations[0].Verdict)
		require.Equal(t, expect.Fails, run.Expectations[1].Verdict, "waiting does not make requests succeed")
		require.Equal(t, expect.Unknown, run.Expectations[3].Verdict)
		require.Contains(t, run.Expectations[3].Why, hostload.Mark)
	})
}
