//go:build linux

package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestWorkGoesOnAfterAReboot(t *testing.T) {
	onLaptop(t)
	student := func(t *testing.T, lab string) *user {
		u := newShopkeeper(t, "reboot")
		u.name = lab // the engine has no other user
		u.binary = os.Getenv("DDSCTL_PROGRAM")
		return u
	}

	t.Run("lesson", func(t *testing.T) {
		u := student(t, "sharded-redis")
		folder := filepath.Join(t.TempDir(), "mine")
		u.run("lab", "init", u.name, folder)
		u.shell("echo '# my edit' >>" + filepath.Join(folder, "twemproxy.yml"))
		u.run("lab", "up", folder)

		finishStepsBefore(t, u.name, "which-shard")
		u.run("exercise", "answer", "when-it-dies", "b")
		points, _ := u.run("exercise", "progress", u.name)
		u.run("fault", "inject", "kill", "redis-2")
		u.run("fault", "inject", "stop", "redis-3") // no pause: under cgroup v1, it would survive the kill
		u.run("fault", "inject", "delay", "twemproxy->redis-1", "--delay", "500ms")

		u.reboot()
		s := u.screen(40, 200, noColor, "learn", "--plain", u.name)
		s.pressEnterUntil(func() bool { return s.shows(`Find a key's shard`, 0) })
		require.Contains(t, s.all(), "without its earlier faults: kill redis-2, stop redis-3, delay")
		s.interrupt()

		u.isHealthy()
		config, _ := u.run("lab", "exec", "twemproxy", "cat", "/etc/twemproxy/twemproxy.yml")
		require.Contains(t, config, "# my edit")
		after, _ := u.run("exercise", "progress", u.name)
		require.Equal(t, points, after)
	})

	t.Run("partition", func(t *testing.T) {
		u := student(t, "etcd-cluster")
		u.run("lab", "up", u.name)
		u.run("lab", "exec", "admin", "etcdctl", "--endpoints", "etcd-2:2379", "put", "kept", "yesterday")
		u.run("fault", "inject", "partition", "etcd-1", "etcd-2,etcd-3")

		u.reboot()
		_, words, _ := u.try("fault", "list")
		require.Contains(t, words, "etcd-cluster is stopped")
		_, words = u.run(strings.Fields(adviceIn(t, words))...)
		require.Contains(t, words, "without its earlier faults: partition")

		u.isHealthy()
		value, _ := u.run("lab", "exec", "admin", "etcdctl", "--endpoints", "etcd-1:2379", "get", "kept")
		require.Contains(t, value, "yesterday")
	})
}

// isHealthy expects no faults, and traffic that succeeds.
func (u *user) isHealthy() {
	faults, _ := u.run("fault", "list", u.name, "-o", "json")
	require.JSONEq(u.t, "[]", faults)
	u.watchUntilItWorks(openLab(u.t, u.name))
}

// reboot kills the user's ddsctl processes and the engine with all its containers, and waits until the engine is back.
func (u *user) reboot() {
	text, err := os.ReadFile(os.Getenv("DDSCTL_POWER"))
	require.NoError(u.t, err)
	machine, err := strconv.Atoi(strings.TrimSpace(string(text)))
	require.NoError(u.t, err)
	signalAll(append(u.ownProcesses(), machine), syscall.SIGKILL)

	require.Eventually(u.t, func() bool {
		state, err := u.client.State(u.t.Context(), u.name)
		return err == nil && !slices.ContainsFunc(state.Containers, engine.Container.Running)
	}, 5*time.Minute, time.Second, "the engine starts again, without its containers")
}
