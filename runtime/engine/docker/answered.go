package docker

import (
	"context"
	"fmt"
	"runtime"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// answerTimeout bounds how long the engine may take to answer a simple request. On a slow machine, it can be busy for tens of seconds while many
// containers start.
const answerTimeout = time.Minute

// startTimeout is the extra time for the start of a container, which may copy an image's files into a new volume.
const startTimeout = 2 * time.Minute

// withTimeout returns a context that ends after c.timeout plus extra, and a function to defer with the method's error. If the timeout caused that error,
// the function replaces it with one that says that the engine does not answer. An engine can accept every connection and never answer again:
// dockerd 20.10 does so after a deadlock between two networks.
func (c *Client) withTimeout(ctx context.Context, extra time.Duration) (asking context.Context, answered func(*error)) {
	limit := c.timeout + extra
	asking, cancel := context.WithTimeout(ctx, limit)
	return asking, func(err *error) {
		defer cancel()
		if *err == nil || ctx.Err() != nil || asking.Err() == nil {
			return
		}
		*err = hint.Wrap(fmt.Errorf("%w at %s: it accepts requests, but did not answer this one within %s: %w", engine.ErrUnreachable, c.endpoint.Host, limit, *err),
			"restart the engine: %s; then run the command again", adviceFor(runtime.GOOS).restart)
	}
}
