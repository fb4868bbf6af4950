//go:build unix

package acceptance

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestABindMountedFileIsEditedAppliedAndRestored(t *testing.T) {
	u, dir := newUser(t, "bind"), t.TempDir()
	config, editor := filepath.Join(dir, "redis.conf"), filepath.Join(dir, "editor")
	require.NoError(t, os.WriteFile(config, []byte("maxclients 111\n"), 0o644))
	require.NoError(t, writeFile(editor, `sed -i.old s/111/222/ "$1"`)) // like many editors, it replaces the file
	require.NoError(t, writeFile(filepath.Join(dir, "compose.yaml"), `
services:
  cache:
    image: ddsctl/redis
    entrypoint: [redis-server, /etc/cache.conf]
    volumes: ["./redis.conf:/etc/cache.conf:ro"]
    healthcheck: {test: [CMD, redis-cli, ping]}
`))
	u.env = []string{"VISUAL=sh " + editor}
	s := u.dashboardOf(dir, dir)
	// The image declares a volume, and `lab down` keeps the volumes of a user's project.
	t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name, "--volumes").Run() })
	s.shows("the node", `(?s)● live.*cache`)
	inCache := func(command string) string {
		out, _ := u.run("lab", "exec", u.name, "cache", "--", "sh", "-c", command)
		return out
	}
	const setting = "redis-cli config get maxclients"
	inCache("echo mine > /tmp/marker")

	s.keys("-l", ":edit redis.conf")
	s.keys("Enter")
	s.shows("the edit", `(?s)✓ ddsctl lab apply.*\+ maxclients 222`)
	require.Contains(t, inCache(setting), "222")

	s.keys("u")
	s.shows("the way back", `(?s)✓ undo the edit.*\+ maxclients 111`)
	require.Contains(t, inCache(setting), "111")

	require.NoError(t, os.WriteFile(config, []byte("maxclients 333\n"), 0o644))
	u.run("lab", "apply", u.name, "--keep-faults")
	require.Contains(t, inCache(setting), "333")
	require.Contains(t, inCache("cat /tmp/marker"), "mine", "the container keeps its files")
}

func TestBrokenEditsAreUndoneInALaterDashboardAndTheLabKeepsItsChanges(t *testing.T) {
	u, dir := newUser(t, "undo"), t.TempDir()
	editor := filepath.Join(dir, "editor")
	u.env = []string{"VISUAL=sh " + editor}
	s := u.smallDashboard(dir, "replicated-service")
	edit := func(file, script string) {
		require.NoError(t, writeFile(editor, `sed -i.old '`+script+`' "$1"`))
		s.keys("-l", ":edit "+file)
		s.keys("Enter")
	}
	const kept = `● overload the replicas.*● add a replica`
	requireKept := func() {
		replicas, _ := u.run("lab", "status", u.name)
		require.Contains(t, replicas, "dictionary-4")
		s.shows("the rate and the replica", `(?s)`+kept)
	}

	s.shows("traffic", `\d/s`)
	u.run("lab", "scale", u.name, "dictionary=4")
	u.run("traffic", "set", u.name, "readers", "--rate", "350")
	s.pressEntry("add a readiness probe")
	requireKept()
	s.keys("C")
	s.shows("the code that runs", `(?s)haproxy-probe.cfg runs.*\+ +option httpchk`)
	s.keys("q")

	edit("haproxy-probe.cfg", "s/maxconn 10 /maxconn 11 /")
	s.shows("the edit", `(?s)\[probe, copy\].*✓ ddsctl lab apply.*maxconn 11`)
	edit("haproxy-probe.cfg", "s/maxconn 11 /maxcon 11 /")
	s.shows("the balancer's error", `╭─ ✗ ddsctl lab apply`)
	edit("compose.yaml", "s/^services:/services: [/")
	s.shows("the error in the Compose file", `e corrects \S+compose.yaml`)
	s.tmux("kill-server")

	s = u.openDashboard(dir)
	s.shows("the way back", `(?s)● live.*press u to undo the edit of \S+compose.yaml`)
	s.keys("u")
	s.shows("the first undo", `(?s)[✓✗] undo the edit of \S+compose.yaml`)
	s.keys("u")
	s.shows("the second undo", `✓ undo the edit of \S+haproxy-probe.cfg`)
	requireKept()
	s.keys("C")
	s.shows("the user's line", `\+ [^\n]*maxconn 11`)
}

func TestTheTryListFollowsThePortOfARestartedNode(t *testing.T) {
	u := newUser(t, "port")
	s := u.smallDashboard(t.TempDir(), "caching-layer")
	port := func() string {
		state, err := u.client.State(t.Context(), u.name)
		require.NoError(t, err)
		at := slices.IndexFunc(state.Containers, func(c engine.Container) bool { return c.Service == "cache" })
		return strconv.Itoa(int(state.Containers[at].Ports[0].Host))
	}

	s.pressEntry("look up a number")
	before := port()
	u.run("lab", "restart", u.name, "cache")
	if port() == before {
		t.Skip("this engine keeps the port")
	}

	s.keys("Down", "Up")
	s.shows("the new port", `\$ curl [^\n]*:`+port()+`/`)
	s.pressEntry("look up a number")
}
