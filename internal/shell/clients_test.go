package shell

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
)

func TestAClientRunsInTheLabsShellUnlessItCallsThisMachine(t *testing.T) {
	s, _ := bare(t)
	s.ws = workspace.New(workspace.Config{}, s.ws.Console)
	s.LabTools = ToolsOf(openLab(t, "etcd-leases"), false)

	for _, line := range []string{"etcdctl lease list", "nc -z cache-1 11211", "jq ."} {
		var printed strings.Builder
		require.NoError(t, s.Run(t.Context(), line+" || true", &printed))
		assert.Equal(t, "the-lab [lab shell --lab the-lab -- "+line+"]\n", printed.String())
	}

	var printed strings.Builder
	assert.ErrorContains(t, s.Run(t.Context(), "nc -z 127.0.0.1 20300", &printed), "name a node instead of 127.0.0.1")
	assert.ErrorContains(t, s.Run(t.Context(), "memcached-tool", &printed), "`ddsctl lab shell` has clients")
}

func TestOnlyTheServersOfACallCountAsHosts(t *testing.T) {
	for line, want := range map[string][]string{
		"curl -s http://app:8080/page?from=localhost": {"app"},
		"curl app:8080/page":                          {"app"},
		"curl -d app http://127.0.0.1:20210/":         nil,
		"redis-cli -h redis-1 get a":                  {"redis-1"},
		"redis-cli -u redis://redis-1:6379 get a":     {"redis-1"},
		"redis-cli -p 22121 get app":                  nil,
	} {
		assert.Equal(t, want, hostsIn(strings.Fields(line)), line)
	}
}
