package workspace

import (
	"context"
	"os"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/sharing"
	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/sandbox"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// SharedFolder returns a folder for temporary files that containers may mount. In a sandbox, that is the sandbox's.
func (ws *Workspace) SharedFolder(ctx context.Context) string {
	if ws.Sandbox != "" {
		return ws.Sandbox.Path()
	}
	return ws.sharedTemporaryFolder(ctx)
}

func (ws *Workspace) sharedTemporaryFolder(ctx context.Context) string {
	folder := os.TempDir()
	_ = ws.withProbe(ctx, func(p sharing.Probe) { folder = p.Folder(ctx) }) // checkMounts reports what matters
	return folder
}

// checkMounts refuses a project whose mounted files the engine cannot see.
func (ws *Workspace) checkMounts(ctx context.Context, box sandbox.Sandbox, project *types.Project) (err error) {
	mounts := sharing.MountsOf(project, box)
	if mounts.Empty() {
		return nil
	}

	var warnings []string
	if failure := ws.withProbe(ctx, func(p sharing.Probe) { warnings, err = mounts.Check(ctx, p) }); failure != nil {
		warnings, err = mounts.Unchecked(ctx, failure)
	}
	ws.Warn(warnings...)
	return err
}

// withProbe calls use, unless the engine is a cluster, which mounts nothing of this machine.
func (ws *Workspace) withProbe(ctx context.Context, use func(sharing.Probe)) error {
	client, err := ws.Reach(ctx)
	if err != nil {
		return err
	}
	runner, ok := client.(sharing.Runner)
	if !ok {
		return nil
	}
	defer ws.Waiting("the engine to check the shared folders")()

	supplier, err := ws.Supply(ctx)
	if err != nil {
		return err
	}
	release, err := supplier.Hold(ctx)
	if err != nil {
		return err
	}
	defer release()

	const node = images.Prefix + images.Node
	ids, err := supplier.Ensure(ctx, []supply.Request{{Ref: node}}, nil)
	if err != nil {
		return err
	}

	use(sharing.Probe{Engine: runner, Address: client.Address(), Image: ids[node]})
	return nil
}
