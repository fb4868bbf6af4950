package acceptance

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

const (
	// firstTab is on the screen for as long as the dashboard shows a lab.
	firstTab = "1overview"
	// allSucceed matches a top line that reports traffic without errors.
	allSucceed = `\A.*All ([1-9][\d.]* requests/s|requests) succeed`
)

// dashScreen is a separate tmux server that runs the dashboard.
type dashScreen struct {
	t      *testing.T
	socket string
}

// newDashScreen runs a command in a terminal that ends with the test.
func newDashScreen(t *testing.T, command string) dashScreen {
	s := dashScreen{t, filepath.Join(t.TempDir(), "tmux")}
	t.Cleanup(func() { _ = exec.Command("tmux", "-S", s.socket, "kill-server").Run() })
	s.tmux("-f", "/dev/null", "new-session", "-d", "-x", "130", "-y", "42", command)
	return s
}

func (s dashScreen) tmux(args ...string) string {
	var errors bytes.Buffer
	cmd := exec.Command("tmux", append([]string{"-S", s.socket, "-u"}, args...)...)
	cmd.Stderr = &errors
	out, err := cmd.Output()
	require.NoError(s.t, err, "tmux %v: %s", args, errors.String())
	return string(out)
}

func (s dashScreen) text() string { return s.tmux("capture-pane", "-p") }

func (s dashScreen) keys(keys ...string) { s.tmux(append([]string{"send-keys"}, keys...)...) }

// shows waits until the screen matches a pattern.
func (s dashScreen) shows(what, pattern string) { s.t.Helper(); s.until(what, pattern, true) }

// hides waits until the screen no longer matches a pattern.
func (s dashScreen) hides(what, pattern string) {
	s.t.Helper()
	s.until("no more "+what, pattern, false)
}

// The limit only ends a failed test; it does not measure anything.
func (s dashScreen) until(what, pattern string, there bool) {
	s.t.Helper()
	re := regexp.MustCompile(pattern)
	deadline := time.Now().Add(3 * time.Minute)
	for re.MatchString(s.text()) != there {
		if time.Now().After(deadline) {
			require.Fail(s.t, "the dashboard does not show "+what, "%s\n%s", pattern, s.text())
		}
		<-time.After(100 * time.Millisecond)
	}
}

// buildStatic returns the shared static binary, which the image for helpers needs.
func buildStatic(t *testing.T) string {
	path, err := built()
	require.NoError(t, err)
	return path
}

const quickScenario = `
version: 1
title: A quick look
lab: sharded-redis
phases:
  - {name: calm, for: 3s}
expect:
  - errors < 50% during calm
`

// A user starts a lab from the picker, kills a shard, sees the errors, heals it, sees them disappear, runs a scenario,
// checks an exercise and quits.
func TestDashInATerminal(t *testing.T) {
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	_, err := exec.LookPath("tmux")
	require.NoError(t, err, "this test drives the dashboard in tmux: apt-get install tmux")
	program := buildStatic(t)
	project := fmt.Sprintf("dash-test-%d", os.Getpid())
	down := func() ([]byte, error) { return exec.Command(program, "lab", "down", project).CombinedOutput() }
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Cleanup(func() {
		_, _ = down()
		left, err := exec.Command("docker", "ps", "-aq", "--filter", "label=com.docker.compose.project="+project).Output()
		require.NoError(t, err)
		require.Empty(t, strings.TrimSpace(string(left)), "containers are still there")
	})
	// A second lab prevents the dashboard from opening the only running one, so that the picker always appears.
	s := newDashScreen(t, "env LANG=C.UTF-8 TERM=xterm-256color sh -c 'stty sane; "+program+
		" dash; echo left with $?; stty -a; exec sleep 600'")
	s.shows("the dashboard", "ddsctl ")
	if !strings.Contains(s.text(), "choose a lab") { // exactly one other lab is running, and was opened
		s.shows("that lab", firstTab)
		s.keys("L")
	}
	s.shows("the picker", `choose a lab`)
	s.keys(":")
	s.keys("-l", "lab up sharded-redis --free-ports --name "+project)
	s.keys("Enter")
	s.shows("the lab's topology", project+`(?s).*twemproxy spreads keys.*╭ redis-2 `)
	s.shows("traffic without errors", allSucceed)

	s.keys("Tab", "Tab", "Tab") // client, redis-1, redis-2
	s.shows("the selected shard", `┏ redis-2 `)
	s.keys("x")
	s.shows("the command", `ddsctl fault inject kill.* redis-2`)
	s.shows("the dead shard", `✗ redis-2`)
	s.shows("the errors", `\A.*redis-2 has been dead.* [1-9]\d* % of requests fail`)
	s.keys("u")
	s.shows("the end of the fault", `\A.*redis-2 ended`) // an active fault would come first
	s.shows("the healed shard", `[╭┏] redis-2 `)
	s.shows("recovery", allSucceed)

	quick := filepath.Join(t.TempDir(), "quick.yaml")
	require.NoError(t, os.WriteFile(quick, []byte(quickScenario), 0o600))
	s.keys(":")
	s.keys("-l", "scenario run "+quick)
	s.keys("Enter")
	s.shows("the scenario's verdict", `A quick look: holds`)
	require.Contains(t, s.text(), "$ ddsctl scenario run "+quick)
	s.keys("Escape") // otherwise the terminal would combine it with the next key
	s.hides("the scenario's verdict", `A quick look: holds`)
	s.keys(":")
	s.keys("-l", "exercise check which-shard")
	s.keys("Enter")
	s.shows("what the exercise's check found", `0 of 2 points`)
	s.keys("Escape")
	s.hides("what the exercise's check found", `0 of 2 points`)
	require.Contains(t, s.text(), project, "all of it on the lab that is watched")

	s.keys("p", "u", "Up", "x", "q") // faster than their commands
	s.shows("the end", `left with 0`)
	require.Contains(t, s.text(), "still active in "+project+": kill redis-1")
	require.NotContains(t, s.text(), "pause redis-2")
	s.shows("that the terminal echoes again", `[^-]echo\b`) // stty shows it shortly after the exit
	s.shows("that the terminal reads lines again", `[^-]icanon`)
	require.NotContains(t, s.text(), firstTab, "the screen is restored")
	out, err := down()
	require.NoError(t, err, string(out))
}

func TestDashGivesTheTerminalBackOnSIGTERM(t *testing.T) {
	if ostest.SkipsEngine() {
		t.Skip("drives tmux")
	}
	program := buildStatic(t)
	recording, err := filepath.Abs(repository + "tui/testdata/recorded/sharded-redis.jsonl")
	require.NoError(t, err)
	pid := filepath.Join(t.TempDir(), "pid")
	s := newDashScreen(t,
		"env LANG=C.UTF-8 TERM=xterm-256color sh -c '"+program+" dash --replay "+recording+" & echo $! > "+pid+"; fg 2>/dev/null || wait; echo left; stty -a; exec sleep 600'")
	s.shows("the dashboard", firstTab)
	number, err := os.ReadFile(pid)
	require.NoError(t, err)
	require.NoError(t, exec.Command("kill", "-TERM", strings.TrimSpace(string(number))).Run())
	s.shows("the end", `left`)
	s.shows("that the terminal reads lines again", `[^-]icanon`)
	require.NotContains(t, s.text(), firstTab)
}

func TestCtrlZSuspendsTheDashboardIfAShellCanResumeIt(t *testing.T) {
	if ostest.SkipsEngine() {
		t.Skip("drives tmux")
	}
	recording, err := filepath.Abs(repository + "tui/testdata/recorded/sharded-redis.jsonl")
	require.NoError(t, err)
	dash := buildStatic(t) + " dash --replay " + recording
	s := newDashScreen(t, "env LC_ALL=C.UTF-8 HISTFILE= bash --norc")
	s.keys(dash, "Enter")
	s.shows("the dashboard", firstTab)
	s.keys("C-z")
	s.shows("the shell", `Stopped`)
	require.NotContains(t, s.text(), firstTab)
	s.keys("fg", "Enter")
	s.shows("the dashboard again", firstTab)
	s.keys("?")
	s.shows("that keys work", `fg returns`)

	s.tmux("new-window", dash)
	s.shows("a dashboard without a shell", firstTab)
	s.keys("C-z")
	s.shows("why it stays", `no shell that could resume`)
}
