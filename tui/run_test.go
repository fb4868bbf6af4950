package tui

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"charm.land/cvt"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// waitTimeout limits how long a test waits for an expected event. It does not measure anything.
const waitTimeout = 20 * time.Second

// worked is a lab in memory that reacts to actions: the Source shows the effects of what the Commander does.
type worked struct {
	OnlySnapshots
	mu  sync.Mutex
	lab *synth.Lab
}

func (w *worked) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		ticker := time.NewTicker(20 * time.Millisecond)
		defer ticker.Stop()
		for {
			w.mu.Lock()
			s := w.lab.Next()
			w.mu.Unlock()
			if !yield(s, nil) {
				return
			}
			select {
			case <-ctx.Done():
				return
			case <-ticker.C:
			}
		}
	}
}

func (w *worked) run(args []string, _ io.Writer) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch line := strings.Join(args, " "); {
	case strings.HasPrefix(line, "lab up"):
	case strings.HasPrefix(line, "fault inject kill"):
		w.lab.Kill(args[len(args)-1])
	case strings.HasPrefix(line, "fault heal"):
		w.lab.Heal("")
	default:
		return fmt.Errorf("unknown command %q", line)
	}
	return nil
}

type workedHome struct{ w *worked }

func (h workedHome) Entries(context.Context) ([]Entry, error) {
	return []Entry{{Slug: "sharded-redis", Title: "Sharded Redis", Chapter: 3}}, nil
}

func (h workedHome) Open(context.Context, string) (*Session, error) {
	return &Session{Project: "sharded-redis", Source: h.w}, nil
}

// eye waits until the emulated screen shows something.
func eye(t *testing.T, screen *cvt.SafeEmulator, what string, shows func(text string) bool) {
	t.Helper()
	deadline := time.Now().Add(waitTimeout)
	for !shows(screen.Render()) {
		if time.Now().After(deadline) {
			require.Fail(t, "the screen does not show "+what, screen.Render())
		}
		<-time.After(10 * time.Millisecond)
	}
}

func has(words ...string) func(string) bool {
	return func(text string) bool {
		for _, w := range words {
			if !strings.Contains(text, w) {
				return false
			}
		}
		return true
	}
}

// cooked converts line ends like a terminal driver outside raw mode: each new line starts at the left.
type cooked struct{ io.Writer }

func (c cooked) Write(b []byte) (int, error) {
	if runtime.GOOS == "windows" { // there, Bubble Tea relies on a line feed keeping the column
		return c.Writer.Write(b)
	}
	_, err := c.Writer.Write(bytes.ReplaceAll(b, []byte("\n"), []byte("\r\n")))
	return len(b), err
}

func emulator(t *testing.T) *cvt.SafeEmulator {
	screen := cvt.NewSafeEmulator(120, 40)
	done := make(chan struct{})
	go func() { // nothing reads the answers to queries
		defer close(done)
		_, _ = io.Copy(io.Discard, screen)
	}()
	// The emulator's own Close is not safe during a Read, so close the end of its pipe instead.
	answers, ok := screen.InputPipe().(io.Closer)
	require.True(t, ok)
	t.Cleanup(func() { _ = answers.Close(); <-done })
	return screen
}

var environment = []string{"TERM=xterm-256color", "NO_COLOR=1"}

func TestFromThePickerThroughAFaultToItsEnd(t *testing.T) {
	w := &worked{lab: synth.New(synth.ShardedRedis(), 1, start)}
	screen := emulator(t)
	in, keys := io.Pipe()
	press := func(text string) { _, _ = io.WriteString(keys, text) }
	ended := make(chan error, 1)
	go func() {
		ended <- Run(context.Background(), Options{Home: workedHome{w}, Commander: &fakeCommander{do: w.run}, Now: time.Now}, Terminal{In: in, Out: cooked{screen}, Width: 120, Height: 40, Environment: environment})
	}()
	eye(t, screen, "the catalogue", has("sharded-redis", "CHAPTER 3"))
	press("\r")
	eye(t, screen, "the topology", has("topology", "redis-2", "twemproxy", "requests/s succeed"))
	press("\x1b[C\x1b[C\x1b[C")
	eye(t, screen, "the selected shard", has("┏ redis-2 ", "keys"))
	press("x")
	eye(t, screen, "errors", func(text string) bool {
		return strings.Contains(text, "✗ redis-2") && strings.Contains(text, "ddsctl fault inject kill redis-2") &&
			!strings.Contains(text, "requests/s succeed")
	})
	press("u")
	eye(t, screen, "recovery", has("┏ redis-2 ", "requests/s succeed", "reaches 3 of 3"))
	press("q")
	require.NoError(t, <-ended)
}

// screenBuffer stores everything that is written.
type screenBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (t *screenBuffer) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.Write(b)
}

func (t *screenBuffer) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.text.String()
}

// restored reports whether the dashboard left the alternate screen, showed the cursor and released the mouse.
func restored(t *testing.T, out string) {
	t.Helper()
	require.Contains(t, out, "\x1b[?1049h", "the dashboard has started")
	for _, pair := range [][2]string{{"\x1b[?1049h", "\x1b[?1049l"}, {"\x1b[?25l", "\x1b[?25h"}, {"\x1b[?1002h", "\x1b[?1002l"}, {"\x1b[?1004h", "\x1b[?1004l"}} {
		require.Greater(t, strings.LastIndex(out, pair[1]), strings.LastIndex(out, pair[0]), "%q is undone", pair[0])
	}
}

// failing panics in its own goroutine once its first Snapshot is visible on the terminal.
type failing struct {
	OnlySnapshots
	lab *synth.Lab
	out *screenBuffer
}

func (f failing) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		yield(f.lab.Next(), nil)
		f.out.await("twemproxy")
		panic("a source that fails")
	}
}

// await waits until a text was written.
func (t *screenBuffer) await(text string) {
	for deadline := time.Now().Add(waitTimeout); !strings.Contains(t.String(), text) && time.Now().Before(deadline); {
		<-time.After(10 * time.Millisecond)
	}
}

func TestTheTerminalIsRestoredAfterAPanic(t *testing.T) {
	var out screenBuffer
	in, _ := io.Pipe()
	err := Run(context.Background(), Options{Session: &Session{Project: "x",
		Source: failing{lab: synth.New(synth.ShardedRedis(), 1, start), out: &out}}},
		Terminal{In: in, Out: &out, Width: 100, Height: 30, Environment: environment})
	require.ErrorContains(t, err, "panic")
	restored(t, out.String())
}

func TestTheTerminalIsRestoredWhenTheContextEnds(t *testing.T) {
	var out screenBuffer
	in, _ := io.Pipe()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Options{Session: &Session{Project: "x", Source: &worked{lab: synth.New(synth.ShardedRedis(), 1, start)}}},
			Terminal{In: in, Out: &out, Width: 100, Height: 30, Environment: environment})
	}()
	out.await("twemproxy")
	cancel()
	err := <-ended
	require.True(t, err == nil || errors.Is(err, context.Canceled), "%v", err)
	restored(t, out.String())
}

func TestARecorderGetsWhatTheTerminalGets(t *testing.T) {
	var out, recorded screenBuffer
	in, keys := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		ended <- Run(context.Background(), Options{Session: &Session{Project: "x", Source: &worked{lab: synth.New(synth.ShardedRedis(), 1, start)}}},
			Terminal{In: in, Out: &out, Recorder: &recorded, Width: 100, Height: 30, Environment: environment})
	}()
	out.await("twemproxy")
	_, _ = io.WriteString(keys, "q")
	require.NoError(t, <-ended)
	require.Equal(t, out.String(), recorded.String())
}

func TestTheColoursAreThoseThatTheTerminalHas(t *testing.T) {
	const trueColor, indexed, basic = `38;2;\d+;\d+;\d+`, `38;5;\d+`, `[\[;][39][1-6][;m]`
	for _, c := range []struct{ variable, has, lacks string }{
		{"TERM=xterm-direct", trueColor, indexed},
		{"TERM=xterm-256color", indexed, trueColor},
		{"TERM=xterm", basic, trueColor + "|" + indexed},
	} {
		var out screenBuffer
		in, keys := io.Pipe()
		go func() {
			out.await("twemproxy")
			_, _ = io.WriteString(keys, "q")
		}()
		session := &Session{Project: "x", Source: &worked{lab: synth.New(synth.ShardedRedis(), 1, start)}}
		require.NoError(t, Run(t.Context(), Options{Session: session},
			Terminal{In: in, Out: &out, Width: 100, Height: 30, Environment: []string{"TTY_FORCE=1", c.variable}}))
		require.Regexp(t, c.has, out.String(), c.variable)
		require.NotRegexp(t, c.lacks, out.String(), c.variable)
	}
}
