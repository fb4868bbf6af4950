package workspace

import (
	"context"

	"github.com/ddsctl/ddsctl/scenarios/live"
)

// RequireNoTrial returns an error if another process is measuring a project, which must then not be changed.
func (ws *Workspace) RequireNoTrial(ctx context.Context, project string) error {
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	return live.RequireNoTrial(ctx, project, live.Options{Address: client.Address()})
}
