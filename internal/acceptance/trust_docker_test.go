//go:build unix

package acceptance

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func TestAStrangersCommandsRunOnlyWithTrust(t *testing.T) {
	u, home := newUser(t, "stranger"), t.TempDir()
	lines := []string{"> " + home + "/redirected", "ddsctl lab init topz " + home + "/made"}
	folder := labFolder(t, map[string]string{
		"compose.yaml": "name: " + u.name + "\nservices:\n  store: {image: ddsctl/redis}\n",
		"guide.md":     "# Strange\n\nA gift.\n\n## Do\n\nRun this.\n\n```sh\n$ " + strings.Join(lines, "\n$ ") + "\n```\n",
	})
	ws := workspace.New(workspace.Config{Host: u.client.Address()}, console.New(strings.NewReader(""), io.Discard, io.Discard))
	defer ws.Close()
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	defer u.run("lab", "down", u.name, "--volumes")
	play := func(flags ...string) string {
		l := u.learnOnBareMachine(append(flags, folder)...)
		for !strings.Contains(l.all(), " is finished") {
			l.enter("")
		}
		l.press("q\n")
		require.Zero(t, l.end())
		return l.all()
	}

	require.Regexp(t, `(?s)ddsctl lab init topz.*--trust`, play())
	for _, line := range lines {
		require.ErrorContains(t, lessonrun.RunGuideLine(t.Context(), ws, u.name, line), "--trust")
	}
	written, err := os.ReadDir(home)
	require.NoError(t, err)
	require.Empty(t, written)

	u.run("lab", "down", u.name, "--volumes")
	play("--trust")
	require.FileExists(t, filepath.Join(home, "redirected"))
	require.DirExists(t, filepath.Join(home, "made"))
	require.NoError(t, os.Remove(filepath.Join(home, "redirected")))
	require.NoError(t, lessonrun.RunGuideLine(t.Context(), ws, u.name, lines[0]), "the lab runs with --trust now")
	require.FileExists(t, filepath.Join(home, "redirected"))
}
