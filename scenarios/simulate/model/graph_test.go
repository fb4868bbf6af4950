package model_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// modelOf returns the model of a project in which each service depends on up to so many of those before it.
func modelOf(t *testing.T, services, dependencies int) *model.Model {
	t.Helper()
	var names []string
	text := "services:\n"
	for i := range services {
		needs := strings.Join(names[max(0, i-dependencies):], ", ")
		text += fmt.Sprintf("  s%d: {image: redis, depends_on: [%s]}\n", i, needs)
		names = append(names, fmt.Sprint("s", i))
	}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(text), 0o600))

	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	m := model.Of(lab)
	require.NoError(t, m.Validate())
	return m
}

func TestARequestDoesNotFollowEveryPathThroughSharedDependencies(t *testing.T) {
	m := modelOf(t, 50, 3)

	calls, links := map[string]int{}, 0
	for i := range 50 {
		name := fmt.Sprint("s", i)
		calls[name] = 1
		for _, call := range m.Services[name].Calls {
			most := 0
			for _, to := range call.To {
				most = max(most, calls[to])
			}
			calls[name], links = calls[name]+most, links+len(call.To)
		}
	}

	require.Less(t, calls["s49"], 250)
	require.Equal(t, 1+2+47*3, links, "every link stays")
	require.Equal(t, "the calls to several dependencies for one request", m.Services["s49"].Lacks)
}

func TestASmallProjectAndALongChainKeepTheirCalls(t *testing.T) {
	for _, size := range [][2]int{{8, 3}, {250, 1}} {
		m := modelOf(t, size[0], size[1])
		require.Len(t, m.Services["s7"].Calls, size[1])
		for name, s := range m.Services {
			require.Empty(t, s.Lacks, name)
		}
	}
}
