package node

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/handle"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// companionOptions are the options of the programs that runtime/fault runs beside nodes.
type companionOptions struct {
	lasts          time.Duration
	check, restore bool
}

func (o *companionOptions) addFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.DurationVar(&o.lasts, "for", 0, "end after this time")
	flags.BoolVar(&o.check, "check", false, "check whether the same command has an effect at the moment")
	flags.BoolVar(&o.restore, "restore", false, "undo what a command that was killed has left")
}

// companion runs a program beside a node until ctx ends. The program calls ready when it is in effect.
func companion(ctx context.Context, con *console.Console, o companionOptions, run func(ctx context.Context, ready func()) error, check func(context.Context) (bool, error),
	restore func() error,
) error {
	switch {
	case o.restore:
		return restore()
	case o.check:
		effective, err := check(ctx)
		if err == nil && !effective {
			return exit.Status(exit.Unmet)
		}
		return err
	}
	if o.lasts > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, o.lasts)
		defer cancel()
	}
	return run(ctx, func() { _, _ = fmt.Fprintln(con.Stdout, handle.Ready) })
}
