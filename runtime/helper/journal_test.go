package helper_test

import (
	"context"
	"path"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/wire/journal"
)

// sizes contains the sizes of files by name. A negative size is a failure of the engine.
type sizes map[string]int64

func (s sizes) FileSize(_ context.Context, _, name string) (int64, error) {
	switch size := s[path.Base(name)]; {
	case size == 0:
		return 0, engine.ErrNotFound
	case size < 0:
		return 0, engine.ErrUnreachable
	default:
		return size, nil
	}
}

func TestNoFaultsIsOnlyReportedIfItIsCertain(t *testing.T) {
	state := engine.State{Containers: []engine.Container{{ID: "1", Phase: engine.PhaseRunning, Labels: map[string]string{engine.LabelHelper: engine.HelperWire}}}}
	require.True(t, helper.NoFaults(t.Context(), sizes{journal.TopologyFile: 500}, state), "before the first fault")
	require.True(t, helper.NoFaults(t.Context(), sizes{journal.File: journal.MaxEmptySize}, state), "all faults are healed")
	require.False(t, helper.NoFaults(t.Context(), sizes{journal.File: journal.MaxEmptySize + 1}, state))
	require.False(t, helper.NoFaults(t.Context(), sizes{}, state), "the volume is not visible")
	require.False(t, helper.NoFaults(t.Context(), sizes{journal.File: -1, journal.TopologyFile: 500}, state))
	require.False(t, helper.NoFaults(t.Context(), sizes{journal.TopologyFile: 500}, engine.State{}), "no wire")
}
