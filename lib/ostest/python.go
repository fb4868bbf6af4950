package ostest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// findPython returns the interpreter itself. python3 may be a version manager's script, which takes longer than Python.
var findPython = sync.OnceValues(func() (string, error) {
	path, err := exec.Command("python3", "-X", "utf8", "-c", "import sys, tomllib; print(sys.executable)").Output()
	return strings.TrimSpace(string(path)), err
})

// Python runs a script with the modules in some folders, and returns its output. Without Python, it skips the test.
func Python(t testing.TB, script string, folders ...string) string {
	t.Helper()
	python, err := findPython()
	if err != nil {
		t.Skip("needs Python 3.11 or later")
	}

	command := exec.CommandContext(t.Context(), python, "-B", "-X", "utf8", "-c", script)
	command.Env = append(os.Environ(), "PYTHONPATH="+strings.Join(folders, string(filepath.ListSeparator)))
	out, err := command.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}
