package node

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/clock"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newClockCommand(con *console.Console) *cobra.Command {
	var offset time.Duration
	var o companionOptions
	cmd := &cobra.Command{
		Use:   "clock",
		Short: "Shift the clock of the programs in another container",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return companion(cmd.Context(), con, o,
				func(ctx context.Context, ready func()) error { return clock.Serve(ctx, offset, ready) },
				func(ctx context.Context) (bool, error) { return clock.Check(ctx, offset) }, clock.Restore)
		},
	}
	cmd.Flags().DurationVar(&offset, "offset", 0, "how far the clock is ahead; negative if it is behind")
	o.addFlags(cmd)
	return cmd
}
