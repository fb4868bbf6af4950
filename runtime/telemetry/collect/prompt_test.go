package collect_test

import (
	"context"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// slowInterval is so long that a Snapshot which comes earlier cannot be a regular one.
const slowInterval = time.Minute

// watchSlowly calls test in a bubble with a fake clock. next returns the next Snapshot, and how long it took to come.
func watchSlowly(t *testing.T, prompt bool, test func(l *lab, next func() (telemetry.Snapshot, time.Duration))) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		l, o := newLab(t), options()
		o.Prompt, o.Interval = prompt, slowInterval
		pull, stop := iter.Pull2(collect.Watch(t.Context(), l, o))
		defer l.sessions.Wait()
		defer stop()
		test(l, func() (telemetry.Snapshot, time.Duration) {
			began := time.Now()
			s, err, _ := pull()
			require.NoError(t, err)
			return s, time.Since(began)
		})
	})
}

// injectLoss does what `fault inject` does to a lab: it adds a fault, and closes its connection to the wire.
func (l *lab) injectLoss() {
	l.mu.Lock()
	l.records = []wire.Record{{ID: "f1", Kind: "loss", Target: "redis"}}
	l.mu.Unlock()
	l.events <- engine.Event{Kind: engine.KindContainer, Action: "exec_die", ID: "wire"}
}

func TestAPromptWatcherSeesTheLabAFaultAndADeadNodeWithoutWaitingForATick(t *testing.T) {
	watchSlowly(t, true, func(l *lab, next func() (telemetry.Snapshot, time.Duration)) {
		s, took := next()
		require.Equal(t, "ok", source(s, "wire").State)
		require.Less(t, took, slowInterval/10)

		l.injectLoss()
		s, took = next()
		require.Len(t, s.Faults, 1)
		require.Less(t, took, slowInterval/10)

		l.mu.Lock()
		l.state.Containers[0].Phase = engine.PhaseExited
		l.mu.Unlock()
		l.events <- engine.Event{Kind: engine.KindContainer, Action: "die", ID: "redis"}
		s, took = next()
		require.Equal(t, engine.PhaseExited, node(s, "redis").Phase)
		require.Less(t, took, slowInterval/10)

		l.injectLoss() // the same fault again
		_, took = next()
		require.Greater(t, took, slowInterval/2, "nothing has changed")
	})
}

func TestAMeasurementGetsOnlyRegularSnapshots(t *testing.T) {
	watchSlowly(t, false, func(l *lab, next func() (telemetry.Snapshot, time.Duration)) {
		_, took := next()
		require.Equal(t, slowInterval, took)

		l.injectLoss()
		s, took := next()
		require.Len(t, s.Faults, 1)
		require.Equal(t, slowInterval, took)
	})
}

func TestANewWireIsReadAsSoonAsItRuns(t *testing.T) {
	watchSlowly(t, true, func(l *lab, next func() (telemetry.Snapshot, time.Duration)) {
		next()

		l.kill("wire")
		l.remove("wire")
		l.add("wire2", "ddsctl-wire", "", engine.HelperWire)
		l.events <- engine.Event{Kind: engine.KindContainer, Action: "start", ID: "wire2"}
		s, took := next()

		l.mu.Lock()
		connections := len(l.streams)
		l.mu.Unlock()
		require.Equal(t, 1, connections, "to the new wire")
		require.Equal(t, "ok", source(s, "wire").State)
		require.Less(t, took, collect.DefaultInterval, "it does not sit out the pause between two attempts")
	})
}

func TestALentConnectionIsUsedAndStaysOpen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, o := newLab(t), options()
		lent, err := helper.Dial(t.Context(), l, "demo", engine.HelperWire)
		require.NoError(t, err)
		o.Wire = func(context.Context) (*control.Client, error) { return lent, nil }

		for s, err := range collect.Watch(t.Context(), l, o) {
			require.NoError(t, err)
			require.Equal(t, "ok", source(s, "wire").State)
			break
		}

		require.Len(t, l.streams, 1, "connections to the wire")
		_, err = wire.NewClient(lent).Records(t.Context())
		require.NoError(t, err)
		require.NoError(t, lent.Close())
		l.sessions.Wait()
	})
}
