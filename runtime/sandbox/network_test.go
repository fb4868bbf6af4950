package sandbox

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/egress"
)

func TestACopyLeavesTheDefaultBridge(t *testing.T) {
	var web types.ServiceConfig
	web.NetworkMode = "bridge"
	project := &types.Project{Services: types.Services{"web": web}}

	isolated(t, newSandbox(t), project)
	require.Empty(t, project.Services["web"].NetworkMode)
	require.Contains(t, project.Services["web"].Networks, bridgeKey)
	require.Equal(t, project.Name+"_"+bridgeKey, project.Networks[bridgeKey].Name)
}

func TestACopyIsClosedUnlessEverythingIsAllowed(t *testing.T) {
	closedWith := func(flag ...string) (*types.Project, []egress.Host, bool) {
		var web types.ServiceConfig
		web.Logging = &types.LoggingConfig{Driver: "syslog"}
		s, project := newSandbox(t), &types.Project{Services: types.Services{"web": web}}
		require.NoError(t, s.Allow(flag))
		require.NoError(t, s.Close(project, []string{"a.example.org"}))

		hosts, closed := egress.Allowed(project)
		return project, hosts, closed
	}

	project, hosts, closed := closedWith("b.example.org:25")
	require.True(t, closed)
	require.Equal(t, []egress.Host{{Name: "a.example.org"}, {Name: "b.example.org", Port: 25}}, hosts)
	require.Equal(t, "json-file", project.Services["web"].Logging.Driver)

	project, _, closed = closedWith(egress.All)
	require.False(t, closed)
	require.Equal(t, "syslog", project.Services["web"].Logging.Driver)
}

func TestARevisionCannotAllowWhatTheWorkingTreeDoesNot(t *testing.T) {
	s, project := newSandbox(t), &types.Project{}
	require.NoError(t, s.Declare(nil))
	require.NoError(t, s.Close(project, []string{egress.All}))

	hosts, closed := egress.Allowed(project)
	require.True(t, closed)
	require.Empty(t, hosts)
}
