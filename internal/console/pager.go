package console

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/shellword"
	"github.com/ddsctl/ddsctl/lib/terminal"
)

// heldOutput collects what is meant for a terminal. It is formatted for that terminal.
type heldOutput struct {
	bytes.Buffer

	terminal *os.File
}

// Paged calls show. If a person reads its results on a terminal, and they do not fit, they appear in a pager.
func (c *Console) Paged(ctx context.Context, show func() error) error {
	if !c.FullScreen() || c.Format != output.Table {
		return show()
	}

	stdout, held := c.Stdout, &heldOutput{}
	held.terminal, _ = Terminal(stdout)
	c.Stdout = held
	err := show()
	c.Stdout = stdout

	fits := rowsOf(held.String(), c.Width(stdout)) < c.Height(stdout) // with the next prompt
	if err == nil && !fits && c.page(ctx, held) {
		return nil
	}
	_, failure := held.WriteTo(stdout)
	return errors.Join(err, failure)
}

// rowsOf returns how many rows of a terminal a text takes.
func rowsOf(text string, width int) (rows int) {
	for line := range strings.Lines(text) {
		rows += max((ansi.StringWidth(line)+width-1)/width, 1)
	}
	return rows
}

// lessOptions make less say how to leave it, and leave its last screen, from which the user can copy a name.
const lessOptions = "-FX -PsSpace for more, / to search, q to quit"

// page runs the user's pager, and reports whether that has shown the text.
func (c *Console) page(ctx context.Context, held *heldOutput) bool {
	words := pagerCommand()
	if len(words) == 0 {
		return false
	}

	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) } // it then restores the terminal
	cmd.WaitDelay = time.Second
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(held.Bytes()), held.terminal, c.Stderr
	cmd.Env = append(os.Environ(), "LESS=-R "+cmp.Or(os.Getenv("LESS"), lessOptions)) // -R shows colours
	if !c.ASCII() && os.Getenv("LESSCHARSET") == "" {                                 // the locale may not be installed
		cmd.Env = append(cmd.Env, "LESSCHARSET=utf-8")
	}

	interrupted, err := terminal.LendCtrlC(cmd.Run)
	return err == nil || errors.Is(err, exec.ErrWaitDelay) || interrupted || ctx.Err() != nil
}

// pagerCommand returns the words of PAGER, or less if it is not set. An empty PAGER means none.
func pagerCommand() []string {
	chosen, isSet := os.LookupEnv("PAGER")
	if !isSet {
		return []string{"less"}
	}

	if _, err := exec.LookPath(chosen); err == nil { // its path may contain spaces
		return []string{chosen}
	}
	words, _ := shellword.Split(chosen) // without words, there is no pager
	return words
}
