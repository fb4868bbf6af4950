package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	tea "charm.land/bubbletea/v2"

	tty "github.com/ddsctl/ddsctl/lib/terminal"
)

// framesPerSecond limits how often Bubble Tea draws. It does not draw a frame that has not changed.
const framesPerSecond = 20

// Terminal is the terminal that the dashboard runs on. The zero Terminal is that of the process.
type Terminal struct {
	In  io.Reader
	Out io.Writer
	// Recorder receives everything that is sent to the terminal; it can be nil.
	Recorder io.Writer
	// Size is the size to use if Out is not a terminal.
	Width, Height int
	Environment   []string
}

// tee writes to a terminal and to a recording. An error of the recording does not affect the terminal.
type tee struct{ terminal, recorder io.Writer }

func (t tee) Write(b []byte) (int, error) {
	_, _ = t.recorder.Write(b)
	return t.terminal.Write(b)
}

// terminalFile is what Bubble Tea needs to set the modes of a terminal and to read its size.
type terminalFile interface {
	io.ReadWriteCloser
	Fd() uintptr
}

// teeFile is a tee that Bubble Tea can still use as a terminal.
type teeFile struct {
	terminalFile
	recorder io.Writer
}

func (t teeFile) Write(b []byte) (int, error) { return tee{t.terminalFile, t.recorder}.Write(b) }

// Run runs the dashboard until the user quits, the context ends, the terminal is closed, or an error occurs. It always
// restores the terminal.
func Run(ctx context.Context, o Options, terminal Terminal) error {
	out := terminal.Out
	if out == nil {
		out = os.Stdout
	}
	if file, ok := out.(terminalFile); ok {
		var stop context.CancelFunc
		ctx, stop = tty.UntilClosed(ctx, file.Fd())
		defer stop()
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	m := New(ctx, o)
	defer m.Close()
	defer cancel() // before Close, so that running commands end

	options := []tea.ProgramOption{tea.WithContext(ctx), tea.WithFPS(framesPerSecond)}
	if terminal.In != nil {
		options = append(options, tea.WithInput(terminal.In))
	}
	if file, ok := out.(terminalFile); ok && terminal.Recorder != nil {
		out = teeFile{file, terminal.Recorder}
	} else if terminal.Recorder != nil {
		out = tee{out, terminal.Recorder}
	}
	options = append(options, tea.WithOutput(out))
	if terminal.Width > 0 {
		options = append(options, tea.WithWindowSize(terminal.Width, terminal.Height))
	}
	if terminal.Environment != nil {
		options = append(options, tea.WithEnvironment(terminal.Environment))
	}

	_, err := tea.NewProgram(m, options...).Run()
	switch {
	case errors.Is(err, tea.ErrProgramPanic):
		return fmt.Errorf("the dashboard crashed: %w", err)
	case errors.Is(err, tea.ErrInterrupted), errors.Is(err, context.Canceled):
		return nil
	case err != nil:
		return fmt.Errorf("run the dashboard: %w", err)
	}
	return nil
}
