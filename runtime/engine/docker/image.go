package docker

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/containerd/errdefs"
	"github.com/distribution/reference"
	"github.com/moby/moby/client"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Image returns one image, or engine.ErrNotFound if the engine does not have it.
func (c *Client) Image(ctx context.Context, ref string) (_ engine.Image, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	result, err := c.api.ImageInspect(ctx, ref)
	if err != nil {
		return engine.Image{}, c.wrap(err, "find image %s", ref)
	}
	i := engine.Image{ID: result.ID, Tags: tags(result.RepoTags), Size: result.Size}
	if result.Config != nil {
		i.Labels = result.Config.Labels
		i.Volumes = slices.Sorted(maps.Keys(result.Config.Volumes))
	}
	if created, err := time.Parse(time.RFC3339Nano, result.Created); err == nil {
		i.Created = created
	}
	return i, nil
}

// WasPulled reports whether the engine's records show that an image has its name from a registry. Podman and Docker's
// containerd store before API 1.53 keep no such record.
func (c *Client) WasPulled(ctx context.Context, ref string) (_ bool, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	result, err := c.api.ImageInspect(ctx, ref)
	if err != nil {
		return false, c.wrap(err, "find image %s", ref)
	}

	if origin := result.Identity; origin != nil {
		return len(origin.Pull) > 0 && len(origin.Build) == 0, nil
	}
	// An image that was built here and pushed has a digest too, but a pull sets no time of tagging.
	return len(result.RepoDigests) > 0 && result.Metadata.LastTagTime.IsZero() && !c.isPodman(ctx), nil
}

// Images lists the images that carry a label, given as NAME or NAME=VALUE.
func (c *Client) Images(ctx context.Context, label string) (_ []engine.Image, err error) {
	ctx, answered := c.withTimeout(ctx, 0)
	defer answered(&err)
	list, err := c.api.ImageList(ctx, client.ImageListOptions{Filters: client.Filters{}.Add("label", label)})
	if err != nil {
		return nil, c.wrap(err, "list images")
	}
	var images []engine.Image
	for _, i := range list.Items {
		images = append(images, engine.Image{ID: i.ID, Tags: tags(i.RepoTags), Size: i.Size, Created: time.Unix(i.Created, 0), Labels: i.Labels})
	}
	return images, nil
}

// tags returns an image's names in their short form. Before API 1.43, an image without a name has the name <none>:<none>, and Podman lists
// full names.
func tags(list []string) []string {
	var names []string
	for _, tag := range list {
		if tag == "<none>:<none>" {
			continue
		}
		names = append(names, familiar(tag))
	}
	return names
}

// familiar shortens docker.io/library/debian:12, as Podman writes it, to debian:12.
func familiar(image string) string {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil {
		return image
	}
	return reference.FamiliarString(named)
}

// PullImage pulls an image from its registry.
func (c *Client) PullImage(ctx context.Context, ref string, progress func(engine.ImageProgress)) error {
	return c.PullPlatform(ctx, ref, "", progress)
}

// PullPlatform pulls an image for a platform, such as linux/amd64. "" means the engine's.
func (c *Client) PullPlatform(ctx context.Context, ref, os string, progress func(engine.ImageProgress)) error {
	return c.withLogins(newReporter(ref, engine.StagePull, progress), func(l *logins) error {
		return c.pullWith(ctx, l, ref, os, progress)
	})
}

func (c *Client) pullWith(
	ctx context.Context, logins *logins, ref, os string, progress func(engine.ImageProgress),
) error {
	// The program that stores logins may wait for the user, and cannot be cancelled.
	auth, err := stoppable.Call(ctx, func() (string, error) { return logins.header(ref) })
	if err != nil {
		return fmt.Errorf("pull image %s: %w", ref, err)
	}
	options := client.ImagePullOptions{RegistryAuth: auth}
	if os != "" {
		options.Platforms = []ocispec.Platform{*platform(os)}
	}
	return logins.explain(c.pull(ctx, ref, options, progress))
}

func (c *Client) pull(ctx context.Context, ref string, options client.ImagePullOptions, progress func(engine.ImageProgress)) error {
	stream, err := c.api.ImagePull(ctx, ref, options)
	if err != nil {
		return c.wrap(err, "pull image %s", ref)
	}
	defer func() { _ = stream.Close() }()
	_, err = follow(stream, ref, engine.StagePull, progress)
	return c.wrap(err, "pull image %s", ref)
}

// ImportImage creates an image with one layer from a tar of its files. Changes are Dockerfile instructions such as
// ENTRYPOINT and LABEL.
func (c *Client) ImportImage(ctx context.Context, ref string, layer io.Reader, changes []string) (string, error) {
	stream, err := c.api.ImageImport(ctx, client.ImageImportSource{Source: layer, SourceName: "-"}, ref, client.ImageImportOptions{Changes: changes})
	if err != nil {
		return "", c.wrap(err, "import image %s", ref)
	}
	defer func() { _ = stream.Close() }()
	id, err := follow(stream, ref, engine.StageImport, nil)
	return id, c.wrap(err, "import image %s", ref)
}

// TagImage adds a name to an image.
func (c *Client) TagImage(ctx context.Context, source, target string) error {
	_, err := c.api.ImageTag(ctx, client.ImageTagOptions{Source: source, Target: target})
	return c.wrap(err, "tag image %s as %s", source, target)
}

// RemoveImage removes a name from an image, and the image itself with its last name. It returns nil if there is no such image, and
// engine.ErrConflict if a container uses it.
func (c *Client) RemoveImage(ctx context.Context, ref string) error {
	_, err := c.api.ImageRemove(ctx, ref, client.ImageRemoveOptions{PruneChildren: true})
	// The classic store reports an internal error if another process removes the image at the same moment.
	if errdefs.IsNotFound(err) || err != nil && strings.Contains(err.Error(), "unrecognized image ID") {
		return nil
	}
	return c.wrap(err, "remove image %s", ref)
}
