//go:build linux

package acceptance

import (
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// sealed has nodes whose root file system is read-only, like those of the catalogue. One of them has a program in Go.
const sealed = `
services:
  web: {image: "debian:trixie-slim", init: true, user: "65534", read_only: true, cap_drop: [ALL], command: sleep infinity}
  db: {image: ddsctl/node, read_only: true, command: [node, web]}
`

// A program beside a node changes its name lookups and its clock, as measured in the node. Healing leaves nothing behind.
func TestFaultsBesideANode(t *testing.T) {
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	m := &meshed{t: t, engine: client, binary: binary, name: projectName("sealed"), folder: filepath.Join(t.TempDir(), "lab")}
	require.NoError(t, os.MkdirAll(m.folder, 0o700))
	require.NoError(t, writeFile(filepath.Join(m.folder, "compose.yaml"), sealed))
	t.Cleanup(func() {
		m.ddsctl("lab", "down", m.name)
		require.Empty(t, m.docker("ps", "--all", "--quiet", "--filter", "name="+m.name), "the programs beside the nodes end with them")
		leftNothing(t, client, m.name)
	})
	m.ddsctl("lab", "up", m.folder, "--name", m.name)
	for name, test := range map[string]func(*meshed){"dns": lookupsFail, "clock": clocksAreShifted, "io": filesAreSlow} {
		t.Run(name, func(t *testing.T) {
			inside := *m
			inside.t = t
			healthy := inside.state()
			test(&inside)
			require.Equal(t, healthy, inside.state())
		})
	}
	// A fault ends with its node. One of the nodes restarts, and the lab ends while both faults are active.
	m.inject("dns", "web,db", "--fail", "timeout")
	m.inject("clock", "web,db", "--offset", "1h")
	m.docker("restart", "-t", "1", m.nodes()["web"].ID)
	left := m.faults()
	require.Len(t, left, 2)
	for _, f := range left {
		require.Equal(t, []string{"db"}, f.Nodes)
	}
}

// run runs a shell command in the node web.
func (m *meshed) run(command string) string {
	m.t.Helper()
	return strings.TrimSpace(m.ddsctl("lab", "exec", m.name, "web", "sh", "-c", command))
}

// state describes what these faults change in the node: its name servers, its processes and the vDSO of the first one.
func (m *meshed) state() string {
	m.t.Helper()
	return m.run(`cat /etc/resolv.conf; programs=$(cat /proc/[0-9]*/comm); echo "$programs" | sort; start=$(grep vdso /proc/1/maps | cut -d- -f1)
		dd if=/proc/1/mem bs=4096 skip=$((0x$start / 4096)) count=1 status=none | sha256sum`)
}

// inject injects a fault into nodes, and waits until it is verified, which takes a while on a busy machine.
func (m *meshed) inject(kind, nodes string, args ...string) {
	m.t.Helper()
	m.ddsctl(append([]string{"fault", "inject", kind, m.name, nodes}, args...)...)
	require.Eventually(m.t, func() bool {
		faults := m.faults()
		return len(faults) > 0 && faults[len(faults)-1].Verified == "yes"
	}, 2*time.Minute, time.Second)
}

// refused checks that a command fails with a message.
func (m *meshed) refused(message string, args ...string) {
	m.t.Helper()
	out, err := m.try(m.binary, args...)
	require.Error(m.t, err)
	require.Contains(m.t, out, message)
}

// killBeside kills the program beside the node web, as if the machine had run out of memory.
func (m *meshed) killBeside(role string) {
	m.t.Helper()
	m.docker("kill", m.nodes()["web"].Name+"-ddsctl-"+role)
	require.Equal(m.t, "no", m.faults()[0].Verified)
}

// lookupsFail checks that a program in the node has to wait for name lookups, or gets no result.
func lookupsFail(m *meshed) {
	lookup := func(name string) (found bool, took time.Duration) {
		fields := strings.Fields(m.run("date +%s%N; getent hosts " + name + " >/dev/null; echo $?; date +%s%N"))
		require.Len(m.t, fields, 3)
		begin, err := strconv.ParseInt(fields[0], 10, 64)
		require.NoError(m.t, err)
		end, err := strconv.ParseInt(fields[2], 10, 64)
		require.NoError(m.t, err)
		return fields[1] == "0", time.Duration(end - begin)
	}
	found, _ := lookup("db")
	require.True(m.t, found)

	m.inject("dns", "web", "--delay", "1s")
	found, took := lookup("db")
	require.True(m.t, found)
	require.GreaterOrEqual(m.t, took, time.Second)
	m.ddsctl("fault", "heal", m.name, "--all")

	m.inject("dns", "web", "--fail", "nxdomain", "--name", "d*")
	found, _ = lookup("db")
	require.False(m.t, found)
	found, _ = lookup("web")
	require.True(m.t, found, "other names are not affected")
	m.killBeside("resolver")
	m.ddsctl("fault", "heal", m.name, "--all")
	found, _ = lookup("db")
	require.True(m.t, found)
}

// filesAreSlow checks the file accesses of programs that ran before the fault, and of those that the engine starts in the node.
func filesAreSlow(m *meshed) {
	if runtime.GOARCH != "amd64" {
		m.t.Skip("only x86-64 is supported")
	}
	// write writes a file in two parts, and prints the errors and the number of milliseconds.
	const write = `t=$(date +%s%N); dd if=/dev/zero of=FILE bs=1k count=2 2>&1 | grep -o "Input/output error"; echo $((($(date +%s%N) - t) / 1000000))`
	result := func(text string) (failed bool, took time.Duration) {
		fields := strings.Fields(text)
		milliseconds, err := strconv.Atoi(fields[len(fields)-1])
		require.NoError(m.t, err)
		return len(fields) > 1, time.Duration(milliseconds) * time.Millisecond
	}
	started := func(file string) (bool, time.Duration) { return result(m.run(strings.ReplaceAll(write, "FILE", file))) }
	m.run(`mkdir /dev/shm/data; mkfifo /dev/shm/ask /dev/shm/tell; while read -r x </dev/shm/ask; do { ` + strings.ReplaceAll(write, "FILE", "/dev/shm/data/old") + `; } >/dev/shm/tell; done >/dev/null 2>&1 &`)
	running := func() (bool, time.Duration) { return result(m.run("echo go >/dev/shm/ask; cat /dev/shm/tell")) }

	const delay = 2 * time.Second
	inject := func(args ...string) {
		m.ddsctl(append([]string{"fault", "inject", "io", m.name, "web", "--path", "/dev/shm/data"}, args...)...)
		require.Equal(m.t, "unknown", m.faults()[0].Verified, "nothing has used the folder yet")
	}
	inject("--delay", delay.String(), "--on", "write")
	m.refused("already has a fault of this kind", "fault", "inject", "io", m.name, "web", "--fail", "eio")
	m.refused("both would have to control its programs", "fault", "inject", "clock", m.name, "web", "--offset", "1h")
	for _, access := range []func() (bool, time.Duration){running, func() (bool, time.Duration) { return started("/dev/shm/data/new") }} {
		failed, took := access()
		require.False(m.t, failed)
		require.GreaterOrEqual(m.t, took, 2*delay)
	}
	_, took := started("/dev/shm/other")
	require.Less(m.t, took, 2*delay, "other folders are not affected")
	m.ddsctl("fault", "heal", m.name, "--all")
	_, took = running()
	require.Less(m.t, took, 2*delay)

	inject("--fail", "eio")
	failed, _ := running()
	require.True(m.t, failed)
	require.Equal(m.t, "yes", m.faults()[0].Verified)
	failed, _ = started("/dev/shm/other")
	require.False(m.t, failed)
	m.killBeside("fileio")
	failed, _ = running()
	require.False(m.t, failed, "the kernel releases the node's programs")
	m.ddsctl("fault", "heal", m.name, "--all")
	m.run("pkill -f /dev/shm/ask || kill $(grep -l /dev/shm/ask /proc/[0-9]*/cmdline | cut -d/ -f3 | grep -v $$); rm -r /dev/shm/*")
}

// clocksAreShifted checks the time that programs see that ran before the fault, that they start, and that the engine starts in the node.
func clocksAreShifted(m *meshed) {
	if runtime.GOARCH != "amd64" {
		m.t.Skip("only x86-64 is supported")
	}
	near := func(want time.Duration, reads func() time.Time) {
		m.t.Helper()
		before := time.Now()
		got := reads()
		const rounding = time.Second
		require.WithinRange(m.t, got, before.Add(want-rounding), time.Now().Add(want+rounding))
	}
	unix := func(text string) time.Time {
		seconds, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
		require.NoError(m.t, err)
		return time.Unix(seconds, 0)
	}
	started := func() time.Time { return unix(m.run("date +%s")) }
	// A shell that ran before prints the time of each request, and that of a program that it starts.
	m.run(`mkfifo /dev/shm/ask /dev/shm/tell; perl -e 'while (1) { open(A, "<", "/dev/shm/ask"); <A>; open(B, ">", "/dev/shm/tell"); print B time, " ", ` + "`date +%s`" + `; close(B) }' >/dev/null 2>&1 &`)
	ask := func(field int) func() time.Time {
		return func() time.Time { return unix(strings.Fields(m.run("echo >/dev/shm/ask; cat /dev/shm/tell"))[field]) }
	}
	address := m.nodes()["db"].AllAddresses()[0].String()
	inGo := func() time.Time {
		answer, err := http.Get("http://" + address + ":8080/")
		require.NoError(m.t, err)
		require.NoError(m.t, answer.Body.Close())
		at, err := http.ParseTime(answer.Header.Get("Date"))
		require.NoError(m.t, err)
		return at
	}
	all := func(want time.Duration) {
		m.t.Helper()
		near(want, started)
		near(want, ask(0))
		near(want, ask(1))
		near(want, inGo)
	}
	all(0)
	m.inject("clock", "web,db", "--offset", "-2h")
	all(-2 * time.Hour)
	m.ddsctl("fault", "heal", m.name, "--all")
	all(0)

	m.inject("clock", "web,db", "--offset", "90m")
	m.killBeside("clock")
	near(90*time.Minute, ask(0))
	m.ddsctl("fault", "heal", m.name, "--all")
	all(0)
	m.run("pkill perl || kill $(grep -l ^perl /proc/[0-9]*/comm | cut -d/ -f3); rm /dev/shm/ask /dev/shm/tell")

	// Without any process of ddsctl on the host, the program beside the node restores it when its time is over.
	m.ddsctl("fault", "inject", "clock", m.name, "web", "--offset", "1h", "--for", "6s")
	killKeepers(m.t, m.name)
	require.Eventually(m.t, func() bool { return time.Since(started()) < time.Minute && time.Until(started()) < time.Minute }, time.Minute, time.Second)
}
