package workspace

import (
	"context"
	"os"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/sharing"
)

// SharedFolder returns a folder for temporary files that containers may mount. In a sandbox, that is the sandbox's.
func (ws *Workspace) SharedFolder(ctx context.Context) string {
	if ws.Sandbox != "" {
		return ws.Sandbox.Path()
	}

	client, err := ws.Reach(ctx)
	if err != nil {
		return os.TempDir()
	}
	defer ws.Waiting(checkingFolders)()
	return sharing.TemporaryFolder(ctx, client)
}

// checkingFolders is what a command waits for while a sharing.Probe runs.
const checkingFolders = "the engine to check the shared folders"

// checkMounts refuses a project whose mounted files the engine cannot see.
func (ws *Workspace) checkMounts(ctx context.Context, box sandbox.Sandbox, project *types.Project) (err error) {
	mounts := sharing.MountsOf(project, box)
	if mounts.Empty() {
		return nil
	}

	defer ws.Working("waiting for", checkingFolders)()

	var warnings []string
	check := func(p sharing.Probe) { warnings, err = mounts.Check(ctx, p) }
	if failure := sharing.WithProbe(ctx, ws.client, check); failure != nil {
		warnings, err = mounts.Unchecked(ctx, failure)
	}
	ws.Warn(warnings...)
	return err
}
