package ostest

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type suite func() int

func (s suite) Run() int { return s() }

func TestTestsGetNeitherTheSettingsNorTheStateOfTheUser(t *testing.T) {
	own := t.TempDir()
	t.Setenv("XDG_STATE_HOME", own)
	t.Setenv("XDG_DATA_HOME", own)
	t.Setenv("DDSCTL_LAB", "topz")
	t.Setenv("COMPOSE_PROJECT_NAME", "shop")
	t.Setenv("DOCKER_HOST", "unix:///engine.sock")

	var progress string
	code := RunIsolated(suite(func() int {
		assert.Empty(t, os.Getenv("DDSCTL_LAB")+os.Getenv("COMPOSE_PROJECT_NAME"))
		assert.Equal(t, "unix:///engine.sock", os.Getenv("DOCKER_HOST"))

		progress = filepath.Join(xdg.StateHome, "progress")
		assert.NoError(t, os.MkdirAll(progress, 0o700))
		assert.NoError(t, os.MkdirAll(filepath.Join(xdg.DataHome, "class"), 0o700))
		return 7
	}))

	require.Equal(t, 7, code)
	require.NoDirExists(t, progress)
	written, err := os.ReadDir(own)
	require.NoError(t, err)
	require.Empty(t, written)
}
