package copies

import (
	"context"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// broken is an engine that cannot list its projects.
type broken struct{ listing }

func (broken) Projects(context.Context) (map[string]engine.State, error) {
	return nil, engine.ErrUnreachable
}

func TestABrokenEngineLeavesNoFolder(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	t.Setenv("TMP", folder)

	_, err := Own(t.Context(), broken{})

	require.ErrorIs(t, err, engine.ErrUnreachable)
	left, err := os.ReadDir(folder)
	require.NoError(t, err)
	require.Empty(t, left)
}
