package console

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// CanAsk reports whether a person can see a question and answer it. That is not so in a script, in a pipe or in a
// command that the dashboard runs. A question that cannot be asked is answered with no.
func (c *Console) CanAsk() bool {
	_, canAnswer := Terminal(c.Stdin)
	_, canSee := Terminal(c.Stderr)
	return canAnswer && canSee
}

// CannotAsk returns the error of a command that cannot go on without a confirmation. instead tells the user which flag
// or command does the same without a question.
func CannotAsk(instead string) error {
	err := errors.New("nothing was changed: cannot ask for confirmation without a terminal")
	return exit.AsUsage(hint.Wrap(err, "%s", instead))
}

// Confirm asks the user for confirmation on the terminal. Anything but "y" or "yes" means no. If it cannot ask, it
// returns CannotAsk(instead).
func (c *Console) Confirm(ctx context.Context, question, instead string) (agreed bool, err error) {
	if !c.CanAsk() {
		return false, CannotAsk(instead)
	}

	_, _ = fmt.Fprintf(c.Stderr, "%s [y/N] ", question)
	line, _ := c.ReadLine(ctx) // the end of the input means no
	return isYes(line), ctx.Err()
}

// Propose is like Confirm for something harmless: Enter alone means yes. Ctrl-C and the end of the input mean no.
func (c *Console) Propose(ctx context.Context, question string) bool {
	_, _ = fmt.Fprintf(c.Stderr, "%s [Y/n] ", question)
	line, err := c.ReadLine(ctx)
	if err != nil {
		_, _ = fmt.Fprintln(c.Stderr) // the user has not ended the line
		return false
	}

	return strings.TrimSpace(line) == "" || isYes(line)
}

func isYes(line string) bool {
	answer := strings.ToLower(strings.TrimSpace(line))
	return answer == "y" || answer == "yes"
}
