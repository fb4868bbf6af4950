package fault

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// concealing returns a world with a hidden fault on a node and one on a link, and its shape before them.
func concealing(t *testing.T) (w *world, c *Curtain, healthy string) {
	w = newWorld()
	healthy = w.shape()
	c, err := w.injector().Curtain(t.Context())
	require.NoError(t, err)
	for _, spec := range []Spec{{Kind: "pause", Targets: []string{"redis-2"}}, {Kind: "cut", Targets: []string{"proxy->redis-1"}}} {
		_, err = c.Inject(t.Context(), spec)
		require.NoError(t, err)
	}
	require.Equal(t, engine.PhasePaused, w.nodes["r2"].Phase)
	require.Len(t, w.states, 1)
	return w, c, healthy
}

func TestOnlyVisibleFaultsAreListedAndOutliveACurtain(t *testing.T) {
	w, c, _ := concealing(t)
	own, err := w.injector().Inject(t.Context(), Spec{Kind: "pause", Targets: []string{"redis-3"}})
	require.NoError(t, err)
	require.Equal(t, "f1", own[0].ID, "no gap in the numbers tells how many faults are hidden")
	listed, err := w.injector().List(t.Context())
	require.NoError(t, err)
	require.Equal(t, own, listed)
	require.True(t, Concealed(w.records))

	require.NoError(t, c.Lift(t.Context()))
	require.False(t, Concealed(w.records))
	require.Equal(t, []engine.Phase{engine.PhaseRunning, engine.PhasePaused}, []engine.Phase{w.nodes["r2"].Phase, w.nodes["r3"].Phase})
}

func TestHealingAllFaultsLiftsACurtain(t *testing.T) {
	w, c, healthy := concealing(t)
	_, err := w.injector().HealAll(t.Context())
	require.NoError(t, err)
	require.Equal(t, healthy, w.shape())
	require.ErrorIs(t, c.Hold(t.Context()), ErrLifted)
	require.NotErrorIs(t, c.Hold(t.Context()), os.ErrDeadlineExceeded)
}

func TestHiddenFaultsLastOnlyWhileTheirCurtainIsHeld(t *testing.T) {
	w, c, healthy := concealing(t)
	pass := func(d time.Duration) {
		w.now, c.renewed = w.now.Add(d), c.renewed.Add(-d)
		_, _, err := w.injector().HealOverdue(t.Context())
		require.NoError(t, err)
	}
	for range 5 {
		pass(curtainLease / 2)
		require.NoError(t, c.Hold(t.Context()))
	}
	require.Equal(t, engine.PhasePaused, w.nodes["r2"].Phase)
	require.Len(t, w.records, 3)

	pass(curtainLease)
	require.Equal(t, healthy, w.shape())
	require.Empty(t, w.records)
	require.ErrorIs(t, c.Hold(t.Context()), ErrLifted)
	require.ErrorIs(t, c.Hold(t.Context()), os.ErrDeadlineExceeded)
}
