package fault

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

type activeFaults []telemetry.Fault

func (a *activeFaults) List(context.Context) ([]telemetry.Fault, error) { return slices.Clone(*a), nil }

func (a *activeFaults) Heal(_ context.Context, ids ...string) (healed []telemetry.Fault, _ error) {
	*a = slices.DeleteFunc(*a, func(f telemetry.Fault) bool {
		if slices.Contains(ids, f.ID) {
			healed = append(healed, f)
		}
		return slices.Contains(ids, f.ID)
	})
	return healed, nil
}

func TestAFaultIsHealedByItsIDOrItsPlace(t *testing.T) {
	for _, c := range []struct{ words, healed, unknown string }{
		{"redis-2", "kill-1 cut-2", ""},
		{"proxy->redis-2", "cut-2", ""},
		{"kill-1", "kill-1", ""}, // not the node with that name
		{"cut-2 proxy", "cut-2", ""},
		{"redis-3 pause-3", "pause-3", "redis-3"},
	} {
		active := activeFaults{
			{ID: "kill-1", Target: "redis-2", Nodes: []string{"redis-2"}},
			{ID: "cut-2", Target: "proxy->redis-2", Nodes: []string{"proxy", "redis-2"}},
			{ID: "pause-3", Target: "kill-1", Nodes: []string{"kill-1"}},
		}

		healed, unknown, err := healNamed(t.Context(), &active, strings.Fields(c.words))

		require.NoError(t, err)
		var ids []string
		for _, f := range healed {
			ids = append(ids, f.ID)
		}
		require.Equal(t, c.healed, strings.Join(ids, " "), c.words)
		require.Equal(t, c.unknown, strings.Join(unknown, " "), c.words)
	}
}
