package ostest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Python runs a script with the modules in some folders, and returns its output. Without Python, it skips the test.
func Python(t testing.TB, script string, folders ...string) string {
	t.Helper()
	if exec.CommandContext(t.Context(), "python3", "-c", "import tomllib").Run() != nil {
		t.Skip("needs Python 3.11 or later")
	}
	command := exec.CommandContext(t.Context(), "python3", "-B", "-X", "utf8", "-c", script)
	command.Env = append(os.Environ(), "PYTHONPATH="+strings.Join(folders, string(filepath.ListSeparator)))
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}
