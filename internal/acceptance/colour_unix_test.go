//go:build unix

package acceptance

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// scriptInColour runs a script of Bash on a terminal with colours, which answers no question by itself.
func scriptInColour(t *testing.T, script string) *screen {
	binary, err := built()
	require.NoError(t, err)

	cmd := exec.CommandContext(t.Context(), "bash", "-c", script)
	cmd.Dir = t.TempDir()
	cmd.Env = []string{
		"DDSCTL=" + binary, "PATH=" + os.Getenv("PATH"), "HOME=" + cmd.Dir, "XDG_STATE_HOME=" + cmd.Dir,
		"DOCKER_HOST=" + noEngine(t), "LC_ALL=C.UTF-8", "TERM=xterm-256color", "COLORTERM=truecolor",
		"XDG_RUNTIME_DIR=" + t.TempDir(), // a killed command leaves its lock
	}
	return onTerminal(t, cmd, 24, 80)
}

// inBackground returns scripts that run a command line in a job that does not have the terminal.
func inBackground(line string) map[string]string {
	const status = `; echo "status $?"`
	scripts := map[string]string{"with &": `set -m; "$DDSCTL" ` + line + ` & wait $!` + status}
	if _, err := exec.LookPath("timeout"); err == nil { // macOS has none
		scripts["under timeout"] = `timeout --kill-after 1 50 "$DDSCTL" ` + line + status
	}
	return scripts
}

func TestAColouredResultAppearsInTheBackground(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"experiment sharded-redis": "a fixed ring.*status 3", // the results are recorded, because there is no engine
		"image docs redis":         "Redis.*status 0",
	} {
		for how, script := range inBackground(line) {
			s := scriptInColour(t, script)
			s.end()
			assert.Regexp(t, `(?s)`+want+`\s`, ansi.Strip(s.all()), "%s %s", line, how)
			assert.Contains(t, s.all(), "38;2;", "%s %s", line, how)
		}
	}
}

func TestACommandThatReadsKeysSaysThatItIsInTheBackground(t *testing.T) {
	t.Parallel()
	lines := []string{
		"dash --replay sharded-redis", "learn sharded-redis", "lecture rate-limiting --listen 127.0.0.1:0",
	}
	for _, line := range lines {
		for how, script := range inBackground(line) {
			s := scriptInColour(t, script)
			s.end()
			assert.Regexp(t, `(?s)cannot run in the background.*--foreground.*status 1\s`, s.all(), "%s %s", line, how)
		}
	}
}

func TestALineThatIsTypedAheadReachesTheNextProgram(t *testing.T) {
	t.Parallel()
	lines := []string{"experiment sharded-redis", "image docs redis", "dash --replay sharded-redis --snapshot -"}
	for _, line := range lines {
		s := scriptInColour(t, `read; PAGER= "$DDSCTL" `+line+`; echo "status $?"; read next; echo "next: $next"`)
		s.press("\rmake te")
		s.waitFor(`status [03]\s`)
		s.press("st\r")

		s.waitFor("next: make test")
		assert.NotContains(t, s.all(), ansi.RequestBackgroundColor, line)
	}
}

func TestAFullScreenCommandAdaptsToTheBackgroundWithoutWaitingForIt(t *testing.T) {
	t.Parallel()
	const lightAccent = "38;2;28;95;196"
	for line, c := range map[string]struct{ key, then string }{
		"dash --replay sharded-redis":                        {"?", "quit"},
		"lecture rate-limiting/refused --listen 127.0.0.1:0": {"\r", "at rest"},
	} {
		s := scriptInColour(t, `exec "$DDSCTL" `+line)
		shown := func(text string) func() bool { return func() bool { return strings.Contains(s.all(), text) } }
		require.Eventually(t, shown(ansi.RequestBackgroundColor), time.Minute, 10*time.Millisecond, line)

		s.press(c.key)
		s.sees(c.then)
		require.NotContains(t, s.all(), lightAccent, line)

		s.press("\x1b]11;rgb:ffff/ffff/ffff\a")
		require.Eventually(t, shown(lightAccent), time.Minute, 10*time.Millisecond, line)
	}
}
