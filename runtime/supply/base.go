package supply

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// base provides the image that ddsctl's own images start from: present, otherwise pulled, otherwise created from Debian
// packages. If it should always be pulled but cannot be, the existing one is used, because a new one would be created
// from the same packages.
func (c *call) base(ctx context.Context, r Request) (id, how string, err error) {
	there := func() (string, bool, error) {
		if r.Force {
			return "", false, nil
		}
		image, found, err := c.find(ctx, Base)
		return image.ID, found, err
	}
	if r.Policy != "always" {
		if id, found, err := there(); found || err != nil {
			return id, present, err
		}
	}
	release, err := c.slot(ctx)
	if err != nil {
		return "", "", err
	}
	defer release()
	unlock, err := c.lockImage(ctx, Base, engine.StagePull)
	if err != nil {
		return "", "", err
	}
	defer unlock()
	if r.Policy != "always" { // another process may have created it
		if id, found, err := there(); found || err != nil {
			return id, present, err
		}
	}
	canBootstrap := c.canBootstrap()
	_, found, _ := there() // an error is returned below
	pullErr := c.pull(ctx, Base, canBootstrap || found)
	if pullErr == nil {
		return c.presentAs(ctx, Base, pulled)
	}
	if ctx.Err() != nil {
		return "", "", pullErr
	}
	if id, found, err := there(); found || err != nil {
		return id, present, err
	}
	if image, isForeign, err := c.Foreign(ctx, Base); isForeign || err != nil {
		return image.ID, present, err
	}
	if !canBootstrap {
		return "", "", baseFailure(fmt.Errorf("image %s cannot be pulled: %w", Base, pullErr), withoutBootstrap())
	}
	c.say(engine.ImageProgress{Image: Base, Stage: engine.StageBootstrap, Text: fmt.Sprintf("cannot be pulled (%v); creating it from Debian packages", pullErr)})
	err = c.bootstrap(ctx)
	if err == nil {
		return c.presentAs(ctx, Base, bootstrapped)
	}
	if ctx.Err() == nil && worthRetrying(pullErr, c.registryTimeout(false)) { // it is the only source after all
		if pullErr = c.pull(ctx, Base, false); pullErr == nil {
			return c.presentAs(ctx, Base, pulled)
		}
	}
	both := fmt.Errorf("image %s cannot be created from Debian packages: %w (and it cannot be pulled: %w)",
		Base, err, pullErr)
	return "", "", baseFailure(both, hint.Of(err))
}

// baseFailure adds the next steps to the error of the base image: the pull, and another one unless it is "".
func baseFailure(err error, otherwise string) error {
	if otherwise == "" {
		return hint.Wrap(err, "%s", pullHint(Base))
	}
	return hint.Wrap(err, "%s; or %s", pullHint(Base), otherwise)
}

// withoutBootstrap returns how to get the tool that creates the base image, or "" if this system has none.
func withoutBootstrap() string {
	if runtime.GOOS != "linux" {
		return ""
	}
	return "install " + bootstrapTool + " (`make setup` on Debian and Ubuntu), which creates it from Debian packages"
}

// bootstrap streams the file system into the engine while it is being created.
func (c *call) bootstrap(ctx context.Context) error {
	label := engine.LabelImage + "=" + Base
	before, err := c.labelled(ctx, label)
	if err != nil {
		return err
	}
	defer c.tidy(ctx, label, before)
	ctx, cancel := context.WithCancel(ctx)
	reader, writer := io.Pipe()
	made := make(chan error, 1)
	go func() {
		err := c.options.Bootstrap(ctx, writer, func(line string) {
			c.say(engine.ImageProgress{Image: Base, Stage: engine.StageBootstrap, Text: line})
		})
		_ = writer.CloseWithError(err) // nil means the end of the stream
		made <- err
	}()
	_, err = c.engine.ImportImage(ctx, Base, reader, []string{`CMD ["bash"]`, "LABEL " + label})
	_ = reader.CloseWithError(errors.New("the engine stopped reading the image"))
	if err != nil {
		cancel()
	}
	bootstrapErr := <-made
	cancel()
	// If both failed, the first failure is the cause.
	if bootstrapErr != nil && !errors.Is(bootstrapErr, context.Canceled) {
		return bootstrapErr
	}
	return err
}
