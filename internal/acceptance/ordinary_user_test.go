//go:build linux

package acceptance

import (
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// rerunsAsOrdinaryUser runs the calling test again as a member of the engine's group, if this process is root's, and
// reports whether it has. Root would hide every mistake about owners and permissions. The test gets a copy of a folder.
func rerunsAsOrdinaryUser(t *testing.T, testdata string) bool {
	if os.Geteuid() != 0 {
		return false
	}
	address := dockerEngine(t).Address()
	socket, err := os.Stat(strings.TrimPrefix(address, "unix://"))
	if err != nil {
		return false // a remote engine shares no files with this machine
	}

	self, err := os.Executable()
	require.NoError(t, err)
	binary, err := built()
	require.NoError(t, err)
	dir := openFolder(t)
	require.NoError(t, os.CopyFS(filepath.Join(dir, testdata), os.DirFS(testdata)))
	copied, err := exec.CommandContext(t.Context(), "install", self, binary, dir).CombinedOutput()
	require.NoError(t, err, "%s", copied)

	home, err := os.MkdirTemp("", "ordinary") //nolint:usetesting // as the temporary folder, it must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(home) })
	require.NoError(t, os.Chown(home, nobody, nobody))

	pattern := "^" + t.Name() + "$"
	if _, subtests, ok := strings.Cut(flag.Lookup("test.run").Value.String(), "/"); ok {
		pattern += "/" + subtests
	}
	cmd := exec.CommandContext(t.Context(), filepath.Join(dir, filepath.Base(self)), "-test.v", "-test.run="+pattern)
	cmd.Dir = dir
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + home, "TMPDIR=" + home, "DOCKER_HOST=" + address,
		"DDSCTL_TEST_BINARY=" + filepath.Join(dir, filepath.Base(binary)),
	}
	group := socket.Sys().(*syscall.Stat_t).Gid
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: group}}

	var log strings.Builder
	cmd.Stdout, cmd.Stderr = &log, &log
	require.NoError(t, cmd.Run(), "%s", &log)
	require.Contains(t, log.String(), "--- PASS: "+t.Name()+" ")
	t.Log(&log)
	return true
}
