//go:build unix

package acceptance

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func (u *user) docker(args ...string) string {
	u.t.Helper()
	out, err := exec.Command("docker", args...).CombinedOutput()
	require.NoError(u.t, err, "%s", out)
	return strings.TrimSpace(string(out))
}

// labShells returns the IDs of the containers of the lab's shells.
func (u *user) labShells() string {
	return u.docker("ps", "-aq", "--filter", "name="+u.name+"-ddsctl-shell")
}

func TestTheLabsShellHasTheRealClientsAndLeavesNothingBehind(t *testing.T) {
	u := newUser(t, "shell")
	u.up("etcd-leases")

	leases, _ := u.run("lab", "shell", u.name, "--", "etcdctl", "lease", "list")
	require.Regexp(t, `found [1-9] leases`, leases)
	u.run("lab", "shell", u.name, "--", "etcdctl", "--endpoints", "etcd:2379", "endpoint", "health")
	page, _ := u.run("lab", "shell", u.name, "-T", "--", "python3", "-c",
		"import etcd_client, peer; print(peer.Peer('vault:8080', 5).send('GET', '/owners.txt').text)")
	require.Contains(t, page, "newest_token")
	require.Empty(t, u.labShells())

	printed, said, code := u.try("lab", "exec", u.name, "etcd", "etcdctl", "lease", "list")
	require.Contains(t, []int{126, 127}, code)
	require.Empty(t, printed)
	require.Contains(t, said, "etcd has no program etcdctl")
	require.Contains(t, said, "ddsctl lab shell "+u.name+" -- etcdctl lease list")
	_, said, code = u.try("lab", "shell", u.name, "--", "psql")
	require.Equal(t, 127, code)
	require.Contains(t, said, "psql: no such program")

	u.env = append(u.env, "DDSCTL_LAB="+u.name)
	l := u.learnOnBareMachine("etcd-leases")
	require.Regexp(t, `found [1-9] leases`, l.enter("etcdctl lease list"))
	require.Contains(t, l.enter("curl -s http://vault:8080/owners.txt"), "newest_token")
	require.NoError(t, l.cmd.Process.Kill())
	l.end()

	open := func() *screen {
		s := u.screen(24, 80, nil, "lab", "shell", u.name)
		s.waitFor(`(?s)etcdctl lease list.*` + u.name + `\$ `)
		return s
	}
	s := open()
	s.press("\x1b[A\r") // the first suggestion
	s.waitFor(`locks/vault/owner`)
	confinement := u.docker("inspect", u.labShells(), "--format", "{{with .HostConfig}}{{.CapDrop}} {{.CapAdd}} "+
		"{{.ReadonlyRootfs}} {{.SecurityOpt}}{{end}} {{.Config.User}} {{range .Mounts}}{{.Type}}{{end}}")
	require.Equal(t, "[ALL] [] true [no-new-privileges:true] nobody tmpfs", confinement)
	applied, _ := u.run("lab", "apply", u.name, "-o", "json")
	require.Contains(t, applied, `"changed": false`)

	require.NoError(t, s.cmd.Process.Kill())
	s.end()
	require.Eventually(t, func() bool { return u.labShells() == "" }, time.Minute, 100*time.Millisecond)

	s = open()
	u.run("lab", "down", u.name)
	require.Equal(t, 1, s.end())
	s.waitFor(`the shell has ended`)
	require.Empty(t, u.labShells())
}

func TestTheLabsShellReachesEveryNetworkOfAnAttachedProject(t *testing.T) {
	if exec.Command("docker", "compose", "version").Run() != nil {
		t.Skip("no docker compose")
	}
	u := newUser(t, "shell-attached")
	u.run("image", "build", "nginx", "redis")
	file := filepath.Join(labFolder(t, map[string]string{"compose.yaml": `
services:
  web: {image: ddsctl/nginx, networks: [front]}
  store: {image: ddsctl/redis, networks: [back]}
networks: {front: {}, back: {internal: true}}
`}), "compose.yaml")
	u.docker("compose", "-p", u.name, "-f", file, "up", "-d", "--wait")
	defer u.docker("compose", "-p", u.name, "-f", file, "down", "-v", "--remove-orphans")

	u.run("attach", u.name, "--no-client")
	_, said, code := u.try("lab", "shell", u.name, "--", "true")
	require.Equal(t, 1, code)
	require.Contains(t, said, "`ddsctl attach "+u.name+"` starts it")

	u.run("attach", u.name)
	out, _ := u.run("lab", "shell", u.name, "--", "sh", "-c", "curl -s web:8080 && redis-cli -h store ping")
	require.Equal(t, "nginx\nPONG\n", out)
	u.run("detach", u.name)
	require.Empty(t, u.labShells())
}
