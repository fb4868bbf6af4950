package compose_test

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const named = "services: {a: {image: 'a:${TAG:-none}'}, b: {image: b, profiles: [more]}}"

func TestVariablesOfDockerComposeChooseTheProject(t *testing.T) {
	dir := folder(t, map[string]string{"compose.yaml": named, "in/other.yaml": "services: {c: {image: 'c:${TAG}'}}",
		".env": "COMPOSE_PROFILES=more\nCOMPOSE_PROJECT_NAME=ours\nTAG=1", "in/.env": "TAG=2\nX=3", "second.env": "TAG=4"})
	loaded, err := load(t, dir, compose.Options{})
	require.NoError(t, err)
	require.Equal(t, "ours", loaded.Project.Name)
	require.Equal(t, []string{"a", "b"}, loaded.Project.ServiceNames())

	loaded, err = load(t, dir, compose.Options{Environment: map[string]string{"COMPOSE_PROFILES": "", "COMPOSE_ENV_FILES": "second.env"}})
	require.NoError(t, err)
	require.Equal(t, "myshop", loaded.Project.Name)
	require.Equal(t, []string{"a"}, loaded.Project.ServiceNames())
	require.Equal(t, "a:4", loaded.Project.Services["a"].Image)

	loaded, err = load(t, dir, compose.Options{Name: "mine", Environment: map[string]string{"COMPOSE_FILE": "in/other.yaml"}})
	require.NoError(t, err)
	require.Equal(t, "mine", loaded.Project.Name)
	require.Equal(t, "ours", loaded.OwnName)
	require.Equal(t, "c:1", loaded.Project.Services["c"].Image, "the first .env has priority")
	require.Equal(t, filepath.Join(dir, "in"), loaded.Project.WorkingDir)

	loaded, err = compose.Load(t.Context(), compose.Input{Dir: dir, Files: []string{"in/other.yaml"}}, compose.Options{})
	require.NoError(t, err)
	require.Equal(t, "in", loaded.Project.Name)
	require.Equal(t, "c:2", loaded.Project.Services["c"].Image, "the .env next to the named file")
}

func TestTheFileThatIsNotUsedIsNamed(t *testing.T) {
	loaded, err := load(t, folder(t, map[string]string{"compose.yaml": named, "docker-compose.yml": named}), compose.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"compose.yaml is used, and not docker-compose.yml"}, loaded.Notes)

	dir := folder(t, map[string]string{"compose.yaml": named, "inner/readme": ""})
	_, err = load(t, filepath.Join(dir, "inner"), compose.Options{})
	require.ErrorIs(t, err, compose.ErrNone)
	require.Contains(t, hint.Of(err), filepath.Join(dir, "compose.yaml"))
}

// TestAFolderChoosesNoFilesOutsideIt checks that only the user can name files outside a lab that is not trusted.
func TestAFolderChoosesNoFilesOutsideIt(t *testing.T) {
	dir := folder(t, map[string]string{"lab/compose.yaml": named, "lab/.env": "COMPOSE_FILE=../outside/compose.yaml", "outside/compose.yaml": named, "outside/.env": "TAG=2"})
	lab := filepath.Join(dir, "lab")
	_, err := load(t, lab, compose.Options{})
	require.ErrorContains(t, err, "COMPOSE_FILE in .env names ../outside/compose.yaml, which is outside the lab's folder")
	for _, options := range []compose.Options{{Trust: true}, {Environment: map[string]string{"COMPOSE_FILE": "../outside/compose.yaml"}, EnvFiles: []string{"../outside/.env"}}} {
		loaded, err := load(t, lab, options)
		require.NoError(t, err)
		require.Equal(t, "a:2", loaded.Project.Services["a"].Image)
	}
	if runtime.GOOS == "windows" {
		return
	}
	require.NoError(t, os.Remove(filepath.Join(lab, ".env")))
	ostest.Symlink(t, "../outside/.env", filepath.Join(lab, ".env"))
	_, err = load(t, lab, compose.Options{})
	require.ErrorContains(t, err, "outside the lab's folder")
}
