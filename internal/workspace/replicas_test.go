package workspace

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
)

func TestNodesThatMayNotFitIntoMemoryGetAWarning(t *testing.T) {
	var cache, web types.ServiceConfig
	cache.MemLimit = 96 << 20
	project := &types.Project{Name: "shop", Services: types.Services{"cache": cache, "web": web}}
	warnings := func(caches, webs int, available int64) []string {
		return memoryWarnings(project, map[string]int{"cache": caches, "web": webs}, func() int64 { return available })
	}

	require.Empty(t, warnings(20, 1, 2<<30))
	require.Empty(t, warnings(1000, 1, 0), "the engine's memory is unknown")
	require.Len(t, warnings(1, 1000, 2<<30), 1, "a node without a limit also needs memory")

	found := warnings(22, 1, 2<<30)
	require.Len(t, found, 1)
	require.Regexp(t, `^shop may not fit into the engine's .* with 23 nodes, .* for cache\)\nuse fewer`, found[0])
}
