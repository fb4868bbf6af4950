package supply

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/distribution/reference"

	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Timeouts for a registry. The first response includes the program that stores logins, and the engine sends none until
// it has the image's index, which takes 20 s on some laptops.
const (
	responseTimeout   = 5 * time.Second // for the first response, if there is another source for the image
	onlySourceTimeout = 2 * time.Minute // if there is none
	stall             = time.Minute     // between two responses
)

// silence is the error of a pull that was cancelled because the registry did not respond for so long.
type silence time.Duration

func (s silence) Error() string { return fmt.Sprintf("no response within %s", time.Duration(s)) }

// worthRetrying reports whether a pull that failed with err may succeed if it waits so long.
func worthRetrying(err error, wait time.Duration) bool {
	waited, silent := errors.AsType[silence](err)
	return silent && time.Duration(waited) < wait
}

// pullHint returns the next step after a pull has failed.
func pullHint(ref string) string {
	return fmt.Sprintf("try `docker pull %[1]s`, and check the engine's network and proxy; without a network, "+
		"run `docker save %[1]s` on another machine and `docker load` here", ref)
}

// pull pulls an image. otherwise means that there is another source for it, so the timeout is shorter. A registry that
// did not respond is not contacted again, except with a longer timeout.
func (c *call) pull(ctx context.Context, ref string, otherwise bool) error {
	return c.pullFor(ctx, ref, c.requests[ref].Platform, otherwise)
}

// pullFor is pull for a given platform. "" means the engine's.
func (c *call) pullFor(ctx context.Context, ref, platform string, otherwise bool) error {
	named, err := reference.ParseNormalizedNamed(ref)
	if err != nil {
		return fmt.Errorf("image name %q: %w", ref, err)
	}
	registry := reference.Domain(named)
	wait := c.registryTimeout(otherwise)
	c.mu.Lock()
	reason := c.registries[registry]
	c.mu.Unlock()
	if reason != nil && !worthRetrying(reason, wait) {
		return reason
	}
	say := func(p engine.ImageProgress) {
		p.Image = ref // the engine reports the full name, which would get a line of its own
		c.say(p)
	}
	say(engine.ImageProgress{Stage: engine.StagePull, Text: "waiting for the registry " + registry})
	err = c.pullWithin(ctx, reference.TagNameOnly(named).String(), platform, wait, say)
	if err == nil || ctx.Err() != nil {
		return err
	}
	err = diagnosis.Registry(err)
	if !answered(err) {
		err = fmt.Errorf("registry %s: %w", registry, err)
		c.mu.Lock()
		c.registries[registry] = err
		c.mu.Unlock()
	}
	return err
}

// registryTimeout returns how long a registry may take for its first response.
func (c *call) registryTimeout(otherwise bool) time.Duration {
	usual := onlySourceTimeout
	if otherwise {
		usual = responseTimeout
	}
	return cmp.Or(c.options.RegistryTimeout, usual)
}

// pullWithin cancels the pull if the registry does not respond in time.
func (c *call) pullWithin(
	ctx context.Context, ref, platform string, wait time.Duration, progress func(engine.ImageProgress),
) error {
	pulling, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	first := time.AfterFunc(wait, func() { cancel(silence(wait)) })
	defer first.Stop()
	pause := max(stall, wait)
	next := time.AfterFunc(pause+wait, func() { cancel(silence(pause)) })
	defer next.Stop()
	say := func(p engine.ImageProgress) {
		first.Stop()
		next.Reset(pause)
		progress(p)
	}
	var err error
	if other, ok := c.engine.(platformPuller); ok && platform != "" {
		err = other.PullPlatform(pulling, ref, platform, say)
	} else {
		err = c.engine.PullImage(pulling, ref, say)
	}
	if err != nil && ctx.Err() == nil && pulling.Err() != nil {
		return context.Cause(pulling)
	}
	return err
}

// endProgress removes the line of an image that was pulled for another one, and that no request names.
func (c *call) endProgress(ref string) {
	if _, requested := c.requests[ref]; !requested {
		c.say(engine.ImageProgress{Image: ref, Stage: engine.StageReady, Text: present})
	}
}

// answered reports whether the registry responded, for example that it does not have the image.
func answered(err error) bool {
	if _, known := errors.AsType[*diagnosis.Cause](err); known || errors.Is(err, engine.ErrNotFound) {
		return true
	}
	text := strings.ToLower(err.Error())
	for _, words := range []string{"manifest unknown", "not found", "access denied", "unauthorized", "toomanyrequests", "no matching manifest", "no space left"} {
		if strings.Contains(text, words) {
			return true
		}
	}
	return false
}
