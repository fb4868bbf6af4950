package supply

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// other provides an image that is not one of ddsctl's own, according to Compose's pull_policy.
func (c *call) other(ctx context.Context, t *task, r Request) (id, how string, err error) {
	switch r.Policy {
	case "", "missing", "if_not_present":
		return c.missing(ctx, t, r)
	case "always":
		if err := c.pullSlot(ctx, r.Ref, r.Build != nil); err != nil {
			if ctx.Err() != nil {
				return "", "", err
			}
			if r.Build == nil {
				return "", "", hint.Wrap(fmt.Errorf("image %s: %w", r.Ref, err),
					"try `docker pull %s`; `pull_policy: missing` uses the image on this machine if there is one",
					r.Ref)
			}
			return c.update(ctx, t, r)
		}
		return c.presentAs(ctx, r.Ref, pulled)
	case "never":
		image, found, err := c.find(ctx, r.Ref)
		if err == nil && !found && r.Build != nil {
			return c.buildSection(ctx, t, r)
		}
		if err == nil && !found {
			err = hint.Wrap(fmt.Errorf("image %s is not on this machine, and its pull_policy is never: %w", r.Ref, engine.ErrNotFound),
				"load or build it (`docker load`, `docker build`), or change pull_policy to missing")
		}
		return image.ID, present, err
	case "build":
		if r.Build == nil {
			return "", "", hint.Wrap(fmt.Errorf("image %s: pull_policy is build, but the service has no `build` section", r.Ref), "add a `build` section, or change pull_policy")
		}
		return c.buildSection(ctx, t, r)
	}
	return "", "", hint.Wrap(fmt.Errorf("image %s: pull_policy %q is not supported", r.Ref, r.Policy), "use always, missing, never or build")
}

func (c *call) missing(ctx context.Context, t *task, r Request) (id, how string, err error) {
	image, found, err := c.find(ctx, r.Ref)
	if err != nil {
		return "", "", err
	}
	if found && r.Build == nil {
		return image.ID, present, nil
	}
	if found || r.Unnamed {
		return c.update(ctx, t, r)
	}
	pullErr := c.pullSlot(ctx, r.Ref, r.Build != nil)
	switch {
	case pullErr == nil:
		return c.presentAs(ctx, r.Ref, pulled)
	case ctx.Err() != nil:
		return "", "", pullErr
	case r.Build == nil:
		return "", "", hint.Wrap(fmt.Errorf("image %s is not on this machine and cannot be pulled: %w", r.Ref, pullErr),
			"%s; or add a `build` section to the service, or use one of ddsctl's own images: `ddsctl image list`",
			pullHint(r.Ref))
	}
	id, how, err = c.buildSection(ctx, t, r)
	if err != nil {
		err = fmt.Errorf("%w (and it cannot be pulled: %w)", err, pullErr)
	}
	return id, how, err
}

// update keeps an image up to date with its `build` section. If another tool has built it, it is used as it is.
func (c *call) update(ctx context.Context, t *task, r Request) (id, how string, err error) {
	if image, isForeign, err := c.Foreign(ctx, r.Ref); isForeign || err != nil {
		return image.ID, present, err
	}
	return c.buildSection(ctx, t, r)
}

func (c *call) presentAs(ctx context.Context, ref, how string) (string, string, error) {
	image, err := c.engine.Image(ctx, ref)
	return image.ID, how, err
}

func (c *call) pullSlot(ctx context.Context, ref string, otherwise bool) error {
	release, err := c.slot(ctx)
	if err != nil {
		return err
	}
	defer release()
	return c.pull(ctx, ref, otherwise)
}

// buildSection builds an image from the `build` section of its service, unless it exists and nothing has changed.
func (c *call) buildSection(ctx context.Context, t *task, r Request) (id, how string, err error) {
	spec, err := c.specOf(r)
	if err != nil {
		return "", "", fmt.Errorf("image %s: %w", r.Ref, err)
	}
	content, err := hashOf(spec.Context)
	if err != nil {
		return "", "", fmt.Errorf("image %s: %w", r.Ref, err)
	}
	hash, err := hashWith(content, spec)
	if err != nil {
		return "", "", err
	}
	if id, ok, err := c.current(ctx, r, hash); ok || err != nil {
		return id, present, err
	}
	spec.Labels[engine.LabelImageHash], spec.Labels[engine.LabelImage] = hash, r.Ref
	id, err = c.build(ctx, t, spec, func() (string, bool, error) { return c.current(ctx, r, hash) })
	if err != nil {
		if hint.Of(err) == "" && ctx.Err() == nil {
			err = hint.Output.Wrap(err,
				"the lines above are the last ones of the build; check the folder %s", r.Build.Context)
		}
		return "", "", err
	}
	return id, built, nil
}
