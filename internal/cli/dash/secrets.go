package dash

import (
	"context"
	"errors"
	"io"

	"github.com/ddsctl/ddsctl/lib/redact"
)

// filteredCommander keeps secrets out of the output of commands, because the screen can be recorded at any time.
type filteredCommander struct {
	dashCommander

	home *dashHome
}

// Run does the same as `ddsctl ARGS...`.
func (f filteredCommander) Run(ctx context.Context, lab string, args []string, out io.Writer) error {
	return f.filtered(lab, out, func(out io.Writer) error { return f.dashCommander.Run(ctx, lab, args, out) })
}

// Shell runs a command line of a guide.
func (f filteredCommander) Shell(ctx context.Context, lab, line string, out io.Writer) error {
	return f.filtered(lab, out, func(out io.Writer) error { return f.dashCommander.Shell(ctx, lab, line, out) })
}

// RunTyped runs a command line that the user has typed.
func (f filteredCommander) RunTyped(ctx context.Context, lab, line string, out io.Writer) error {
	return f.filtered(lab, out, func(out io.Writer) error { return f.dashCommander.RunTyped(ctx, lab, line, out) })
}

func (f filteredCommander) filtered(lab string, out io.Writer, run func(io.Writer) error) error {
	stored, _ := f.home.secrets.Load(lab)
	secrets, isOpen := stored.(*redact.Filter)
	if !isOpen {
		return run(out)
	}

	lines := redact.NewWriter(out, secrets.Values)
	err := run(lines)
	if failure := lines.Close(); failure != nil {
		return errors.Join(err, failure)
	}
	return err
}
