package lifecycle_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

func TestScaleLeavesTheRestAlone(t *testing.T) {
	l := newLife(t, newSandbox(), t.TempDir())
	_, err := l.up(t, chain)
	require.NoError(t, err)
	s := spec(t, strings.Replace(chain, `"one"`, `"two"`, 1)) // a change that was not requested for store or sidecar
	up, err := l.Scale(t.Context(), s, map[string]int{"sidecar": 2}, lifecycle.UpOptions{}, nil)
	require.NoError(t, err)
	require.Equal(t, "created 1 container", up.Summary())
	down, err := l.Scale(t.Context(), s, map[string]int{"sidecar": 0}, lifecycle.UpOptions{}, nil)
	require.NoError(t, err)
	require.Equal(t, "removed 2 containers", down.Summary())
	_, err = l.Scale(t.Context(), s, map[string]int{"nobody": 1}, lifecycle.UpOptions{}, nil)
	require.ErrorIs(t, err, engine.ErrNotFound)
	front := s.Project.Services["sidecar"]
	require.Equal(t, 1, front.GetScale(), "the caller's project is as it was")
	l.leavesNothing(t)
}

func TestAScaleThatFailsLeavesNoNewReplica(t *testing.T) {
	const project = "services: {good: {image: server}, crashing: {image: bad, scale: 0}}"
	l := newLife(t, newSandbox(), t.TempDir())
	_, err := l.up(t, project)
	require.NoError(t, err)
	before, err := l.engine.State(t.Context(), "lab")
	require.NoError(t, err)

	counts := map[string]int{"good": 3, "crashing": 2}
	_, err = l.Scale(t.Context(), spec(t, project), counts, lifecycle.UpOptions{}, nil)

	var exit *ready.ExitError
	require.ErrorAs(t, err, &exit)
	require.Contains(t, hint.Of(err), "the new replicas were removed")
	after, err := l.engine.State(t.Context(), "lab")
	require.NoError(t, err)
	require.Len(t, after.Containers, 1)
	require.Equal(t, before.Containers[0].ID, after.Containers[0].ID)
}
