package copies

import (
	"context"
	"net/netip"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// containerEngine has the methods that a cluster lacks.
type containerEngine interface {
	Subnets(ctx context.Context) ([]netip.Prefix, error)
	Supervise(ctx context.Context, owns func(project string) bool) (wait func())
}

// avoidSubnets keeps the copies in a sandbox out of the subnets that the engine uses already.
func avoidSubnets(ctx context.Context, e Engine, box sandbox.Sandbox) error {
	containers, ok := e.(containerEngine)
	if !ok {
		return nil
	}

	taken, err := containers.Subnets(ctx)
	if err != nil {
		return err
	}
	return box.AvoidSubnets(taken)
}

// Supervise restarts the crashed nodes of a sandbox's copies as their restart policies say, until stop is called. The
// engine does not do that by itself. An Owner supervises its own copies.
func Supervise(ctx context.Context, e Engine, box sandbox.Sandbox) (stop func()) {
	containers, ok := e.(containerEngine)
	if !ok {
		return func() {}
	}

	ctx, cancel := context.WithCancel(context.WithoutCancel(ctx))
	wait := containers.Supervise(ctx, box.Has)
	return func() {
		cancel()
		wait()
	}
}
