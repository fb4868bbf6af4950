//go:build unix

package acceptance

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/vt"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/base/files/packed"
)

// TestRecordTheAnimation saves the screens from which `make pictures` draws the README's animation, and the Snapshots
// behind them, with which a test in tui checks their words.
func TestRecordTheAnimation(t *testing.T) {
	if os.Getenv("DDSCTL_ANIMATION") == "" {
		t.Skip("replaces files of the repository; run it with make animation")
	}
	const lab, rows, columns, down = "sharded-redis", 30, 100, "\x1b[B"
	const saved = repository + "testdata/screens/dashboard"
	u := newUser(t, "animation")
	running, err := u.client.State(t.Context(), lab)
	require.NoError(t, err)
	require.True(t, running.Empty(), "the animation needs the name %s: run `ddsctl lab down %[1]s`", lab)
	u.name = lab
	t.Cleanup(func() { leftNothing(t, u.client, lab) })
	u.up(lab)

	data := filepath.Join(t.TempDir(), "dashboard.jsonl")
	env := []string{"COLORTERM=truecolor", "XDG_STATE_HOME=" + t.TempDir()}
	c := camera{screen: u.screen(rows, columns, env, "dash", lab, "--theme", "dark", "--record", data)}
	time.Sleep(20 * time.Second) // until the lab's start has left the averages
	c.film(1200 * time.Millisecond)
	c.runEntry("\r", "control")
	c.film(time.Second)
	c.runEntry(down, "a trade-off")
	c.film(3 * time.Second)
	c.press("q")
	require.Zero(t, c.end())
	u.run("lab", "down", lab)

	screens := c.screens(rows, columns)
	var file bytes.Buffer
	require.NoError(t, packed.Write(saved+".ansi.zst", &file, func(w io.Writer) error {
		_, err := io.WriteString(w, strings.Join(screens, "\f"))
		return err
	}))
	require.NoError(t, os.WriteFile(saved+".ansi.zst", file.Bytes(), 0o644))
	seen, err := recording.Load(data)
	require.NoError(t, err)
	replay.Subject{}.Shrink(&seen)
	require.NoError(t, replay.Anonymize(&seen))
	require.NoError(t, seen.Save(saved+".jsonl.zst"))
}

// camera notes how much a command has written at each frame. Emulating the terminal then would slow down the lab.
type camera struct {
	*screen
	written []int
}

// runEntry goes to an entry of the try list with a key, runs it, and films until a word of its result appears.
func (c *camera) runEntry(key, result string) {
	c.press(key)
	c.film(800 * time.Millisecond)

	from, deadline := len(c.all()), time.Now().Add(3*time.Minute)
	c.press("\r")
	for !strings.Contains(c.all()[from:], result) {
		require.True(c.t, time.Now().Before(deadline), "the entry shows no result")
		c.film(time.Second / framesPerSecond)
	}
}

const framesPerSecond = 10

func (c *camera) film(length time.Duration) {
	const frame, pause = time.Second / framesPerSecond, 5 * time.Millisecond
	ticker := time.NewTicker(frame)
	defer ticker.Stop()
	for range length / frame {
		<-ticker.C
		written := -1
		for written != len(c.all()) { // the command is in the middle of a frame
			written = len(c.all())
			time.Sleep(pause)
		}
		c.written = append(c.written, written)
	}
}

// screens returns what the terminal has shown in each frame, with its colours.
func (c *camera) screens(rows, columns int) (all []string) {
	emulate(rows, columns, func(terminal *vt.Emulator) {
		output, from := c.all(), 0
		for _, to := range c.written {
			_, _ = terminal.WriteString(output[from:to])
			all, from = append(all, strings.ReplaceAll(terminal.Render(), "\r", "")), to
		}
	})
	return all
}
