//go:build unix

package acceptance

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// sampleArguments has a row for each command that does not run without arguments. mine is a lab's folder.
var sampleArguments = map[string]string{
	"attach": "./mine", "detach": "shop", "experiment": "topz", "explore": "topz",
	"incident": "topz", "learn": "topz",
	"exercise answer": "sharded-redis when-it-dies a", "exercise check": "sharded-redis eject",
	"exercise export": "topz", "exercise grade": "missing.json", "exercise hint": "sharded-redis eject",
	"exercise list": "sharded-redis", "exercise show": "sharded-redis eject", "exercise watch": "sharded-redis",
	"fault heal": "--all", "incident answer": "web down", "lecture": "topz",
	"image build": "redis", "image export": "topz --file images.tar", "image import": "missing.tar",
	"lab exec": "web true", "lab export": "topz --format dot", "lab init": "topz ./mine", "lab lint": "./mine",
	"lab migrate": "./mine", "lab scale": "web=2", "lab seal": "./mine", "lab shell": "web", "lab show": "topz",
	"lab test": "./mine --trust", "lab up": "topz",
	"scenario lint": "shard-loss", "scenario measure": "shard-loss", "scenario run": "shard-loss",
	"scenario show": "shard-loss", "scenario simulate": "missing.yaml",
	"traffic compare": "before.json after.json", "traffic run": "-f missing.yaml", "traffic set": "--rate 5",
}

// otherModes are command lines whose flags or arguments choose another kind of work.
var otherModes = []string{
	"dash --snapshot -", "design shop ./design", "doctor --fix --yes", "implement etcd-locks ./locks",
	"lab down --all", "lab list kafka", "lab logs --follow", "lab watch --once", "tap --for 5s", "traffic show --watch",
	"lecture topz sharding-proxy hot-shard --dry-run",
}

// endsWithCtrlC are the lines with an engine whose normal end is Ctrl-C.
var endsWithCtrlC = []string{
	"dash", "exercise watch sharded-redis", "lab logs --follow", "lab watch", "tap", "traffic show --watch",
	"design shop ./design", "implement etcd-locks ./locks",
}

// invocation is a command line, and what it does without an engine.
type invocation struct {
	line string
	code int
}

func (s invocation) args(host string, more ...string) []string {
	return slices.Concat([]string{"--host=" + host}, strings.Fields(s.line), more)
}

// isRole reports whether a command is a program for a lab's containers. It would listen or connect on this machine.
func isRole(name string) bool { return strings.HasPrefix(name, "node ") }

// sampleLines returns a line for each command that works on this machine. It moves the test into an empty folder.
func sampleLines(t *testing.T) (samples []invocation) {
	t.Chdir(t.TempDir())
	t.Setenv("DOCKER_HOST", noEngine(t))
	code, _, said := called(t.Context(), "", "lab", "init", "./mine")
	require.Zero(t, code, said)

	lines := slices.Clone(otherModes)
	eachCommand(func(name string, cmd *cobra.Command) {
		needsServer := strings.HasPrefix(name, "class") || name == "image load"
		if needsServer || cmd.Hidden || isRole(name) {
			return
		}
		args := sampleArguments[name]
		if kind, err := fault.Lookup(cmd.Name()); err == nil && cmd.Parent().Name() == "inject" {
			args = strings.TrimPrefix(strings.ReplaceAll(kind.Help().Example, "'", ""), cmd.Name()+" ")
		}
		lines = append(lines, strings.TrimSpace(name+" "+args))
	})

	for _, line := range lines {
		code, _, said := called(t.Context(), "", strings.Fields(line)...)
		assert.NotEqual(t, exit.Usage, code, "add arguments for `%s` to sampleArguments: %s", line, said)
		samples = append(samples, invocation{line, code})
	}
	return samples
}

func withCode(samples []invocation, code int) []invocation {
	return slices.DeleteFunc(slices.Clone(samples), func(s invocation) bool { return s.code != code })
}

func TestEveryCommandFollowsTheConventions(t *testing.T) {
	samples := sampleLines(t)
	offline, online := withCode(samples, exit.Done), withCode(samples, exit.Unreachable)
	require.Greater(t, len(offline), 25)
	require.Greater(t, len(online), 50)

	t.Run("an unknown word is named and fails", unknownWordsFail)
	t.Run("an empty list is []", func(t *testing.T) { listsAreNeverNull(t, offline) })
	t.Run("a table is whole in 80 columns", func(t *testing.T) { tablesFit(t, offline) })
	t.Run("a socket without an engine is a missing engine", func(t *testing.T) { socketsAreUnreachable(t, online) })
	t.Run("an interrupted command ends with its signal", func(t *testing.T) { signalsAreRaised(t, online) })
}

func unknownWordsFail(t *testing.T) {
	check := func(name string, takesWords bool) {
		lines := []string{name + " bogus --help", name + " -h bogus", "help " + name + " bogus"}
		if !takesWords {
			lines = append(lines, name+" bogus")
		}
		for _, line := range lines {
			code, out, said := called(t.Context(), "", strings.Fields(line)...)
			if takesWords {
				assert.Zero(t, code, line)
				assert.Contains(t, out, "Usage:\n  ddsctl "+name, line)
				continue
			}
			assert.Equal(t, exit.Usage, code, line)
			assert.Contains(t, said, `"bogus"`, line)
			assert.Empty(t, out, line)
		}
	}

	check("", false)
	check("completion", false)
	eachCommand(func(name string, cmd *cobra.Command) {
		isGroup := cmd.HasSubCommands() && name != "incident"
		flagsEndAtNode := name == "lab exec"
		if !isRole(name) && !flagsEndAtNode {
			check(name, !isGroup && cmd.Use != cmd.Name())
		}
	})
}

// withOutputFlag returns the samples of the commands that print a table or JSON.
func withOutputFlag(t *testing.T, samples []invocation) []invocation {
	return slices.DeleteFunc(slices.Clone(samples), func(s invocation) bool {
		cmd, err := resolve(call{args: strings.Fields(s.line)})
		require.NoError(t, err)
		return cmd.Flag("output") == nil || !strings.Contains(cmd.Flag("output").Usage, "json")
	})
}

func listsAreNeverNull(t *testing.T, offline []invocation) {
	for _, s := range withOutputFlag(t, offline) {
		code, out, said := called(t.Context(), "", s.args(noEngine(t), "-o", "json")...)
		assert.Zero(t, code, "%s: %s", s.line, said)
		assert.Regexp(t, `^[\[{]`, out, s.line)
		assert.NotRegexp(t, `(?m)\bnull,?$`, out, s.line)
	}

	for line, want := range map[string]int{"lab lint topz": 0, "scenario report": 0, "lab list zzzz": exit.Failed} {
		code, out, _ := called(t.Context(), "", append(strings.Fields(line), "-o", "json")...)
		assert.Equal(t, want, code, line)
		assert.Equal(t, "[]\n", out, line)
	}
}

// printedIn80Columns runs a command in this process, with a terminal as its standard output.
func printedIn80Columns(t *testing.T, args ...string) string {
	t.Setenv("LC_ALL", "C.UTF-8")
	t.Setenv("NO_COLOR", "1")
	keys, tty, err := pty.Open()
	require.NoError(t, err)
	defer keys.Close()
	require.NoError(t, pty.Setsize(keys, &pty.Winsize{Rows: 24, Cols: 80}))

	var shown strings.Builder
	var reading sync.WaitGroup
	reading.Go(func() { _, _ = io.Copy(&shown, keys) })
	cli.Run(t.Context(), args, strings.NewReader(""), tty, io.Discard)
	_ = tty.Close()
	reading.Wait()
	return strings.ReplaceAll(shown.String(), "\r", "")
}

func tablesFit(t *testing.T, offline []invocation) {
	for _, s := range append(withOutputFlag(t, offline), invocation{line: "doctor"}, invocation{line: "image docs"}) {
		if s.line == "exercise export topz" || s.line == "lab show topz" { // JSON, and a guide with commands to copy
			continue
		}
		for line := range strings.Lines(printedIn80Columns(t, s.args(noEngine(t))...)) {
			assert.LessOrEqual(t, ansi.StringWidth(line), 80, "%s: %s", s.line, line)
			assert.NotContains(t, line, "…", s.line)
		}
	}

	list := printedIn80Columns(t, "lab", "list")
	assert.Regexp(t, `\nAmbassadors, chapter 3 .*\n\* sharded-redis +twemproxy spreads keys over three Redis`, list)
	assert.Regexp(t, `^\* marks the short path(?s:.*)\n  topz +A sidecar`, list)
}

func socketsAreUnreachable(t *testing.T, online []invocation) {
	for behaviour, respond := range brokenEngines {
		host := serveSocket(t, respond)
		for _, s := range online {
			code, out, said := called(t.Context(), "", s.args(host)...)
			name := s.line + ", " + behaviour
			assert.Equal(t, exit.Unreachable, code, "%s: %s", name, said)
			assert.Contains(t, out+said, "cannot reach the container engine at "+host, name)
			isDoctor := strings.HasPrefix(s.line, "doctor") && !strings.Contains(s.line, "--fix")
			assert.Equal(t, !isDoctor, strings.Contains(said, "`ddsctl doctor` checks more"), name)
			assert.NotContains(t, out+said, "API version", name)
		}
	}
}

func signalsAreRaised(t *testing.T, online []invocation) {
	for i, s := range online {
		host, requests := silentSocket(t)
		cmd := exec.CommandContext(t.Context(), "ddsctl", s.args(host)...)
		require.NoError(t, cmd.Start())
		sent := []syscall.Signal{syscall.SIGINT, syscall.SIGTERM}[i%2]

		select {
		case <-requests:
		case <-time.After(time.Minute):
			t.Fatalf("`%s` has sent no request", s.line)
		}
		require.NoError(t, cmd.Process.Signal(sent))
		_ = cmd.Wait()

		status := cmd.ProcessState.Sys().(syscall.WaitStatus)
		if slices.Contains(endsWithCtrlC, s.line) {
			assert.True(t, status.Exited(), s.line)
		} else {
			assert.Equal(t, sent, status.Signal(), s.line)
		}
	}
}

func TestEveryCommandWaitsOnceForASilentEngineAndSaysSo(t *testing.T) {
	var running sync.WaitGroup
	defer running.Wait()
	for _, s := range withCode(sampleLines(t), exit.Unreachable) {
		host, requests := silentSocket(t)
		running.Go(func() {
			code, out, said := called(t.Context(), "", s.args(host)...)
			assert.Equal(t, exit.Unreachable, code, "%s: %s", s.line, said)
			assert.Contains(t, said, "waiting for the container engine at "+host, s.line)
			assert.Contains(t, out+said, "did not answer this one within 20s", s.line)
			assert.Contains(t, said, "restart the engine", s.line)
			assert.NotContains(t, out+said, "%2F", s.line)
			assert.Len(t, requests, 1, s.line)
		})
	}
}

func TestTheDebugLogHasTheEnginesCallsAndNoSecret(t *testing.T) {
	folder := t.TempDir()
	host := serveSocket(t, brokenEngines["answers only pings"])
	t.Setenv("TMPDIR", folder)

	code, _, said := called(t.Context(), "", "--host", host, "traffic", "start", "--debug", "s3cret",
		"--target", "http://ada:s3cret@web", "--header", "Authorization: s3cret")

	require.Equal(t, exit.Unreachable, code, said)
	file := matching(t, filepath.Join(folder, "ddsctl-debug-*.log"))[0]
	require.Contains(t, said, "debug log: "+file)
	log, err := os.ReadFile(file)
	require.NoError(t, err)
	assert.Contains(t, string(log), `command="ddsctl traffic start" arguments=1`)
	assert.Contains(t, string(log), `flags="--debug --header --host --target"`)
	assert.Regexp(t, `call="HEAD /_ping" result=200 took=\d`, string(log))
	assert.Regexp(t, `call="GET /v1.44/\S+" result=500 took=\d`, string(log))
	assert.Contains(t, string(log), "msg=end code=3")
	assert.NotContains(t, string(log), "s3cret")
}
