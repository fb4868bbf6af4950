package console

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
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

// The answers that all questions share.
const (
	KeyEnter = ""
	KeyYes   = "y"
	KeyNo    = "n"
	KeyStop  = "q"
)

// spelledOut has the words that can be typed instead of a key.
var spelledOut = map[string]string{"yes": KeyYes, "no": KeyNo, "quit": KeyStop, "exit": KeyStop}

// Confirm asks the user for confirmation on the terminal. Enter alone and the end of the input mean no. If it cannot
// ask, it returns CannotAsk(instead).
func (c *Console) Confirm(ctx context.Context, question, instead string) (agreed bool, err error) {
	if !c.CanAsk() {
		return false, CannotAsk(instead)
	}

	key, _ := c.Choose(ctx, question+" [y/N] ", KeyYes, KeyNo)
	return key == KeyYes, ctx.Err()
}

// Propose is like Confirm for something harmless: Enter alone means yes. Ctrl-C and the end of the input mean no.
func (c *Console) Propose(ctx context.Context, question string) bool {
	key, err := c.Choose(ctx, question+" [Y/n] ", KeyYes, KeyNo)
	return err == nil && key != KeyNo
}

// Choose shows a prompt on stderr until the answer is KeyEnter or one of the keys, which are in lower case. It returns
// an error after Ctrl-C and at the end of the input.
func (c *Console) Choose(ctx context.Context, prompt string, keys ...string) (string, error) {
	ask := func() (string, error) {
		_, _ = io.WriteString(c.Stderr, prompt)
		line, err := c.ReadLine(ctx)
		if err != nil {
			_, _ = fmt.Fprintln(c.Stderr) // the user has not ended the line
		}
		return line, err
	}
	return askUntilUnderstood(ask, c.Say, keys)
}

// AskKey is like Choose for the prompts of the course, which appear where those of Ask do.
func (c *Console) AskKey(ctx context.Context, prompt string, keys ...string) (string, error) {
	return askUntilUnderstood(func() (string, error) { return c.Ask(ctx, prompt) }, c.Tell, keys)
}

// AskToContinue reports whether the learner goes on. Ctrl-C and the end of the input are errors.
func (c *Console) AskToContinue(ctx context.Context) (bool, error) {
	key, err := c.AskKey(ctx, "[Enter: continue, q: stop] ", KeyStop)
	return err == nil && key == KeyEnter, err
}

// askUntilUnderstood never guesses what an unknown answer means, because that can be a stray key.
func askUntilUnderstood(ask func() (string, error), say func(string, ...any), keys []string) (string, error) {
	for {
		line, err := ask()
		if err != nil {
			return "", err
		}

		key := strings.ToLower(strings.TrimSpace(line))
		key = cmp.Or(spelledOut[key], key)
		if key == KeyEnter || slices.Contains(keys, key) {
			return key, nil
		}
		say("Press Enter, or type one of these first: %s.", strings.Join(keys, ", "))
	}
}
