package workspace

import (
	"context"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// RemoveVariantImages removes the images that were built for the variants of a project, unless a container uses them.
func (ws *Workspace) RemoveVariantImages(ctx context.Context, project string) error {
	repository := extension.OwnRepository(project)
	return supply.RemoveImages(ctx, ws.client, func(ref string) bool { return strings.HasPrefix(ref, repository) })
}
