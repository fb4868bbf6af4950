//go:build unix

package reader

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestVarnishstatReadsTheWorkingFolderOfVarnishd(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "varnishstat"), []byte("#!/bin/sh\necho \"$*\"\n"), 0o700))
	for line, want := range map[string]string{
		"varnishd -F -n /var/lib/varnish -a http=:8080": "-1 -j -n /var/lib/varnish\n",
		"varnishd -F -a http=:8080":                     "-1 -j\n",
	} {
		process := filepath.Join(dir, "cmdline")
		require.NoError(t, os.WriteFile(process, []byte(strings.ReplaceAll(line, " ", "\x00")+"\x00"), 0o600))
		command := varnish{}.Command()
		require.Contains(t, command[2], "/proc/1/cmdline")
		cmd := exec.CommandContext(t.Context(), command[0], command[1],
			strings.ReplaceAll(command[2], "/proc/1/cmdline", process))
		cmd.Env = []string{"PATH=" + dir + ":" + os.Getenv("PATH")}
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, string(out))
		require.Equal(t, want, string(out))
	}
}
