package supply

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Bases returns the images for the engine's platform that are needed to build a request's `build` section again.
func (s *Supply) Bases(r Request) (refs []string, err error) {
	if r.Build == nil {
		return nil, nil
	}
	spec, err := newCall(s, nil).specOf(r)
	if err != nil {
		return nil, fmt.Errorf("image %s: %w", r.Ref, err)
	}
	all, err := basesOf(spec)
	for _, base := range all {
		if base.platform == "" && spec.Contexts[base.ref] == nil {
			refs = append(refs, base.ref)
		}
	}
	return refs, err
}

func basesOf(spec engine.BuildSpec) ([]baseImage, error) {
	text, err := userfile.ReadIn(spec.Context, cmp.Or(spec.Dockerfile, "Dockerfile"), userfile.Compose)
	if err != nil {
		return nil, fmt.Errorf("image %s: %w", spec.Tag, err)
	}
	return bases(text, spec), nil
}

// prepareBases provides those images of a Dockerfile that the builder cannot fetch itself: ddsctl's own, Base, and those
// that this call builds.
//
// With Pull, the builder would ask a registry for every image. So if some of them are built here, prepareBases pulls
// the others and clears Pull.
func (c *call) prepareBases(ctx context.Context, t *task, spec *engine.BuildSpec) error {
	all, err := basesOf(*spec)
	if err != nil {
		return err
	}
	needs := func(base baseImage, err error) error {
		return fmt.Errorf("image %s needs the image %s: %w", spec.Tag, base.ref, err)
	}
	var remote []baseImage
	anyLocal := len(spec.Contexts) > 0
	for _, base := range all {
		own := images.IsOwn(base.ref)
		if own {
			if err := c.checkPlatform(ctx, base); err != nil {
				return needs(base, err)
			}
		}
		local := own || c.requests[base.ref].Build != nil
		if local || base.ref == Base {
			if _, err := c.ensure(ctx, t, base.ref); err != nil {
				return needs(base, err)
			}
		}
		anyLocal = anyLocal || local
		if !local && spec.Contexts[base.ref] == nil {
			remote = append(remote, base)
		}
	}
	if !spec.Pull || !anyLocal {
		return nil
	}
	spec.Pull = false
	for _, base := range remote {
		err := c.pullFor(ctx, base.ref, base.platform, false)
		c.endProgress(base.ref)
		if err != nil {
			return hint.Wrap(needs(base, err), "%s", pullHint(base.ref))
		}
	}
	return nil
}

// checkPlatform refuses one of ddsctl's own images for another architecture than the engine's. The builder would fetch
// it from Docker Hub, where anyone could own that name.
func (c *call) checkPlatform(ctx context.Context, base baseImage) error {
	if base.platform == "" || base.platform == "linux" {
		return nil
	}
	arch, err := c.Arch(ctx)
	if err != nil {
		return err
	}
	if wanted, _, _ := strings.Cut(strings.TrimPrefix(base.platform, "linux/"), "/"); goArch(wanted) != arch {
		return hint.Wrap(fmt.Errorf("there is no %s for %s: ddsctl builds its images for linux/%s, like the engine", base.ref, base.platform, arch),
			"remove the service's `platform` and the Dockerfile's --platform, or use another image")
	}
	return nil
}
