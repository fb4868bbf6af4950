package status

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// killed is an engine whose containers have been killed.
type killed struct{ ready.Engine }

func (killed) InspectContainer(context.Context, string) (engine.Container, error) {
	return engine.Container{Phase: engine.PhaseExited}, nil
}

func (killed) WaitContainer(context.Context, string) (int, error) { return 137, nil }

func TestOnlyTheFirstAttemptReliesOnTheList(t *testing.T) {
	l := &listed{Engine: killed{}, containers: []engine.Container{{ID: "1", Phase: engine.PhaseRunning}}}
	for _, want := range []engine.Phase{engine.PhaseRunning, engine.PhaseExited} {
		c, err := l.InspectContainer(t.Context(), "1")
		require.NoError(t, err)
		require.Equal(t, want, c.Phase)
	}
	code, err := l.WaitContainer(t.Context(), "1")
	require.NoError(t, err)
	require.Equal(t, 137, code)
}
