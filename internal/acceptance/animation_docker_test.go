//go:build unix

package acceptance

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"charm.land/cvt"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
)

// TestRecordTheAnimation saves the screens from which `make pictures` draws the README's animation, and the Snapshots
// behind them, with which a test in tui checks their words.
func TestRecordTheAnimation(t *testing.T) {
	if os.Getenv("DDSCTL_ANIMATION") == "" {
		t.Skip("replaces files of the repository; run it with make animation")
	}
	const lab, down = "sharded-redis", "\x1b[B"
	const rows, columns = 38, 112 // with fewer, the shards would share a box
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
	c.press("\r")                // the open list hides the view, which would answer the first question of the lesson
	time.Sleep(time.Second)      // until the list has opened
	c.film(1500 * time.Millisecond)
	c.runEntry("the control")
	c.film(1500 * time.Millisecond)
	c.press(down)
	c.film(time.Second)
	c.runEntry("a trade-off")
	c.film(500 * time.Millisecond)
	c.press("q")
	require.Zero(t, c.end())
	u.run("lab", "down", lab)

	screens := slices.DeleteFunc(c.screens(rows, columns), isCut)
	var file bytes.Buffer
	require.NoError(t, zstdfile.Write(saved+".ansi.zst", &file, func(w io.Writer) error {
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

var (
	spinner   = regexp.MustCompile(`[◐◓◑◒] (kill a shard|eject dead shards|ddsctl)`)
	countdown = regexp.MustCompile(`\ds left`)
)

// isCut reports whether the animation leaves a screen out. It skips the time in which the lab is prepared for a trial,
// because the errors of a restart would look like an effect of the fix. The README's caption says so.
func isCut(screen string) bool {
	text := ansi.Strip(screen)
	prepares := spinner.MatchString(text) && !countdown.MatchString(text)
	return prepares || !strings.Contains(text, "─ the last ")
}

// camera notes how much a command has written at each frame. Emulating the terminal then would slow down the lab.
type camera struct {
	*screen
	written []int
}

// runEntry runs the chosen entry of the try list, and films until a word of its result appears.
func (c *camera) runEntry(result string) {
	from := len(c.all())
	c.press("\r")
	c.filmUntil(from, result)
}

// filmUntil films until the command has written a text, at a position of its output or later.
func (c *camera) filmUntil(from int, text string) {
	deadline := time.Now().Add(3 * time.Minute)
	for !strings.Contains(c.all()[from:], text) {
		require.True(c.t, time.Now().Before(deadline), "the dashboard does not show %q", text)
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
	emulate(rows, columns, func(terminal *cvt.Emulator) {
		output, from := c.all(), 0
		for _, to := range c.written {
			_, _ = terminal.WriteString(output[from:to])
			all, from = append(all, strings.ReplaceAll(terminal.Render(), "\r", "")), to
		}
	})
	return all
}
