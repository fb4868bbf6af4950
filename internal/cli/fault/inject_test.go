package fault

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
)

func TestALinkIsATargetAndNotALab(t *testing.T) {
	web := workspace.Lab{Name: "web"}
	for _, args := range [][]string{{"web->redis-1"}, {"redis-1<->redis-2", "web->redis-1"}, {"redis-1,redis-2", "web"}} {
		l, rest, err := pickFault([]workspace.Lab{web}, args, false)
		require.NoError(t, err)
		require.Equal(t, "web", l.Name)
		require.Equal(t, args, rest)
	}
	l, rest, err := pickFault([]workspace.Lab{web}, nil, true)
	require.NoError(t, err)
	require.Equal(t, "web", l.Name)
	require.Empty(t, rest)
}
