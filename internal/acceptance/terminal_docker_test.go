//go:build unix

package acceptance

import (
	"bytes"
	"errors"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/terminal"
)

// screen is a command, usually ddsctl, on its own terminal. It records the output and can send keys.
type screen struct {
	t    *testing.T
	cmd  *exec.Cmd
	keys *os.File
	tty  *os.File // ddsctl's side of the terminal, kept open to inspect its modes
	done chan struct{}

	before terminal.Mode

	mu   sync.Mutex
	text bytes.Buffer
	came chan struct{}
}

// on returns the same screen for use in a subtest.
func (u user) on(t *testing.T) *user {
	u.t = t
	return &u
}

func (u *user) screen(rows, columns uint16, env []string, args ...string) *screen {
	u.t.Helper()
	cmd := u.command(u.t.Context(), args...)
	cmd.Env = append(append(cmd.Env, "LC_ALL=C.UTF-8", "TERM=xterm-256color", "NO_COLOR="), env...)
	return onTerminal(u.t, cmd, rows, columns)
}

// onTerminal starts a command on its own terminal.
func onTerminal(t *testing.T, cmd *exec.Cmd, rows, columns uint16) *screen {
	t.Helper()
	// Under nohup, SIGHUP is ignored, and the command would inherit that and outlive its terminal. A signal that has a
	// handler here is reset to its default in the command.
	if signal.Ignored(syscall.SIGHUP) {
		signal.Notify(make(chan os.Signal, 1), syscall.SIGHUP)
	}
	keys, tty, err := pty.Open()
	require.NoError(t, err)
	require.NoError(t, pty.Setsize(keys, &pty.Winsize{Rows: rows, Cols: columns}))
	s := &screen{t: t, cmd: cmd, keys: keys, tty: tty, done: make(chan struct{}), came: make(chan struct{}, 1)}
	s.cmd.Stdin, s.cmd.Stdout, s.cmd.Stderr = tty, tty, tty
	s.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	s.before, _ = terminal.ModeOf(tty.Fd())
	require.NoError(t, s.cmd.Start())
	go s.read()
	t.Cleanup(func() {
		_ = syscall.Kill(-s.cmd.Process.Pid, syscall.SIGKILL) // its children too, which would keep the terminal open
		_ = s.cmd.Wait()
		_ = tty.Close()
		_ = keys.Close()
		<-s.done
	})
	return s
}

func (s *screen) read() {
	defer close(s.done)
	buffer := make([]byte, 4096)
	for {
		n, err := s.keys.Read(buffer)
		s.mu.Lock()
		s.text.Write(buffer[:n])
		s.mu.Unlock()
		select {
		case s.came <- struct{}{}:
		default:
		}
		if err != nil {
			return
		}
	}
}

func (s *screen) all() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.text.String()
}

// waitFor returns once the output matches.
func (s *screen) waitFor(pattern string) {
	s.t.Helper()
	if !s.shows(pattern, time.Minute) {
		s.t.Fatalf("%q did not appear:\n%s", pattern, s.all())
	}
}

// shows reports whether the output matches within the given time.
func (s *screen) shows(pattern string, most time.Duration) bool {
	re, limit := regexp.MustCompile(pattern), time.After(most)
	for !re.MatchString(ansi.Strip(s.all())) {
		select {
		case <-s.came:
		case <-limit:
			return false
		}
	}
	return true
}

func (s *screen) press(keys string) {
	s.t.Helper()
	_, err := io.WriteString(s.keys, keys)
	require.NoError(s.t, err)
}

// end waits for ddsctl to end and returns its exit code.
func (s *screen) end() int {
	s.t.Helper()
	// Kill a process that does not end, so that the test fails instead of waiting forever.
	defer time.AfterFunc(time.Minute, func() { _ = s.cmd.Process.Kill() }).Stop()
	err := s.cmd.Wait()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		s.t.Fatal(err)
	}

	s.catchUp()
	return s.cmd.ProcessState.ExitCode()
}

// catchUp returns once everything that was written to the terminal has been read. A process can end before that.
func (s *screen) catchUp() {
	const marker = "\x1b_end\x1b\\"
	if _, err := s.tty.WriteString(marker); err != nil {
		return // the terminal is closed
	}

	for limit := time.After(time.Minute); !strings.Contains(s.all(), marker); {
		select {
		case <-s.came:
		case <-s.done:
			return
		case <-limit:
			s.t.Fatal("the terminal's output was not read to its end")
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	s.text = *bytes.NewBufferString(strings.Replace(s.text.String(), marker, "", 1))
}

const ctrlC = "\x03"

func TestOnATerminal(t *testing.T) {
	u := newUser(t, "tty")
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(folder+"/compose.yaml", []byte(`
name: tty
services:
  web:
    image: debian:trixie-slim
    init: true
    command: sh -c 'while true; do echo tick; sleep 0.2; done'
  slow:
    image: debian:trixie-slim
    init: true
    command: sleep infinity
    depends_on: [web]
    healthcheck: {test: [CMD, test, -f, /tmp/go], interval: 60s}
`), 0o600))

	t.Run("Ctrl-C while it comes up ends it in good order, and says so", func(t *testing.T) {
		s := u.on(t).screen(24, 80, nil, "lab", "up", folder, "--name", u.name)
		s.waitFor(`slow.*waiting for`)
		s.press(ctrlC)
		s.end()
		require.Equal(t, syscall.SIGINT, s.cmd.ProcessState.Sys().(syscall.WaitStatus).Signal())
		s.waitFor(`error: interrupted`)
	})

	t.Run("the display is alive, coloured and never wraps", func(t *testing.T) {
		s := u.on(t).screen(24, 44, nil, "lab", "up", folder, "--name", u.name)
		s.waitFor(`slow.*waiting for`)
		u.on(t).run("lab", "exec", u.name, "slow", "touch", "/tmp/go")
		require.Zero(t, s.end())
		s.waitFor(`try next`)
		require.Contains(t, s.all(), "\x1b[", "redrawn in place")
		require.Contains(t, s.all(), "✓")
		before, _, _ := strings.Cut(ansi.Strip(s.all()), " is up")
		for line := range strings.SplitSeq(before, "\r\n") {
			if !strings.HasPrefix(line, "warning:") { // the terminal may wrap sentences
				require.LessOrEqual(t, ansi.StringWidth(line), 44, "%q", line)
			}
		}
	})

	t.Run("NO_COLOR and --no-color leave colours out", func(t *testing.T) {
		color := regexp.MustCompile(`\x1b\[[0-9;]*m`)
		// A status does not wait long for a node's probe. On a slow engine, it shows "starting" until one is in time.
		isReady := regexp.MustCompile(`slow +running +ready`).MatchString
		for end := time.Now().Add(2 * time.Minute); ; {
			status, _, _ := u.on(t).try("lab", "status", u.name)
			if isReady(status) {
				break
			}
			require.True(t, time.Now().Before(end), status)
		}
		s := u.on(t).screen(24, 80, nil, "lab", "status", u.name)
		require.Zero(t, s.end())
		s.waitFor(`slow +running`)
		require.Regexp(t, color, s.all())
		for _, c := range []struct{ env, args []string }{{env: []string{"NO_COLOR=1"}}, {args: []string{"--no-color"}}} {
			s := u.on(t).screen(24, 80, c.env, append([]string{"lab", "status", u.name}, c.args...)...)
			require.Zero(t, s.end())
			s.waitFor(`slow +running`)
			require.NotRegexp(t, color, s.all())
		}
	})

	t.Run("following logs ends with Ctrl-C, which is no failure", func(t *testing.T) {
		s := u.on(t).screen(24, 80, nil, "lab", "logs", "-f", u.name, "web", "-n", "1")
		s.waitFor(`(?s)web \| tick.*web \| tick`)
		s.press(ctrlC)
		require.Zero(t, s.end())
	})

	t.Run("a shell has the whole terminal, and gives it back", func(t *testing.T) {
		s := u.on(t).screen(33, 99, nil, "lab", "shell", u.name, "web")
		s.waitFor(`# $`)
		s.press("sleep 1; stty size\r") // old engines learn the size after the start
		s.waitFor(`33 99`)
		require.NoError(t, pty.Setsize(s.keys, &pty.Winsize{Rows: 11, Cols: 55}))
		s.press("sleep 1; stty size\r")
		s.waitFor(`11 55`)
		s.press("sh -c 'echo be\"\"gun; sleep 1000'\r")
		s.waitFor(`begun`)
		// This key is for the command, not for ddsctl. It may get lost while the container's shell is still starting
		// the command, so press it again like a user would.
		for presses := 1; ; presses++ {
			s.press(ctrlC)
			if s.shows(`begun\s(?s:.*)# $`, 5*time.Second) {
				break
			}
			require.Less(t, presses, 10, s.all())
		}
		s.press("echo $TERM; exit 7\r")
		require.Equal(t, 7, s.end())
		s.waitFor(`xterm-256color`)
		after, isTerminal := terminal.ModeOf(s.tty.Fd())
		require.True(t, isTerminal)
		require.Equal(t, s.before, after)
	})
	u.run("lab", "down", u.name)
}
