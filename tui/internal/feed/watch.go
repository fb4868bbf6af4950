package feed

import (
	"context"
	"errors"
	"runtime/debug"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Message is news from a lab, on its way to the dashboard's goroutine.
type Message struct {
	// News is a telemetry.Snapshot, a []pane.LogLine, or one of the types below.
	News any

	watch *watch
}

// Other news from a lab.
type (
	// Lost means that the lab cannot be reached. The feed tries again.
	Lost struct {
		Err     error
		Attempt int
	}
	// Ended means that no more Snapshots will come.
	Ended struct{}
	// Study is the lab's learning material.
	Study struct {
		Exercises []pane.Exercise
		Scenarios []string
	}
	// Replaced means that a handover has ended, and the feed has a new Session.
	Replaced struct{ Old *port.Session }
)

// panicked is a panic from another goroutine.
type panicked struct {
	value any
	stack []byte
}

// watch follows a session in its own goroutines. close stops them and waits for them.
type watch struct {
	session *port.Session
	source  port.Source
	cancel  context.CancelFunc
	wg      sync.WaitGroup
	out     chan any

	mu     sync.Mutex
	lines  []pane.LogLine // collected, but not sent yet
	logged chan struct{}  // signals that there are lines
}

// Waiting times between attempts to reconnect to a lab.
const (
	firstRetry = 500 * time.Millisecond
	lastRetry  = 5 * time.Second
	logBatch   = 150 * time.Millisecond
)

func startWatch(ctx context.Context, s *port.Session, source port.Source) *watch {
	ctx, cancel := context.WithCancel(ctx)
	w := &watch{session: s, source: source, cancel: cancel, out: make(chan any, 16), logged: make(chan struct{}, 1)}
	w.begin(ctx, w.snapshots)
	if s.Logs != nil {
		w.begin(ctx, w.followLogs)
		w.begin(ctx, w.batchLogs)
	}
	if s.Study != nil {
		w.begin(ctx, w.study)
	}

	go func() { // stop waits for it, by reading the channel to its end
		w.wg.Wait()
		close(w.out)
	}()
	return w
}

// begin runs f in a goroutine. It passes a panic on to the main goroutine, which restores the terminal.
func (w *watch) begin(ctx context.Context, f func(context.Context)) {
	w.wg.Go(func() {
		defer func() {
			if r := recover(); r != nil {
				w.send(ctx, panicked{r, debug.Stack()})
			}
		}()
		f(ctx)
	})
}

// next returns a command that waits for the next message of the watch.
func (w *watch) next() tea.Cmd {
	return func() tea.Msg {
		msg, ok := <-w.out
		if !ok {
			return nil
		}
		return Message{msg, w}
	}
}

func (w *watch) send(ctx context.Context, msg any) {
	select {
	case w.out <- msg:
	case <-ctx.Done():
	}
}

// stop ends the goroutines, and leaves the session open.
func (w *watch) stop() {
	w.cancel()
	for range w.out { // until the last goroutine has ended
	}
}

func (w *watch) close() {
	w.stop()
	if w.session.Close != nil {
		_ = w.session.Close()
	}
}

// snapshots follows the Source, and reconnects if the connection is lost.
func (w *watch) snapshots(ctx context.Context) {
	wait, attempt := firstRetry, 0
	for ctx.Err() == nil {
		var lost error
		for s, err := range w.source.Snapshots(ctx) {
			if err != nil {
				lost = err
				break
			}
			wait, attempt = firstRetry, 0
			w.send(ctx, s)
		}

		if ctx.Err() != nil {
			return
		}
		if lost == nil || errors.Is(lost, engine.ErrNotFound) {
			w.send(ctx, Ended{})
			return
		}

		attempt++
		w.send(ctx, Lost{lost, attempt})
		if stoppable.Sleep(ctx, wait) != nil {
			return
		}
		wait = min(wait*2, lastRetry)
	}
}

// followLogs collects log lines, and reconnects if the connection is lost.
func (w *watch) followLogs(ctx context.Context) {
	for ctx.Err() == nil {
		_ = w.session.Logs.FollowLogs(ctx, func(l pane.LogLine) {
			w.mu.Lock()
			defer w.mu.Unlock()
			if len(w.lines) < pastLines {
				w.lines = append(w.lines, l)
			}
			select {
			case w.logged <- struct{}{}:
			default:
			}
		})
		if stoppable.Sleep(ctx, lastRetry) != nil {
			return
		}
	}
}

// batchLogs sends log lines in batches, so that a lab with many log lines does not cause too many redraws.
func (w *watch) batchLogs(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-w.logged:
			_ = stoppable.Sleep(ctx, logBatch)
			w.mu.Lock()
			batch := w.lines
			w.lines = nil
			w.mu.Unlock()
			if len(batch) > 0 {
				w.send(ctx, batch)
			}
		}
	}
}

// study loads the exercises and scenarios of a lab. Errors are ignored, because not every lab has them.
func (w *watch) study(ctx context.Context) {
	exercises, _ := w.session.Study.Exercises(ctx)
	scenarios, _ := w.session.Study.Scenarios(ctx)
	w.send(ctx, Study{exercises, scenarios})
}
