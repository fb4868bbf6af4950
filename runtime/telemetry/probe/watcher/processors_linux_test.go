package watcher

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/shirou/gopsutil/v4/common"
	"github.com/stretchr/testify/require"
)

func TestProcessorsTellTheShareBetweenTwoLooks(t *testing.T) {
	proc := t.TempDir()
	ctx := context.WithValue(t.Context(), common.EnvKey, common.EnvMap{common.HostProcEnvKey: proc})
	says := func(line string) {
		require.NoError(t, os.WriteFile(filepath.Join(proc, "stat"), []byte(line+"\ncpu0 1 2 3 4\n"), 0o600))
	}
	p := &processors{}
	require.Nil(t, p.busy(ctx), "nothing can be read")
	says("cpu  100 0 50 800 50 0 0 0 40 0")
	require.Nil(t, p.busy(ctx), "one look shows no share")
	for _, c := range []struct {
		name, line string
		want       float64
	}{
		{"half of the time something ran; the guests' is in the user's", "cpu  130 0 70 840 60 0 0 0 70 0", 0.5},
		{"what the host took is not there for the lab either", "cpu  130 0 70 840 60 0 0 100 70 0", 1},
		{"nothing ran", "cpu  130 0 70 900 70 0 0 100 70 0", 0},
	} {
		says(c.line)
		share := p.busy(ctx)
		require.NotNil(t, share, c.name)
		require.InDelta(t, c.want, *share, 1e-9, c.name)
	}
	for _, line := range []string{"cpu  130 0 70 899 70 0 0 200 70 0", "cpu 1 2", "cpu  a b c d e f", "intr 1 2 3 4 5 6"} {
		says(line)
		require.Nil(t, p.busy(ctx), line)
	}
}
