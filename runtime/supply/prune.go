package supply

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// ErrBusy means that nothing was removed because another process is about to use images that are not in use yet.
var ErrBusy = errors.New("a lab is being started")

// PruneAge is the minimum age at which the image of another executable is removed. A newer one may be about to be used
// by a process with which no lock can be shared.
const PruneAge = 10 * time.Minute

// Hold prevents all processes of the user from pruning images, from before images are provided until containers have
// been created from them. Several processes can hold at the same time.
func (s *Supply) Hold(ctx context.Context) (release func(), err error) {
	held, err := lock.Share(ctx, s.options.LockDir, s.pruneKey(), nil)
	if err != nil {
		return nil, fmt.Errorf("images: %w", err)
	}
	return func() { _ = held.Release() }, nil // the system releases it when the process ends
}

func (s *Supply) pruneKey() string { return s.options.Address + " images" }

// Built returns the images that ddsctl has built, for its labs and for the user's projects.
func (s *Supply) Built(ctx context.Context) (built []engine.Image, err error) {
	list, err := s.engine.Images(ctx, engine.LabelImage)
	if err != nil {
		return nil, err
	}

	for _, image := range list {
		maker, err := s.makerOf(ctx, image)
		if err != nil {
			return nil, err
		}
		if maker != anotherTool {
			built = append(built, image)
		}
	}
	return built, nil
}

// Prune removes replaced images: those that ddsctl has built, that no container uses and that have lost their name, or
// are the ddsctl/node of an older executable and at least PruneAge old. If another process holds (see Hold), it returns
// ErrBusy immediately.
func (s *Supply) Prune(ctx context.Context) (removed int, err error) {
	held, err := lock.Try(s.options.LockDir, s.pruneKey())
	if err != nil {
		return 0, fmt.Errorf("images: %w", err)
	}
	if held == nil {
		return 0, ErrBusy
	}
	defer func() { _ = held.Release() }()
	list, err := s.engine.Images(ctx, engine.LabelImage) // once, because it takes longer the more images the engine has
	if err != nil {
		return 0, err
	}
	if removed, err = s.removeNameless(ctx, list); err != nil {
		return removed, err
	}
	nodes, err := s.pruneNodes(ctx, list)
	return removed + nodes, err
}

// isOldNode reports whether an image is a ddsctl/node that may have been replaced. One with two names is the most
// recent one, or a user has named it.
func (s *Supply) isOldNode(image engine.Image) bool {
	hasOnlyItsName := len(image.Tags) == 1 && strings.HasPrefix(image.Tags[0], images.Prefix+images.Node+":")
	return hasOnlyItsName && s.options.Now().Sub(image.Created) >= PruneAge
}

// pruneNodes removes the ddsctl/node images of older executables from the list. It removes none if this executable has
// no image yet to compare them with.
func (s *Supply) pruneNodes(ctx context.Context, list []engine.Image) (removed int, err error) {
	old := slices.DeleteFunc(slices.Clone(list), func(image engine.Image) bool { return !s.isOldNode(image) })
	if len(old) == 0 {
		return 0, nil // the usual case, which needs no further request to the engine
	}

	ref, err := s.Reference(images.Prefix + images.Node)
	if err != nil {
		return 0, nil // an executable that cannot be in an image has replaced none
	}
	own, found, err := s.find(ctx, ref)
	if err != nil || !found {
		return 0, err
	}

	for _, image := range old {
		if image.ID == own.ID || !image.Created.Before(own.Created) {
			continue
		}
		isRemoved, err := s.removeOwn(ctx, image, image.Tags[0])
		if err != nil {
			return removed, err
		}
		if isRemoved {
			removed++
		}
	}
	return removed, nil
}
