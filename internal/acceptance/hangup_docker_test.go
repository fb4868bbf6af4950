//go:build unix

package acceptance

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// hangUp closes the terminal, as its window does.
func (s *screen) hangUp() {
	s.t.Helper()
	require.NoError(s.t, s.keys.Close())
	_, _ = io.WriteString(s.tty, "\n") // a waiting read keeps the terminal open until it returns
	<-s.done
}

// hangUpAndWait closes the terminal, and repeats the signal as a shell does. The command must end by itself.
func (s *screen) hangUpAndWait() {
	s.t.Helper()
	s.hangUp()
	for range 5 {
		time.Sleep(10 * time.Millisecond)
		_ = s.cmd.Process.Signal(syscall.SIGHUP) // it may have ended
	}
	require.NotEqual(s.t, -1, s.end(), "it was killed")
}

// loadOnTerminal starts `ddsctl traffic run` after the given words, and returns when its requests arrive. The command
// writes the file when it is interrupted.
func loadOnTerminal(t *testing.T, before ...string) (s *screen, requests *atomic.Int64, file string) {
	requests = new(atomic.Int64)
	target := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	t.Cleanup(target.Close)
	dir := t.TempDir()
	words := append(before, "ddsctl", "traffic", "run", target.URL, "--rate", "50", "--for", "0", "--csv", "run.csv")
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Dir = dir
	s = onTerminal(t, cmd, 24, 80)
	require.Eventually(t, func() bool { return requests.Load() > 5 }, time.Minute, 10*time.Millisecond)
	return s, requests, filepath.Join(dir, "run.csv")
}

func written(file string) bool {
	text, err := os.ReadFile(file)
	return err == nil && strings.Count(string(text), "\n") > 1
}

func TestClosingTheTerminalEndsACommandAsCtrlCDoes(t *testing.T) {
	s, _, file := loadOnTerminal(t)
	s.hangUpAndWait()
	require.True(t, written(file))
}

func TestClosingTheTerminalEndsAPipelineAsCtrlCDoes(t *testing.T) {
	s, _, file := loadOnTerminal(t, "sh", "-c", `"$@" 2>&1 | cat`, "sh")
	s.hangUp()
	require.Eventually(t, func() bool { return written(file) }, time.Minute, 10*time.Millisecond)
}

func TestAClosedPipeEndsACommandWithItsSignalAndWithoutAMessage(t *testing.T) {
	for _, line := range []string{"lab list", "lab show topz", "lab list -o json"} {
		reader, writer, err := os.Pipe()
		require.NoError(t, err)
		require.NoError(t, reader.Close())

		var said strings.Builder
		cmd := exec.CommandContext(t.Context(), "ddsctl", strings.Fields(line)...)
		cmd.Stdout, cmd.Stderr = writer, &said
		require.EqualError(t, cmd.Run(), "signal: broken pipe", line)
		require.NotContains(t, said.String(), "error", line)
		require.NoError(t, writer.Close())
	}
}

func TestNohupKeepsACommandRunningWithoutItsTerminal(t *testing.T) {
	s, requests, file := loadOnTerminal(t, "nohup")
	s.hangUp()
	more := requests.Load() + 25
	require.Eventually(t, func() bool { return requests.Load() > more }, time.Minute, 10*time.Millisecond)
	require.NoError(t, s.cmd.Process.Signal(syscall.SIGTERM))
	s.end()
	require.True(t, written(file))
}

// replayOnTerminal starts the dashboard with a recording, after the given words.
func replayOnTerminal(t *testing.T, term string, before ...string) *screen {
	words := append(before, "ddsctl", "dash", "--replay", "sharded-redis")
	cmd := exec.Command(words[0], words[1:]...)
	cmd.Env = append(os.Environ(), "TERM="+term)
	return onTerminal(t, cmd, 40, 120)
}

func TestTheDashboardEndsWithItsTerminalEvenWithoutASignal(t *testing.T) {
	s := replayOnTerminal(t, "xterm-256color", "sh", "-c", `trap '' HUP; exec "$@"`, "sh")
	s.waitFor("twemproxy")
	s.hangUp()
	require.Zero(t, s.end(), "-1 means that it was killed")
}

func TestTheDashboardSendsNoEscapeSequenceToADumbTerminal(t *testing.T) {
	s := replayOnTerminal(t, "dumb")
	require.Equal(t, 1, s.end())
	require.Contains(t, s.all(), "TERM is dumb")
	require.Contains(t, s.all(), "--snapshot -")
	require.NotContains(t, s.all(), "\x1b")
}

func (u *user) hasNodeFault() bool {
	broken := func(c engine.Container) bool { return c.Phase != engine.PhaseRunning }
	return slices.ContainsFunc(u.state().Containers, broken)
}

func TestClosingTheTerminalCleansUpAfterLessonsProgramsAndIncidents(t *testing.T) {
	t.Run("learn", func(t *testing.T) {
		u := newShopkeeper(t, "hangup-learn")
		finishShortPath(t)
		folder := u.shop()
		steps := "steps: [{inject: [pause, store]}, {wait: 50s}], settle: 1s"
		text := strings.Replace(shopLab["lab.yaml"], "settle: 1s", steps, 1)
		require.NoError(t, writeFile(filepath.Join(folder, "lab.yaml"), text))
		s := u.screen(24, 80, noColor, "learn", "--trust", folder)
		for _, step := range [][2]string{
			{`step 1 of 4(?s).*Enter: continue`, "\r"},
			{`step 2 of 4(?s).*Enter: run it`, "s\r"},
			{`step 2 of 4(?s).*Enter: continue`, "\r"},
			{`step 3 of 4(?s).*your answer`, "7\r"},
		} {
			s.sees(step[0])
			s.press(step[1])
		}
		require.Eventually(t, u.hasNodeFault, time.Minute, 100*time.Millisecond)
		s.hangUpAndWait()
		require.False(t, u.state().Empty(), "the lab keeps running")
		require.False(t, u.hasNodeFault())
	})
	t.Run("implement", func(t *testing.T) {
		g := newGreeter(t, "hangup-implement")
		s := g.screen(24, 80, noColor, "implement", g.lab, filepath.Join(t.TempDir(), "new"))
		s.sees(`was not greeted`)
		s.hangUpAndWait()
		require.True(t, g.state().Empty(), "the lab is removed")
	})
	t.Run("incident", func(t *testing.T) {
		u := newShopkeeper(t, "hangup-incident")
		s := u.screen(24, 80, noColor, "incident", u.shop(), "--seed", "3")
		s.sees(`PLACE KIND`)
		require.True(t, u.hasNodeFault())
		s.hangUpAndWait()
		require.True(t, u.state().Empty(), "the lab that it has started is removed")
	})
}
