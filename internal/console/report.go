package console

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
)

// Report prints err and its hint to stderr, and returns the exit code. Errors are printed nowhere else.
func (c *Console) Report(ctx context.Context, err error) int {
	if late := c.failure.Swap(nil); late != nil {
		return max(c.Report(ctx, err), c.Report(ctx, *late))
	}
	if err == nil {
		return exit.Done
	}
	if status, ok := errors.AsType[exit.Status](err); ok {
		return int(status)
	}
	label, arrow := "error:", "next:"
	if c.Color(c.Stderr) {
		label = lipgloss.NewStyle().Foreground(lipgloss.Red).Bold(true).Render(label)
		arrow = lipgloss.NewStyle().Foreground(lipgloss.Cyan).Render(arrow)
	}
	text := err.Error()
	if ctx.Err() != nil {
		text = "interrupted"
	} else if _, isTerminal := Terminal(c.Stderr); isTerminal {
		text = redact.Reveal(err)
	}
	_, _ = fmt.Fprintf(c.Stderr, "%s %s\n", label, strings.TrimSpace(output.Plain(text)))
	if next := hint.Of(err); next != "" {
		_, _ = fmt.Fprintf(c.Stderr, "%s  %s\n", arrow, strings.ReplaceAll(output.Plain(next), "\n", "\n       "))
	}
	if ctx.Err() != nil {
		return exit.Failed
	}
	return exit.Code(err)
}

// FailAtEnd makes the command fail after it has done its work. It is for errors of deferred calls. Report prints the
// first one.
func (c *Console) FailAtEnd(err error) { c.failure.CompareAndSwap(nil, &err) }
