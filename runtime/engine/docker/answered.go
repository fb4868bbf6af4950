package docker

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// answerTimeout bounds how long the engine may take to answer a simple request. On a slow machine, it can be busy for tens of seconds while many
// containers start.
const answerTimeout = time.Minute

// pingTimeout is shorter, because a ping is no work for an engine. Docker Desktop needs up to 10 seconds to wake up.
const pingTimeout = 20 * time.Second

// startTimeout is the extra time for the start of a container, which may copy an image's files into a new volume.
const startTimeout = 2 * time.Minute

// withTimeout returns a context that ends after c.timeout plus extra, and a function to defer with the method's error. If the timeout caused that error,
// the function replaces it with one that says that the engine does not answer. An engine can accept every connection and never answer again:
// dockerd 20.10 does so after a deadlock between two networks.
func (c *Client) withTimeout(ctx context.Context, extra time.Duration) (asking context.Context, answered func(*error)) {
	return c.within(ctx, c.timeout+extra)
}

// within is withTimeout with the whole limit.
func (c *Client) within(ctx context.Context, limit time.Duration) (asking context.Context, answered func(*error)) {
	asking, cancel := context.WithTimeout(ctx, limit)
	return asking, func(err *error) {
		defer cancel()
		if *err == nil || ctx.Err() != nil || asking.Err() == nil {
			return
		}
		*err = c.stuck(fmt.Errorf("it accepts requests, but did not answer this one within %s: %w", limit, *err))
	}
}

// emptyFailure matches the SDK's error for a response without a body, and captures its status.
var emptyFailure = lazyre.New(`request returned (\d{3}[\w ]*?) for API route`)

// notFromAnEngine reports whether err describes a response that no engine sends. Docker Desktop keeps its socket open
// while its engine is starting or has stopped, and responds with an empty server error.
func notFromAnEngine(err error) bool {
	status := emptyFailure.FindStringSubmatch(err.Error())
	notJSON := strings.Contains(err.Error(), "looking for beginning of value") // the SDK does not always wrap it
	return notJSON || (status != nil && strings.HasPrefix(status[1], "5"))
}

// noEngineBehind returns the error for a socket at which something other than a working engine responds.
func (c *Client) noEngineBehind(response error) error {
	text, _, _ := strings.Cut(rootCause(response).Error(), "\n")
	if status := emptyFailure.FindStringSubmatch(text); status != nil {
		text = status[1] // the rest is about versions of the API, which are not the cause
	}
	return c.stuck(fmt.Errorf("it responds, but not as a running engine does: %.200s", text))
}

// stuck returns engine.ErrUnreachable for a socket that accepts connections.
func (c *Client) stuck(cause error) error {
	err := fmt.Errorf("%w at %s (%s): %w", engine.ErrUnreachable, c.endpoint.Host, c.endpoint.source, cause)
	return withDoctor(hint.Wrap(err,
		"wait if it is starting, or restart the engine (%s), or name another one with DOCKER_HOST or --host",
		adviceFor(runtime.GOOS).restart))
}

func withDoctor(err error) error { return hint.Doctor.Add(err, "`ddsctl doctor` checks more") }
