//go:build linux

package acceptance

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// follow runs the first command in a message that begins with the words.
func (p *ownProject) follow(said, words string) {
	p.t.Helper()
	found := regexp.MustCompile("`(" + words + "[^`]*)`").FindStringSubmatch(said)
	require.NotNil(p.t, found, "no advice %q in:\n%s", words, said)

	line := strings.Fields(found[1])
	switch {
	case line[0] == "ddsctl":
		p.run(line[1:]...)
	case line[1] == "compose":
		p.compose(line[2:]...)
	default:
		dockerOutput(p.t, line[1:]...)
	}
}

func TestRenewedAnonymousVolumesShowTheNewImageAndKeepTheDatabase(t *testing.T) {
	p := newOwnProject(t, "renewed")
	p.write(map[string]string{"compose.yaml": `
name: NAME
services:
  web: {build: ., image: NAME-web, volumes: [/app/node_modules]}
  db: {image: ddsctl/redis, volumes: ["data:/data"]}
volumes: {data: {}}
`})
	p.write(map[string]string{"Dockerfile": "FROM ddsctl/redis\nCOPY version /app/node_modules/version\n"})
	t.Cleanup(func() {
		p.remove()
		dockerOutput(t, "image", "rm", p.name+"-web")
	})
	version := func() string { return p.inNode("web", "cat /app/node_modules/version") }

	p.write(map[string]string{"version": "1"})
	_, words := p.run("lab", "up", p.folder)
	require.NotContains(t, words, "anonymous")
	p.inNode("db", "echo precious > /data/marker")
	first := p.note()

	p.run("lab", "down", p.name, "--keep-volumes")
	p.write(map[string]string{"version": "2"})
	for _, more := range [][]string{{"--dry-run"}, nil, {"--force-recreate"}} {
		_, words = p.run(append([]string{"lab", "up", p.folder}, more...)...)
		require.Regexp(t, `(?s)web-1 gets the old data at /app/node_modules from .*--renew-anon-volumes`, words)
		require.NotContains(t, words, "db-1 gets")
	}
	require.Equal(t, "1", version())

	_, words = p.run("lab", "up", p.folder, "-V")
	require.Contains(t, words, "web-1 starts without the old data at /app/node_modules, which stays in the volume")
	require.Equal(t, "2", version())
	require.Equal(t, "precious", p.inNode("db", "cat /data/marker"))
	require.ElementsMatch(t, first, p.existing(first), "Docker Compose deletes none either")

	p.run("lab", "down", p.name, "--keep-volumes")
	p.run("lab", "up", p.folder)
	require.Equal(t, "2", version(), "the newest volume comes back")

	p.run("lab", "down", p.name, "--volumes")
	require.True(t, p.state().Empty())
}

func TestAFailedStartNamesTheOldAnonymousVolume(t *testing.T) {
	p := newOwnProject(t, "spoilt")
	p.write(map[string]string{"compose.yaml": `
name: NAME
services:
  db:
    image: ddsctl/redis
    entrypoint: [sh, -c, "test ! -e /data/spoilt && exec redis-server"]
    healthcheck: {test: [CMD, redis-cli, ping]}
`})
	p.run("lab", "up", p.folder)
	p.inNode("db", "touch /data/spoilt")
	p.run("lab", "down", p.name, "--keep-volumes")

	_, words, code := p.try("lab", "up", p.folder)
	require.Equal(t, 1, code, words)
	require.Contains(t, words, "db-1 gets the old data at /data")
	p.run("lab", "up", p.folder, "--renew-anon-volumes")
}

func TestAMovedProjectSaysWhereItsAnonymousVolumeIs(t *testing.T) {
	p := newOwnProject(t, "moved")
	p.fill()
	p.run("lab", "down", p.name, "--keep-volumes")

	moved := filepath.Join(t.TempDir(), "moved")
	require.NoError(t, os.Rename(p.folder, moved))
	_, words, _ := p.try("lab", "status", p.name)
	require.Contains(t, words, p.folder+" is gone; start it from its new folder")

	_, words = p.run("lab", "up", moved)
	require.Regexp(t, "db-1 starts without the old data at /data, which stays in the volume "+
		p.name+"_db-1_data_[0-9a-f]+; that belongs to the folder "+p.folder, words)
}

func TestARememberedVariableGivesWayToWhatTheUserWritesOrNames(t *testing.T) {
	p := newOwnProject(t, "remembered")
	level := func() string { return p.inNode("db", "echo $LEVEL") }
	remember := func() { p.inShell(append(p.env, "LEVEL=shell")...).run("lab", "up", p.folder) }

	remember()
	p.write(map[string]string{".env": "LEVEL=added\n"})
	_, words := p.run("lab", "apply", p.name)
	require.Contains(t, words, "LEVEL now has its value from the env file")
	require.Equal(t, "added", level())

	remember()
	p.write(map[string]string{".env": "LEVEL=added\nOTHER=edited\n"})
	_, words = p.run("lab", "apply", p.name)
	require.Contains(t, words, "that overrides the env file for LEVEL")
	require.Equal(t, "shell", level())
	p.follow(words, "ddsctl lab apply")
	require.Equal(t, "added", level())

	remember()
	p.write(map[string]string{".env": "LEVEL=edited\n"})
	p.run("lab", "scale", p.name, "db=1")
	require.Equal(t, "shell", level())
	p.run("lab", "up", p.folder)
	require.Equal(t, "edited", level())

	remember()
	p.run("lab", "apply", p.name, "--env-file", filepath.Join(p.folder, ".env"))
	require.Equal(t, "edited", level())
}

func TestRememberedVariablesGoWithTheProject(t *testing.T) {
	p := newOwnProject(t, "forgotten")
	remember := func() { p.inShell(append(p.env, "LEVEL=opensesame")...).run("lab", "up", p.folder) }

	remember()
	p.compose("down")
	_, words := p.run("lab", "up", p.folder)
	require.Contains(t, words, "drops the variables that it was started with: LEVEL")
	require.Equal(t, "info", p.inNode("db", "echo $LEVEL"))

	remember()
	p.compose("down", "--remove-orphans")
	search := []string{"run", "--rm", "--network=none"}
	for _, v := range p.state().Volumes {
		search = append(search, "--volume="+v.Name+":/left/"+v.Name)
	}
	search = append(search, "debian:trixie-slim", "sh", "-c", "ls /left; grep -r opensesame /left; true")
	found := dockerOutput(t, search...)
	require.Contains(t, found, p.name+"_named")
	require.NotContains(t, found, "opensesame")
}
