//go:build linux

package acceptance

import (
	"bytes"
	"cmp"
	"fmt"
	"math/rand/v2"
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

	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// chaosLab has two services that depend on each other, a volume and traffic, and needs only ddsctl's own image. EDIT is
// the placeholder that tests change.
var chaosLab = map[string]string{
	"compose.yaml": `
services:
  db:
    image: ddsctl/node
    command: [node, web, --name, db]
    read_only: true
    volumes: ["data:/data"]
  web:
    image: ddsctl/node
    command: [node, web, --name, web, --version, "EDIT"]
    read_only: true
    depends_on: {db: {condition: service_started}}
    deploy: {replicas: 2}
volumes:
  data: {}
`,
	"lab.yaml": `
version: 1
title: Chaos
services:
  db: {kind: web, ready: [{http: {port: 8080, path: /readyz}}]}
  web: {kind: web, ready: [{http: {port: 8080, path: /readyz}}]}
links:
  - {from: client, to: web, port: 8080}
  - {from: web, to: db, port: 8080}
disposable: true
workloads:
  - {name: visitors, target: "http://web:8080/", arrival: {rate: 20}, timeout: 2s}
`,
	"../storm.yaml": `
version: 1
title: Storm
lab: ./chaos
settle: 1s
phases:
  - {name: calm, for: 1s}
  - name: storm
    for: 4s
    steps:
      - inject: [kill, web-1, --for, 2s]
      - inject: [cut, "client->web-2", --for, 2s]
expect: ["errors <= 100%"]
`,
}

const chaosName = "chaos"

// chaosCommands are the commands that are running when something gets killed. The first one creates the lab that the
// others need.
var chaosCommands = [][]string{
	{"lab", "up", "./chaos"},
	{"lab", "apply", chaosName},
	{"lab", "restart", chaosName},
	{"fault", "inject", "kill", chaosName, "web-1", "--for", "3s"},
	{"fault", "inject", "pause", chaosName, "web-2", "--for", "3s"},
	{"fault", "inject", "delay", chaosName, "client->web-1", "--delay", "30ms", "--for", "1m"},
	{"fault", "inject", "isolate", chaosName, "db", "--for", "5s"},
	{"scenario", "run", "./storm.yaml", "--name", chaosName, "--keep"},
	{"lab", "down", chaosName},
}

// chaos is a lab on an engine of its own, in which the test kills things.
type chaos struct {
	t       *testing.T
	engine  *ownEngine
	program string
	dir     string // the working directory, and parent of all folders that ddsctl writes to
	random  *rand.Rand
	edits   int
	took    map[string]time.Duration // how long a command takes without interference
}

// Whatever is killed at whatever moment: afterwards `up` brings the lab up, or `down` removes everything. The seed
// determines what is killed, and at what fraction of the command's usual duration.
func TestChaos(t *testing.T) {
	rounds, _ := strconv.Atoi(os.Getenv("DDSCTL_CHAOS_ROUNDS"))
	if rounds == 0 || ostest.SkipsEngine() {
		t.Skip("takes a long time; run it with make chaos")
	}
	seed, err := strconv.ParseUint(cmp.Or(os.Getenv("DDSCTL_CHAOS_SEED"), "1"), 10, 64)
	require.NoError(t, err)
	first, err := strconv.Atoi(cmp.Or(os.Getenv("DDSCTL_CHAOS_FIRST"), "0"))
	require.NoError(t, err)
	c := &chaos{t: t, engine: newOwnEngine(t), program: buildStatic(t), dir: t.TempDir(), took: map[string]time.Duration{}}
	for _, folder := range []string{chaosName, "tmp", "run", "home"} {
		require.NoError(t, os.Mkdir(filepath.Join(c.dir, folder), 0o700))
	}
	for round := first; round < first+rounds; round++ {
		c.random = rand.New(rand.NewPCG(seed, uint64(round)))
		c.round(round)
	}
}

func (c *chaos) round(round int) {
	c.edit()
	command := chaosCommands[c.random.IntN(len(chaosCommands))]
	fresh := c.random.IntN(2) == 0
	part, victim, second := c.random.Float64(), c.random.IntN(len(victims)), c.random.IntN(3*len(victims))
	down := c.random.IntN(2) == 0
	if command[1] != "up" {
		c.must("lab", "up", "./chaos")
	} else if fresh {
		c.must("lab", "down", "--all", "--volumes")
	}
	usual := cmp.Or(c.took[command[1]], 3*time.Second)
	moment := time.Duration(part * float64(usual))
	c.t.Logf("round %d: %s, after %v kill %s", round, strings.Join(command, " "), moment.Round(time.Millisecond), victims[victim].name)
	running := c.begin(command...)
	ended := running.within(moment)
	victims[victim].kill(c, running)
	if second < len(victims) {
		c.t.Logf("  and %s", victims[second].name)
		victims[second].kill(c, running)
	}
	if !ended {
		running.wait()
	}
	c.sane(running)
	if down {
		c.down()
		return
	}
	c.must("lab", "up", "./chaos")
	again := c.must("lab", "up", "./chaos")
	require.Contains(c.t, again, "nothing to change")
	status := c.must("lab", "status", chaosName)
	require.NotContains(c.t, status, "exited", "after up")
}

// edit changes the lab's files, so that there is something to apply.
func (c *chaos) edit() {
	c.edits++
	for name, text := range chaosLab {
		text = strings.ReplaceAll(text, "EDIT", fmt.Sprint("v", c.edits))
		require.NoError(c.t, os.WriteFile(filepath.Join(c.dir, chaosName, name), []byte(text), 0o600))
	}
}

// A victim is something to kill while a command is running.
type victim struct {
	name string
	kill func(c *chaos, running *commandRun)
}

var victims = []victim{
	{"ddsctl", func(_ *chaos, r *commandRun) { _ = r.cmd.Process.Kill() }},
	{"ddsctl, by SIGTERM", func(_ *chaos, r *commandRun) { _ = r.cmd.Process.Signal(syscall.SIGTERM) }},
	{"ddsctl, by Ctrl-C", func(_ *chaos, r *commandRun) { _ = r.cmd.Process.Signal(os.Interrupt) }},
	{"the wire", func(c *chaos, _ *commandRun) { c.docker("kill", chaosName+"-ddsctl-wire-1") }},
	{"the traffic client", func(c *chaos, _ *commandRun) { c.docker("kill", chaosName+"-ddsctl-client-1") }},
	{"a container", func(c *chaos, _ *commandRun) { c.docker("kill", c.anyContainer()) }},
	{"a container, and remove it", func(c *chaos, _ *commandRun) { c.docker("rm", "--force", c.anyContainer()) }},
	{"dockerd; containers live on", func(c *chaos, _ *commandRun) { c.engine.kill(); c.engine.start() }},
	{"dockerd and all containers", func(c *chaos, _ *commandRun) { c.engine.kill(); c.engine.start("--live-restore=false") }},
}

// docker talks to the engine directly. It ignores errors about things that do not exist, because the test may have
// killed them.
func (c *chaos) docker(args ...string) string {
	out, _ := exec.Command("docker", append([]string{"--host", c.engine.address()}, args...)...).Output()
	return strings.TrimSpace(string(out))
}

func (c *chaos) anyContainer() string {
	ids := strings.Fields(c.docker("ps", "--quiet", "--all", "--no-trunc"))
	if len(ids) == 0 {
		return "none"
	}
	return ids[c.random.IntN(len(ids))]
}

// commandRun is a running ddsctl process.
type commandRun struct {
	t     *testing.T
	cmd   *exec.Cmd
	out   bytes.Buffer
	ended chan struct{}
}

func (c *chaos) begin(args ...string) *commandRun {
	r := &commandRun{t: c.t, cmd: exec.Command(c.program, args...), ended: make(chan struct{})}
	in := func(folder string) string { return filepath.Join(c.dir, folder) }
	r.cmd.Dir, r.cmd.Stdout, r.cmd.Stderr = c.dir, &r.out, &r.out
	r.cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "DOCKER_HOST=" + c.engine.address(), "HOME=" + in("home"), "TMPDIR=" + in("tmp"), "XDG_RUNTIME_DIR=" + in("run")}
	c.engine.network.Do(c.t, r.cmd.Start) // outside the engine's network, as on any machine
	go func() {
		_ = r.cmd.Wait()
		close(r.ended)
	}()
	return r
}

// within reports whether the command ends within the given time.
func (r *commandRun) within(d time.Duration) bool {
	select {
	case <-r.ended:
		return true
	case <-time.After(d):
		return false
	}
}

// wait waits for the command. If it hangs, the test fails and shows where.
func (r *commandRun) wait() {
	r.t.Helper()
	if r.within(5 * time.Minute) {
		return
	}
	_ = r.cmd.Process.Signal(syscall.SIGQUIT) // prints the stack of each goroutine
	<-r.ended
	r.t.Fatalf("%v hangs:\n%s", r.cmd.Args[1:], r.out.String())
}

// must runs a command that has to succeed.
func (c *chaos) must(args ...string) string {
	c.t.Helper()
	begin := time.Now()
	r := c.begin(args...)
	r.wait()
	require.True(c.t, r.cmd.ProcessState.Success(), "%v: %v\n%s", args, r.cmd.ProcessState, r.out.String())
	c.took[args[1]] = time.Since(begin)
	return r.out.String()
}

// sane fails the test if a command ended in a way that ddsctl does not document, such as a panic.
func (c *chaos) sane(r *commandRun) {
	c.t.Helper()
	require.NotContains(c.t, r.out.String(), "goroutine ", "%v panicked", r.cmd.Args[1:])
}

// down takes the lab down and checks that nothing is left: no containers, kernel rules, files or processes.
func (c *chaos) down() {
	c.t.Helper()
	r := c.begin("lab", "down", chaosName, "--volumes")
	r.wait()
	if !r.cmd.ProcessState.Success() {
		require.Contains(c.t, r.out.String(), "is not running", "%s", r.out.String())
	}
	for what, args := range map[string][]string{
		"containers": {"ps", "--all", "--format", "{{.Names}}"}, "volumes": {"volume", "ls", "--format", "{{.Name}}"},
		"networks": {"network", "ls", "--filter", "type=custom", "--format", "{{.Name}}"},
	} {
		require.Empty(c.t, c.docker(args...), "%s are left\n%s", what, r.out.String())
	}
	isOurs := func(table string) bool { return strings.Contains(table, "ddsctl-") }
	hasNoRules := func() bool { return !slices.ContainsFunc(netlab.Tables(c.t, c.engine.network), isOurs) }
	// The kernel needs a moment to remove a table.
	require.Eventually(c.t, hasNoRules, 10*time.Second, 50*time.Millisecond, "rules are left in the kernel")
	require.Empty(c.t, netlab.Emulators(c.t, c.engine.network), "netem is still in the kernel")
	later := time.Now().Add(time.Hour)
	files, err := atomicfile.Unfinished(c.dir, later)
	require.NoError(c.t, err)
	require.Empty(c.t, files)
	temporary, err := os.ReadDir(filepath.Join(c.dir, "tmp"))
	require.NoError(c.t, err)
	require.Empty(c.t, temporary)
	locks := filepath.Join(c.dir, "run", "ddsctl")
	all, err := filepath.Glob(filepath.Join(locks, "*"))
	require.NoError(c.t, err)
	free, err := lock.Abandoned(locks, later)
	require.NoError(c.t, err)
	require.Len(c.t, free, len(all), "a lock is still held: %v", all)
	for _, l := range free {
		require.NotContains(c.t, l.Holder.Key, " "+chaosName, "down releases the lab's lock")
	}
	// A process that waits to heal a fault ends when it notices that the lab is gone.
	require.Eventually(c.t, func() bool { return len(c.processes()) == 0 }, time.Minute, 100*time.Millisecond, "ddsctl processes are still running")
}

// processes returns the IDs of processes that run the program outside containers.
func (c *chaos) processes() (left []string) {
	programs, err := filepath.Glob("/proc/[0-9]*/exe")
	require.NoError(c.t, err)
	for _, program := range programs {
		if path, err := os.Readlink(program); err == nil && path == c.program {
			left = append(left, program)
		}
	}
	return left
}
