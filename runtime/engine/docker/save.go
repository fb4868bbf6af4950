package docker

import (
	"context"
	"errors"
	"io"
	"strings"

	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// SaveImage returns an image as a tar of its layers, as `docker save` writes it. The caller closes it.
func (c *Client) SaveImage(ctx context.Context, ref string) (io.ReadCloser, error) {
	return c.SaveImages(ctx, []string{ref})
}

// SaveImages is like SaveImage for several images. The layers that they share are in the tar once. A name without a tag
// stands for all its tags.
func (c *Client) SaveImages(ctx context.Context, refs []string) (io.ReadCloser, error) {
	saved, err := c.api.ImageSave(ctx, refs)
	return saved, c.wrap(err, "save image %s", strings.Join(refs, ", "))
}

// LoadImages adds the images in a tar of SaveImages to the engine. They take their names from existing images.
func (c *Client) LoadImages(ctx context.Context, saved io.Reader) error {
	stream, err := c.api.ImageLoad(ctx, saved, client.ImageLoadWithQuiet(true))
	if err != nil {
		return c.wrap(err, "load images")
	}
	defer func() { _ = stream.Close() }()
	var failures []error
	_, err = follow(stream, "", engine.StageImport, func(p engine.ImageProgress) {
		if strings.HasPrefix(p.Text, unpackFailure) {
			failures = append(failures, errors.New(p.Text))
		}
	})
	return c.wrap(errors.Join(append(failures, err)...), "load images")
}

// unpackFailure starts the line with which the containerd store reports an image that it has named but cannot run.
// It sends that as ordinary output.
const unpackFailure = "Error unpacking image"
