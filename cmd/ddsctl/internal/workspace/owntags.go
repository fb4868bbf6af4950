package workspace

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/extension"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// imageRemover is an engine that stores images.
type imageRemover interface {
	Images(ctx context.Context, label string) ([]engine.Image, error)
	RemoveImage(ctx context.Context, ref string) error
}

// RemoveVariantImages removes the images that were built for the variants of a project, unless a container uses them.
func (ws *Workspace) RemoveVariantImages(ctx context.Context, project string) error {
	repository := extension.OwnRepository(project)
	return ws.removeImages(ctx, func(ref string) bool { return strings.HasPrefix(ref, repository) })
}

// removeImages removes the chosen ones among the images that ddsctl has built, unless a container uses them. Other
// names that a user has given to them stay.
func (ws *Workspace) removeImages(ctx context.Context, chosen func(ref string) bool) error {
	store, ok := ws.client.(imageRemover)
	if !ok {
		return nil
	}

	all, err := store.Images(ctx, engine.LabelImage)
	for _, image := range all {
		ref := image.Labels[engine.LabelImage]
		if !chosen(ref) {
			continue
		}
		if len(image.Tags) == 0 { // a newer build has taken its name
			ref = image.ID
		}
		if failure := store.RemoveImage(ctx, ref); !errors.Is(failure, engine.ErrConflict) {
			err = errors.Join(err, failure)
		}
	}
	if err != nil {
		return fmt.Errorf("remove temporary images: %w", err)
	}
	return nil
}
