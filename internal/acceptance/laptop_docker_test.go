//go:build linux

package acceptance

import (
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// onLaptop skips a test unless .ci/platforms/laptop has prepared its engine.
func onLaptop(t *testing.T) {
	t.Helper()
	if os.Getenv("DDSCTL_LAPTOP_TEST") == "" {
		t.Skip("needs an engine like that of a laptop: make laptop-test")
	}
}

func TestEveryLabWorksWithManyProcessors(t *testing.T) {
	onLaptop(t)
	// The first asks the kernel, and the second reads /sys.
	seen := dockerOutput(t, "run", "--rm", "debian:trixie-slim", "sh", "-c", "nproc; getconf _NPROCESSORS_ONLN")
	require.Equal(t, []string{"64", "64"}, strings.Fields(seen), "the processors that a container sees")

	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	wanted := wantedLabs(t)
	for _, e := range slices.DeleteFunc(slices.Clone(catalogue), func(e labs.Entry) bool { return !wanted(e) }) {
		t.Run(e.Slug, func(t *testing.T) {
			u := newShopkeeper(t, e.Slug)
			began := time.Now()
			u.up(e.Slug)
			u.watchUntilItWorks(openLab(t, e.Slug))
			u.reachedNoLimit(began)
		})
	}
}

// dockerOutput runs a command of Docker, and returns what it prints.
func dockerOutput(t *testing.T, args ...string) string {
	t.Helper()
	var said strings.Builder
	cmd := exec.Command("docker", args...) // a cleanup may call it, after the test's context has ended
	cmd.Stderr = &said
	out, err := cmd.Output()
	require.NoError(t, err, "docker %v: %s%s", args, out, said.String())
	return strings.TrimSpace(string(out))
}

// reachedNoLimit asks the engine and the kernel whether a container of the lab has run out of memory or tasks. Its
// traffic may succeed all the same, until the node needs one more thread.
func (u *user) reachedNoLimit(since time.Time) {
	t := u.t
	unix := func(at time.Time) string { return strconv.FormatInt(at.Unix(), 10) }
	assert.Empty(t, dockerOutput(t, "events", "--since", unix(since), "--until", unix(time.Now()),
		"--filter", "event=oom", "--filter", "label=com.docker.compose.project="+u.name), "out of memory")
	for _, c := range u.state().Containers {
		if !c.Running() {
			continue
		}
		pid := dockerOutput(t, "inspect", "--format", "{{.State.Pid}}", c.ID)
		read := func(name string) string {
			for _, folder := range []string{"/sys/fs/cgroup/pids/", "/sys/fs/cgroup/"} { // versions 1 and 2
				if text, err := os.ReadFile("/proc/" + pid + "/root" + folder + name); err == nil {
					return strings.TrimSpace(string(text))
				}
			}
			return "unknown"
		}
		t.Logf("%s has %s of %s tasks", c.Name, read("pids.current"), read("pids.max"))
		assert.Equal(t, "max 0", read("pids.events"), "how often %s was refused a task", c.Name)
	}
}
