//go:build linux

package acceptance

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// ownEngine is a separate Docker engine in its own network. The test can stop and restart it while its containers keep
// running.
type ownEngine struct {
	t       *testing.T
	dir     string
	network *netlab.Namespace
	daemon  *exec.Cmd
	ended   chan error
}

func newOwnEngine(t *testing.T) *ownEngine {
	t.Helper()
	ostest.NeedsRoot(t, "start an engine of its own")
	if _, err := exec.LookPath("dockerd"); err != nil {
		t.Skip("this machine has no dockerd of its own to restart")
	}
	dir, err := os.MkdirTemp("", "ddsctl-engine-") //nolint:usetesting // its path must be short, since a socket has it, and it holds mounts
	require.NoError(t, err)
	e := &ownEngine{t: t, dir: dir, network: netlab.New(t).Host}
	t.Cleanup(func() {
		if text := e.log(); t.Failed() {
			t.Logf("the engine's log ends with\n%s", text[max(0, len(text)-4000):])
		}
		if ids, err := exec.Command("docker", "--host", e.address(), "ps", "--quiet", "--all").Output(); err == nil && len(ids) > 0 {
			_ = exec.Command("docker", append([]string{"--host", e.address(), "rm", "--force"}, strings.Fields(string(ids))...)...).Run() // otherwise they would outlive it
		}
		e.stop()
		for _, mount := range mountsUnder(t, dir) { // an engine with live-restore leaves its containers running
			require.NoError(t, syscall.Unmount(mount, 0), mount)
		}
		require.NoError(t, os.RemoveAll(dir))
	})
	e.start()
	return e
}

// mountsUnder returns the mounts below a folder, innermost first.
func mountsUnder(t *testing.T, dir string) []string {
	t.Helper()
	table, err := os.ReadFile("/proc/self/mountinfo")
	require.NoError(t, err)
	var mounts []string
	for line := range strings.Lines(string(table)) {
		const mountPoint = 4 // proc_pid_mountinfo(5)
		if fields := strings.Fields(line); len(fields) > mountPoint && strings.HasPrefix(fields[mountPoint], dir+"/") {
			mounts = append(mounts, fields[mountPoint])
		}
	}
	slices.Reverse(mounts) // listed in the order in which they were mounted
	return mounts
}

func (e *ownEngine) path(name string) string { return filepath.Join(e.dir, name) }

func (e *ownEngine) address() string { return "unix://" + e.path("sock") }

func (e *ownEngine) log() string {
	text, _ := os.ReadFile(e.path("log"))
	return string(text)
}

// start starts the engine. Its containers keep running when it ends, unless options say otherwise.
func (e *ownEngine) start(options ...string) {
	e.t.Helper()
	if len(options) == 0 {
		options = []string{"--live-restore"}
	}
	log, err := os.OpenFile(e.path("log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	require.NoError(e.t, err)
	defer log.Close()
	e.daemon = exec.Command("dockerd", append([]string{"--data-root", e.path("data"), "--exec-root", e.path("run"), "--pidfile", e.path("pid"), "--host", e.address(),
		"--containerd-namespace", "ddsctl-test", "--containerd-plugins-namespace", "ddsctl-test-plugins", "--bridge", "none"}, options...)...)
	e.daemon.Stdout, e.daemon.Stderr = log, log
	e.network.Do(e.t, e.daemon.Start) // a child process inherits the network namespace of the thread that starts it
	e.ended = make(chan error, 1)
	daemon, ended := e.daemon, e.ended
	go func() { ended <- daemon.Wait() }()
	require.Eventually(e.t, func() bool {
		return exec.Command("docker", "--host", e.address(), "version").Run() == nil
	}, 5*time.Minute, 100*time.Millisecond, "the engine does not answer")
}

// kill kills the engine together with its containerd. Otherwise the next engine would take the dying containerd for its
// own and wait for it in vain.
func (e *ownEngine) kill() {
	e.t.Helper()
	text, err := os.ReadFile(e.path("run/containerd/containerd.pid"))
	require.NoError(e.t, err)
	containerd, err := strconv.Atoi(strings.TrimSpace(string(text)))
	require.NoError(e.t, err)
	_ = e.daemon.Process.Kill()
	<-e.ended
	e.daemon = nil
	require.Eventually(e.t, func() bool { return errors.Is(syscall.Kill(containerd, 0), syscall.ESRCH) }, time.Minute, 10*time.Millisecond,
		"containerd (%d) outlives its engine", containerd)
}

// stop stops the engine and waits for it; its containers keep running.
func (e *ownEngine) stop() {
	if e.daemon == nil {
		return
	}
	_ = e.daemon.Process.Signal(syscall.SIGTERM)
	select {
	case <-e.ended:
	case <-time.After(time.Minute):
		_ = e.daemon.Process.Kill()
		<-e.ended
	}
	e.daemon = nil
}

// A lab with traffic that only needs ddsctl's own image, which is quick to load into an empty engine.
var oneService = map[string]string{
	"compose.yaml": `
services:
  web:
    image: ddsctl/node
    command: [node, web, --name, web]
    read_only: true
    cap_drop: [ALL]
    mem_limit: 96m
`,
	"lab.yaml": `
version: 1
title: One service
services:
  web:
    kind: web
    ready:
      - http: {port: 8080, path: /readyz}
links:
  - {from: client, to: web, port: 8080}
disposable: true
workloads:
  - name: visitors
    target: http://web:8080/
    arrival: {rate: 50}
    timeout: 2s
`,
}

// The engine stops while the dashboard is watching, and comes back; the lab's containers keep running all the time.
func TestDashSaysThatTheEngineIsLostAndFindsItAgain(t *testing.T) {
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	engine := newOwnEngine(t)
	program := buildStatic(t)
	lab := filepath.Join(t.TempDir(), "lost-and-found")
	require.NoError(t, os.Mkdir(lab, 0o755))
	for name, text := range oneService {
		require.NoError(t, os.WriteFile(filepath.Join(lab, name), []byte(text), 0o600))
	}
	environment := []string{"DOCKER_HOST=" + engine.address(), "XDG_STATE_HOME=" + t.TempDir()}
	run := func(args ...string) string {
		cmd := exec.Command(program, args...)
		cmd.Env = append(os.Environ(), environment...)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%v: %s\n%s", args, out, engine.log())
		return string(out)
	}
	run("lab", "up", lab)
	s := newDashScreen(t,
		fmt.Sprintf("env LANG=C.UTF-8 TERM=xterm-256color %s %s dash lost-and-found; echo left with $?; exec sleep 600", strings.Join(environment, " "), program))
	s.shows("traffic", allSucceed)
	s.shows("that all is live", `● live`)

	engine.stop()
	s.shows("that the engine is lost", `engine unreachable, retrying`)
	require.NotContains(t, s.text(), "● live")
	engine.start()
	s.shows("that it is found again", `● live`)
	s.shows("traffic again", allSucceed)
	s.keys("3")
	s.shows("the node's state", `● web +ready`)
	s.keys("q")
	s.shows("the end", `left with 0`)
	run("lab", "down", "lost-and-found")
}
