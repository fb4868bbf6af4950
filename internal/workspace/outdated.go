package workspace

import (
	"context"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// Outdated returns the services of a running lab that differ from its files, or nil if that cannot be found out.
func (ws *Workspace) Outdated(ctx context.Context, l Lab) (services []string) {
	quiet, again := *ws, l.Again()
	quiet.Console, again.DryRun = console.New(nil, io.Discard, io.Discard), true
	up, err := quiet.Ensure(ctx, again)
	if err != nil {
		return nil
	}
	replaced := slices.Concat(up.Result.Containers(plan.Recreated), up.Result.Containers(plan.Removed))
	for _, c := range l.Nodes() {
		if slices.Contains(replaced, c.Name) {
			services = append(services, c.Service)
		}
	}
	for _, o := range up.Result.Outcomes {
		if _, own := up.Files.Project.Services[o.Service]; own && o.Change == plan.Created {
			services = append(services, o.Service)
		}
	}
	slices.Sort(services)
	return slices.Compact(services)
}
