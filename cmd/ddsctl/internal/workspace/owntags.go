package workspace

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/extension"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// RemoveVariantImages removes the images that were built for the variants of a project, unless a container uses them.
func (ws *Workspace) RemoveVariantImages(ctx context.Context, project string) error {
	repository := extension.OwnRepository(project)
	return ws.removeImages(ctx, func(ref string) bool { return strings.HasPrefix(ref, repository) })
}

// removeImages removes the chosen ones among the images that ddsctl has built, unless a container uses them. Other
// names that a user has given to them stay.
func (ws *Workspace) removeImages(ctx context.Context, chosen func(ref string) bool) error {
	if err := supply.RemoveImages(ctx, ws.client, chosen); err != nil {
		return fmt.Errorf("remove temporary images: %w", err)
	}
	return nil
}
