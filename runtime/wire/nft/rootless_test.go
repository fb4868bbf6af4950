//go:build linux

package nft

import (
	"os"
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// The test starts itself as a rootless engine starts a wire: as root of a user namespace that does not own its network.
func TestAWireOfARootlessEngineDoesNotBlameTheKernel(t *testing.T) {
	const inside = "DDSCTL_TEST_ROOTLESS"
	if os.Getenv(inside) != "" {
		err := Probe().Err()
		require.ErrorContains(t, err, "the engine is rootless")
		require.Contains(t, hint.Of(err), "runs as root")
		require.NotContains(t, err.Error()+hint.Of(err), "kernel")
		return
	}
	rootless := func(command ...string) ([]byte, error) {
		args := append([]string{"--map-root-user", "--net", "unshare", "--map-root-user"}, command...)
		cmd := exec.CommandContext(t.Context(), "unshare", args...)
		cmd.Env = append(os.Environ(), inside+"=1")
		return cmd.CombinedOutput()
	}
	if out, err := rootless("true"); err != nil {
		t.Skipf("needs unshare and user namespaces: %v: %s", err, out)
	}
	self, err := os.Executable()
	require.NoError(t, err)
	out, err := rootless(self, "-test.run=^"+t.Name()+"$", "-test.v")
	require.NoError(t, err, "%s", out)
	require.Contains(t, string(out), "--- PASS")
}
