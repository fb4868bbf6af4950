//go:build linux

package acceptance

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAProjectThatComposeHasTakenOverCanBeAttached(t *testing.T) {
	p := newOwnProject(t, "takeover")
	p.run("lab", "up", p.folder, "--profile", "full")
	p.redis("set", "note", "precious")
	p.compose("up", "--detach", "db") // search stays a container of ddsctl
	nodes := p.nodeIDs()

	status, _ := p.run("lab", "status", p.name)
	require.Regexp(t, `(?s)db +running.*search +running.*Docker Compose has taken over`, status)
	require.NotContains(t, status, "missing")
	for _, args := range [][]string{{"lab", "apply", p.name}, {"lab", "up", p.folder}} {
		_, words, code := p.try(args...)
		require.Equal(t, 1, code)
		require.Contains(t, words, "`ddsctl attach "+p.name+"`")
	}

	p.follow(status, "ddsctl attach")
	require.True(t, p.state().Attached())
	p.run("fault", "inject", "pause", "--lab", p.name, "db")
	p.run("detach", p.name)
	require.Equal(t, nodes, p.nodeIDs())
	require.Len(t, p.state().Containers, len(nodes))
	require.Equal(t, "precious", p.inNode("db", "redis-cli get note"))

	p.compose("down", "--volumes")
	_, words := p.run("lab", "up", p.folder)
	require.Contains(t, words, "db-1 gets the old data at /data", "Docker Compose does not know this volume")

	p.compose("up", "--detach")
	p.run("detach", p.name)
	for _, c := range p.state().Containers {
		require.True(t, c.Helper() == "" && c.Phase == engine.PhaseRunning, c.Name)
	}
}

func TestTheHintsBesideComposeWork(t *testing.T) {
	p := newOwnProject(t, "hints")
	refused := func(args ...string) string {
		_, words, code := p.try(args...)
		require.Equal(t, 1, code, words)
		return words
	}

	p.compose("up", "--detach")
	p.follow(refused("lab", "status", p.name), "ddsctl attach")
	p.run("detach", p.name)

	p.compose("stop")
	words := refused("lab", "up", p.folder)
	require.Contains(t, words, "loses the data in its anonymous ones")
	p.follow(words, "docker compose")
	p.follow(words, "ddsctl attach")
	p.run("detach", p.name)

	p.compose("down", "--volumes")
	p.run("lab", "up", p.folder)
	p.run("lab", "down", p.name, "--keep-volumes")
	p.compose("run", "--rm", "--user=0", "--entrypoint=touch", "db", "/named/imported")
	if _, words, code := p.try("lab", "up", p.folder); code != 0 { // Docker Compose 2.31 or later
		require.NotContains(t, words, "--name")
		p.follow(words, "docker compose")
		p.run("lab", "up", p.folder)
	}
	require.Equal(t, "imported", p.inNode("db", "ls /named"))

	replaceIn(t, filepath.Join(p.folder, "compose.yaml"), "{named: {}}", "{named: {driver: local}}")
	words = refused("lab", "apply", p.name)
	require.Contains(t, words, "deletes its data")
	p.follow(words, "ddsctl lab down")
	p.follow(words, "docker volume rm")
	p.run("lab", "up", p.folder)
}
