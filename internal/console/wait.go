package console

import (
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/lib/terminal"
)

// Patience is how long a command waits in silence.
const Patience = 2 * time.Second

// waits is what a console needs to announce waits without disturbing anything else on the screen.
type waits struct {
	modes   [2]terminal.Mode // of the terminals at the start
	reading atomic.Int32     // number of prompts that wait for a line
	drawn   atomic.Pointer[time.Time]

	mu   sync.Mutex
	said map[string]bool
}

// Waiting prints on a terminal what the command is waiting for, unless done is called within Patience. It prints each
// text once, and nothing while the screen shows progress, a prompt or a full-screen program.
func (c *Console) Waiting(what string) (done func()) {
	if _, ok := Terminal(c.Stderr); !ok {
		return func() {}
	}
	return c.Connecting(what)
}

// Connecting is Waiting for a first contact, which may never succeed. Logs and the dashboard's pages show it too.
func (c *Console) Connecting(peer string) (done func()) {
	w, ended := &c.waits, false
	timer := time.AfterFunc(Patience, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if ended || w.said[peer] || c.occupied() {
			return
		}

		if w.said == nil {
			w.said = map[string]bool{}
		}
		w.said[peer] = true
		c.Say("waiting for %s ...", peer)
	})

	return func() {
		timer.Stop()
		w.mu.Lock()
		defer w.mu.Unlock()
		ended = true
	}
}

// ObserveCall is a network.CallObserver that announces slow calls.
func (c *Console) ObserveCall(peer, _ string) func(result string) {
	done := c.Waiting(peer)
	return func(string) { done() }
}

// occupied reports whether a message would disturb what the user sees.
func (c *Console) occupied() bool {
	drawn := c.waits.drawn.Load()
	showsProgress := drawn != nil && time.Since(*drawn) < Patience/2
	return showsProgress || c.waits.reading.Load() > 0 || c.terminalModes() != c.waits.modes
}

// terminalModes returns the modes of the input and the messages. A full-screen program changes at least one of them.
func (c *Console) terminalModes() (modes [2]terminal.Mode) {
	for i, stream := range []any{c.Stdin, c.Stderr} {
		if f, ok := Terminal(stream); ok {
			modes[i], _ = terminal.ModeOf(f.Fd())
		}
	}
	return modes
}

// liveDisplay notes when a progress display has last drawn something.
type liveDisplay struct {
	io.Writer
	waits *waits
}

func (d liveDisplay) Write(text []byte) (int, error) {
	if len(text) > 0 {
		d.waits.drawn.Store(new(time.Now()))
	}
	return d.Writer.Write(text)
}
