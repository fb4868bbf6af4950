package live

import (
	"context"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/launch"
)

// Refused returns the connections to the outside that a private copy has been refused since its start. Other labs have
// none.
func (l *Lab) Refused(ctx context.Context) (egress.Refusals, error) {
	options := launch.Options{Address: l.options.Address, LockDir: l.options.LockDir}
	return launch.New(l.engine, options).Refused(ctx, l.Project)
}
