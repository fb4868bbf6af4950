package experiment

import (
	"context"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// completeMounts gives the revision's mounted files the owners that they have in the working tree, and adds those that
// neither the user nor Git may read, such as a database's. The user may not be able to change the checkout afterwards.
func (c checkout) completeMounts(ctx context.Context, ws *workspace.Workspace) error {
	for _, source := range sandbox.MountedIn(c.root, c.lab.Project) {
		original, err := filepath.EvalSymlinks(filepath.Join(c.original, source))
		if err != nil { // only the revision has it
			continue
		}
		if err := ws.CompleteCopy(ctx, original, filepath.Join(c.root, source)); err != nil {
			return err
		}
	}
	return nil
}
