//go:build unix

package stoppable

import (
	"bufio"
	"io"
	"os/exec"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestASignalReachesChildProcesses(t *testing.T) {
	cmd := exec.CommandContext(t.Context(), "sh", "-c", "(echo started; sleep 30; echo survived) & wait")
	Group(cmd)
	pipe, err := cmd.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	out := bufio.NewReader(pipe)
	_, err = out.ReadString('\n')
	require.NoError(t, err)
	require.NoError(t, Signal(cmd, syscall.SIGKILL))
	rest, err := io.ReadAll(out)
	require.NoError(t, err)
	require.Empty(t, string(rest))
	require.ErrorContains(t, cmd.Wait(), "killed")
}
