package dash

import (
	"context"
	"errors"
	"io"
	"os"
	"sync"
	"time"

	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/tui/record"
)

// restoreScreen ends everything that a recording may have switched on.
const restoreScreen = "\x1b[0m\x1b[?1049l\x1b[?25h\x1b[?1000l\x1b[?1002l\x1b[?1006l\x1b[?1004l\x1b[?2004l"

// playCast plays a recording of the screen. On a terminal, space pauses it, and q, esc or Ctrl-C ends it.
func playCast(ctx context.Context, con *console.Console, cast *record.Screen, speed float64) error {
	const longestPause = 2 * time.Second
	out, isTerminal := console.Terminal(con.Stdout)
	in, hasKeys := console.Terminal(con.Stdin)
	if !isTerminal {
		return cast.Play(ctx, con.Stdout, speed, longestPause, record.Sleep)
	}
	if err := requireCursor(); err != nil {
		return err
	}

	wait := record.Sleep
	if hasKeys {
		// The recorded output is that of a program in raw mode: a line feed does not return to the first column.
		restore, err := console.Raw(in)
		if err != nil {
			return err
		}
		defer restore()
		var stop context.CancelFunc
		ctx, stop = context.WithCancel(ctx)
		defer stop()
		keys := &playKeys{stop: stop}
		go keys.read(in) // ends with the process, because reading from a terminal cannot be interrupted
		wait = keys.wait
	}
	err := cast.Play(ctx, con.Stdout, speed, longestPause, wait)
	_, _ = io.WriteString(con.Stdout, restoreScreen) // it may end in the middle of a frame
	if columns, rows, sizeErr := term.GetSize(int(out.Fd())); sizeErr == nil && (columns < cast.Width || rows < cast.Height) {
		con.Say("the recording needs a terminal of %dx%d, and this one has %dx%d\r", cast.Width, cast.Height, columns, rows)
	}
	if errors.Is(err, context.Canceled) {
		return nil
	}
	return err
}

// playKeys handles the keys during the replay of a screen.
type playKeys struct {
	stop   context.CancelFunc
	mu     sync.Mutex
	paused bool
}

func (k *playKeys) read(in *os.File) {
	defer k.stop() // the terminal is closed
	buffer := make([]byte, 64)
	for {
		n, err := in.Read(buffer)
		if err != nil {
			return
		}
		k.press(buffer[:n])
	}
}

func (k *playKeys) press(keys []byte) {
	const ctrlC, esc = 3, 27
	switch {
	case len(keys) != 1: // the sequence of a special key
	case keys[0] == 'q' || keys[0] == ctrlC || keys[0] == esc:
		k.stop()
	case keys[0] == ' ':
		k.mu.Lock()
		k.paused = !k.paused
		k.mu.Unlock()
	}
}

// wait waits for a duration, and for as long as the replay is paused.
func (k *playKeys) wait(ctx context.Context, d time.Duration) error {
	const step = 50 * time.Millisecond
	for {
		k.mu.Lock()
		paused := k.paused
		k.mu.Unlock()
		if !paused && d <= 0 {
			return nil
		}
		next := step
		if !paused {
			next = min(step, d)
			d -= next
		}
		if err := record.Sleep(ctx, next); err != nil {
			return err
		}
	}
}
