package console

import (
	"context"
	"fmt"
	"slices"
	"strings"
)

// Propose is like Confirm for something harmless: Enter alone means yes. Ctrl-C and the end of the input mean no.
func (c *Console) Propose(ctx context.Context, question string) bool {
	_, _ = fmt.Fprintf(c.Stderr, "%s [Y/n] ", question)
	line, err := c.ReadLine(ctx)
	if err != nil {
		_, _ = fmt.Fprintln(c.Stderr) // the user has not ended the line
	}

	return err == nil && slices.Contains([]string{"", "y", "yes"}, strings.ToLower(strings.TrimSpace(line)))
}
