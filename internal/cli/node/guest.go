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

// guestOptions are the options of the programs that runtime/fault runs in nodes of any image.
type guestOptions struct {
	lasts       time.Duration
	handle      string
	remove      bool
	check, stop bool
}

func (o *guestOptions) addFlags(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.DurationVar(&o.lasts, "for", 0, "end after this time")
	flags.StringVar(&o.handle, "handle", "", "path of a link to the process")
	flags.BoolVar(&o.remove, "remove", false, "remove the file of this program")
	flags.BoolVar(&o.check, "check", false, "check whether the process of the handle has an effect")
	flags.BoolVar(&o.stop, "stop", false, "end the process of the handle")
}

// guest runs a program in a node until ctx ends, or checks or stops the one that is running. The program calls ready when it is in effect.
func guest(ctx context.Context, con *console.Console, o guestOptions, run func(ctx context.Context, ready func()) error, check func(ctx context.Context, process int) (bool, error)) error {
	link := handle.Handle(o.handle)
	if o.remove {
		defer func() { _ = link.RemoveProgram() }()
	}
	switch {
	case o.stop:
		return link.Stop(ctx)
	case o.check:
		process, err := link.Process()
		if err != nil {
			return err
		}
		effective, err := check(ctx, process)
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
	if err := link.Create(o.remove); err != nil {
		return err
	}
	defer link.Remove()
	return run(ctx, func() { _, _ = fmt.Fprintln(con.Stdout, handle.Ready) })
}
