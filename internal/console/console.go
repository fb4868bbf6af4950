// Package console prints to the user's terminal: messages, results, progress, Markdown and errors.
package console

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"

	"charm.land/lipgloss/v2"
	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Console is the user's side of a command: its streams, and how to print to them.
type Console struct {
	Stdin          io.Reader
	Stdout, Stderr io.Writer

	// Page is the page of the dashboard that the streams lead to, or nil for scrolling text.
	Page Page

	Format  output.Format
	NoColor bool

	// OpenEnded is set by a command that finds that it has no planned end, so that Ctrl-C is its normal one.
	OpenEnded atomic.Bool

	failure  atomic.Pointer[error] // see FailAtEnd
	waits    waits
	silence  output.Silence
	lines    *bufio.Reader          // of Stdin; nil until a line is read
	nextLine func() (string, error) // the read that is in progress, or nil
}

// Page is the dashboard's page for a lesson, a program or an incident.
type Page interface {
	lessonport.Presenter
	lessonport.WorkbenchScreen
	// OnCall makes the page that of an incident, and brings it to the front.
	OnCall()
	// Read waits while the learner reads a text that asks nothing, until they close it.
	Read(ctx context.Context)
	// Remember adds a command line to the history of the prompt.
	Remember(line string)
	// Seen returns the Snapshots of the lab on display, oldest first, without single requests.
	Seen() []telemetry.Snapshot
	// Hold shows the result card of the current step. One without bars shows the view at the moment. nil withdraws it.
	Hold(result *card.Card, found *moment.Found)
}

// New returns a console that prints tables.
func New(stdin io.Reader, stdout, stderr io.Writer) *Console {
	c := &Console{Stdin: stdin, Stdout: stdout, Stderr: stderr, Format: output.Table}
	c.waits.modes = c.terminalModes()
	return c
}

// Muted returns a console that prints results, but no messages and no progress.
func (c *Console) Muted() *Console {
	muted := New(nil, c.Stdout, io.Discard)
	muted.Page = c.Page
	return muted
}

// Nested returns a console for work whose progress another console shows. w should be an output.Status.
func Nested(w io.Writer) *Console {
	c := New(nil, w, w)
	c.silence.Allowed = true
	return c
}

// Warn prints warnings to stderr.
func (c *Console) Warn(warnings ...string) {
	for _, w := range warnings {
		c.Say("%s %s", c.PaintErr("warning:", lipgloss.NewStyle().Foreground(lipgloss.Yellow)), w)
	}
}

// Terminal returns w's file, and whether w is a terminal.
func Terminal(w any) (*os.File, bool) {
	if held, isHeld := w.(*heldOutput); isHeld {
		return held.terminal, true
	}

	f, ok := w.(*os.File)
	return f, ok && term.IsTerminal(int(f.Fd()))
}

// Color reports whether output to w is coloured: w is a terminal, and colours are not disabled (https://no-color.org).
func (c *Console) Color(w io.Writer) bool {
	if c.NoColor || os.Getenv("NO_COLOR") != "" || os.Getenv("TERM") == "dumb" {
		return false
	}
	_, ok := Terminal(w)
	return ok
}

// Width returns the number of columns of w, or 80 if it is not a terminal.
func (c *Console) Width(w io.Writer) int {
	if f, ok := Terminal(w); ok {
		if columns, _, err := term.GetSize(int(f.Fd())); err == nil && columns > 0 {
			return columns
		}
	}
	return 80
}

// ASCII reports whether the locale only supports ASCII.
func (c *Console) ASCII() bool { return onlyASCII(runtime.GOOS) }

func onlyASCII(goos string) bool {
	for _, name := range []string{"LC_ALL", "LC_CTYPE", "LANG"} {
		if v := os.Getenv(name); v != "" {
			v = strings.ToLower(v)
			return !strings.Contains(v, "utf-8") && !strings.Contains(v, "utf8")
		}
	}
	return goos != "windows" // its shells set no locale, and its console always takes Unicode
}

// Progress opens a progress display on stderr.
func (c *Console) Progress() *output.Progress {
	w := c.Stderr
	if c.Page != nil && w != io.Discard {
		w = c.Page.Progress()
	}
	_, live := Terminal(w)
	if live {
		w = liveDisplay{w, &c.waits}
	}
	return output.NewProgress(w, output.Terminal{
		Live: live && os.Getenv("TERM") != "dumb", Color: c.Color(c.Stderr), ASCII: c.ASCII(),
		Width: func() int { return c.Width(c.Stderr) }, Silence: &c.silence,
	})
}

// Working shows what the command is doing until done is called, and leaves no line behind. Print nothing else in the
// meantime. done may be called more than once.
func (c *Console) Working(label, text string) (done func()) {
	progress := c.Progress()
	progress.Update(label, label, output.Working, text)
	return func() {
		progress.Drop(label)
		progress.Close()
	}
}

// Say prints a message for the user to stderr.
func (c *Console) Say(format string, args ...any) {
	c.silence.Break()
	_, _ = io.WriteString(c.Stderr, output.Tame(fmt.Sprintf(format+"\n", args...)))
}

// Tell prints a line of the command's result to stdout.
func (c *Console) Tell(format string, args ...any) {
	c.silence.Break()
	_, _ = io.WriteString(c.Stdout, output.Tame(fmt.Sprintf(format+"\n", args...)))
}

// Height returns the number of rows of w, or 24 if it is not a terminal.
func (c *Console) Height(w any) int {
	if f, ok := Terminal(w); ok {
		if _, rows, err := term.GetSize(int(f.Fd())); err == nil && rows > 0 {
			return rows
		}
	}
	return 24
}

// Ask shows a prompt, and returns the line that the user enters.
func (c *Console) Ask(ctx context.Context, prompt string) (string, error) {
	if c.Page != nil {
		return c.Page.Ask(ctx, prompt)
	}
	if _, err := io.WriteString(c.Stdout, "\n"+prompt); err != nil {
		return "", err
	}
	return c.ReadLine(ctx)
}

// ReadLine reads a line from Stdin. If ctx ends a call, the next call gets its line.
func (c *Console) ReadLine(ctx context.Context) (string, error) {
	c.waits.reading.Add(1)
	defer c.waits.reading.Add(-1)

	if c.lines == nil {
		c.lines = bufio.NewReader(c.Stdin)
	}
	if c.nextLine == nil {
		c.nextLine = sync.OnceValues(func() (string, error) { return c.lines.ReadString('\n') })
	}
	line, err := stoppable.Call(ctx, c.nextLine)
	if err == nil || ctx.Err() == nil {
		c.nextLine = nil
	}
	return line, err
}

// Paint colours text for standard output, if it supports colours.
func (c *Console) Paint(text string, style lipgloss.Style) string {
	if !c.Color(c.Stdout) {
		return text
	}
	return style.Render(text)
}

// PaintErr colours text for standard error, if it supports colours.
func (c *Console) PaintErr(text string, style lipgloss.Style) string {
	if !c.Color(c.Stderr) {
		return text
	}
	return style.Render(text)
}
