package console

import (
	"errors"
	"fmt"
	"os"

	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/terminal"
)

// FullScreen reports whether a command can take the whole terminal, and read keys.
func (c *Console) FullScreen() bool {
	in, reads := Terminal(c.Stdin)
	_, shows := Terminal(c.Stdout)
	return reads && shows && os.Getenv("TERM") != "dumb" && !terminal.InBackground(in.Fd())
}

// RequireForeground returns an error if stream is a terminal whose keys belong to another job. Without this check, the
// kernel would stop the process without a word.
func RequireForeground(stream any) error {
	if file, ok := Terminal(stream); !ok || !terminal.InBackground(file.Fd()) {
		return nil
	}
	return hint.Wrap(errors.New("this command reads keys, so it cannot run in the background"),
		"start it without &; in a script, use `timeout --foreground` instead of `timeout`")
}

// Raw switches a terminal to raw mode, until restore is called.
func Raw(file *os.File) (restore func(), err error) {
	if err := RequireForeground(file); err != nil {
		return nil, err
	}

	before, err := term.MakeRaw(int(file.Fd()))
	if err != nil {
		return nil, fmt.Errorf("switch the terminal to raw mode: %w", err)
	}
	return func() { _ = term.Restore(int(file.Fd()), before) }, nil // the terminal may be gone
}
