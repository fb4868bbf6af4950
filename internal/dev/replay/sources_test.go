package replay

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyAReadinessConditionThatIsWatchedOutdatesARecording(t *testing.T) {
	s := copied(t, "config-sidecar")
	file := filepath.Join(s.Dir, "lab.yaml")
	then, err := s.Sources(t.Context())
	require.NoError(t, err)

	replaceIn(t, file, `{log: "^connected to etcd"}`, `{log: other}`)
	now, err := s.Sources(t.Context())
	require.NoError(t, err)
	require.Equal(t, then, now)

	replaceIn(t, file, `{log: other}`, `{log: other}, {tcp: 80}`)
	now, err = s.Sources(t.Context())
	require.NoError(t, err)
	require.NotEqual(t, then["lab.yaml"], now["lab.yaml"])
}
