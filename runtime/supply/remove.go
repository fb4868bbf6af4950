package supply

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// RemoveImages removes the images that ddsctl has built under the chosen names, unless a container uses them. Other
// names that a user has given to them stay. It does nothing if e is no Engine, because a cluster stores no images.
func RemoveImages(ctx context.Context, e any, chosen func(ref string) bool) error {
	store, ok := e.(Engine)
	if !ok {
		return nil
	}

	s := New(store, Options{})
	all, err := s.engine.Images(ctx, engine.LabelImage)
	for _, image := range all {
		ref := image.Labels[engine.LabelImage]
		if !chosen(ref) {
			continue
		}

		switch {
		case len(image.Tags) == 0: // a newer build has taken its name
			ref = image.ID
		case !isNamed(image, ref):
			continue
		}
		_, failure := s.removeOwn(ctx, image, ref)
		err = errors.Join(err, failure)
	}
	return err
}

// removeOwn removes an image by its ID, or one of its names, unless another tool has built it or a container uses it.
func (s *Supply) removeOwn(ctx context.Context, image engine.Image, ref string) (removed bool, err error) {
	if by, err := s.makerOf(ctx, image); err != nil || by == anotherTool {
		return false, err
	}

	err = s.engine.RemoveImage(ctx, ref)
	if errors.Is(err, engine.ErrConflict) {
		return false, nil
	}
	return err == nil, err
}

// removeNameless removes those images of a list that ddsctl has built and that have lost their names.
func (s *Supply) removeNameless(ctx context.Context, list []engine.Image) (removed int, err error) {
	for _, image := range list {
		if len(image.Tags) > 0 {
			continue
		}

		isRemoved, err := s.removeOwn(ctx, image, image.ID)
		if err != nil {
			return removed, err
		}
		if isRemoved {
			removed++
		}
	}
	return removed, nil
}

// Limits for waiting until the engine has stopped an interrupted build. Its last layer is in use until then.
const (
	tidyFor   = 10 * time.Second
	tidyPause = 100 * time.Millisecond
)

// tidy removes the images with a label that a build has replaced, and the layers that it has left unfinished. before is
// the result of labelled before the build. tidy continues if ctx is done, because interrupted builds are the ones that
// leave layers behind.
func (c *call) tidy(ctx context.Context, label string, before map[string]bool) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), tidyFor)
	defer cancel()

	for {
		list, err := c.engine.Images(ctx, label)
		if err != nil {
			return
		}
		_, _ = c.removeNameless(ctx, list) // Prune tries again

		isTidy := true
		for _, image := range list {
			if !before[image.ID] && isUnfinished(image) {
				_ = c.engine.RemoveImage(ctx, image.ID) // the next round shows whether it is gone
				isTidy = false
			}
		}
		if isTidy || stoppable.Sleep(ctx, tidyPause) != nil {
			return
		}
	}
}

// isUnfinished reports whether an image is an intermediate layer of one of ddsctl's own. Whatever derives from a
// finished one has a hash, or else the label of the base.
func isUnfinished(image engine.Image) bool {
	return len(image.Tags) == 0 && image.Labels[engine.LabelImageHash] == "" && image.Labels[engine.LabelImage] != Base
}

// labelled returns the IDs of the images with a label.
func (c *call) labelled(ctx context.Context, label string) (map[string]bool, error) {
	list, err := c.engine.Images(ctx, label)
	ids := map[string]bool{}
	for _, image := range list {
		ids[image.ID] = true
	}
	return ids, err
}
