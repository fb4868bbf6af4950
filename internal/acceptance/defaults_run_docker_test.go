//go:build linux

package acceptance

import (
	"bytes"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"
)

// outputMode is what a command's input and output are connected to.
type outputMode string

const (
	inTerminal outputMode = "terminal"
	inPipe     outputMode = "pipe"
	// inPipedTerminal is `ddsctl ... 2>&1 | cat`, typed in a terminal.
	inPipedTerminal outputMode = "terminal-into-pipe"
)

// defaultAnswer matches the prompts at which Enter accepts the default.
var defaultAnswer = regexp.MustCompile(`(?i)\[y/n\]|\[Enter`)

// runWithDefaults runs a command to its end, and accepts the default of each question. It presses Ctrl-C once
// hasSeenEnough returns true.
func runWithDefaults(t *testing.T, cmd *exec.Cmd, mode outputMode, hasSeenEnough func() bool) (said string, code int) {
	if mode == inPipe {
		var out bytes.Buffer
		cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &out, &out, 10*time.Second
		require.NoError(t, cmd.Start())

		interrupted := false
		attend(t, cmd, func() {
			if !interrupted && hasSeenEnough() {
				interrupted = true
				_ = cmd.Process.Signal(os.Interrupt) // it may just have ended
			}
		})
		return out.String(), cmd.ProcessState.ExitCode()
	}

	if mode == inPipedTerminal {
		cmd.Path = "/bin/bash"
		cmd.Args = append([]string{"bash", "-o", "pipefail", "-c", `"$@" 2>&1 | cat`, "bash"}, cmd.Args...)
	}
	cmd.Env = append(cmd.Env, "LC_ALL=C.UTF-8", "TERM=xterm-256color")
	s := onTerminal(t, cmd, 50, 200)

	answered, interrupted := 0, false
	attend(t, cmd, func() {
		isLectureWaiting := strings.Contains(ansi.Strip(s.all()), "The lab is ready") // it sends no request yet
		switch {
		case !interrupted && (hasSeenEnough() || isLectureWaiting):
			interrupted = true
			s.press(ctrlC)
			if strings.Contains(s.all(), "students vote at") { // a lecture asks first
				s.press(ctrlC)
			}
		case len(defaultAnswer.FindAllString(ansi.Strip(s.all()), -1)) > answered:
			answered++
			s.press("\r")
		}
	})
	s.catchUp()

	return ansi.Strip(s.all()), cmd.ProcessState.ExitCode()
}

// attend calls react again and again until a command has ended. It kills a command that hangs.
func attend(t *testing.T, cmd *exec.Cmd, react func()) {
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_ = cmd.Wait() // the caller reads the exit code
	}()

	limit := time.After(10 * time.Minute)
	for {
		select {
		case <-ended:
			return
		case <-limit:
			t.Errorf("%v did not end", cmd.Args)
			_ = cmd.Process.Signal(syscall.SIGKILL)
		case <-time.After(500 * time.Millisecond):
			react()
		}
	}
}
