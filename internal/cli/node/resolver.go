package node

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/resolver"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newResolverCommand(con *console.Console) *cobra.Command {
	var fault resolver.Fault
	var o companionOptions
	cmd := &cobra.Command{
		Use:   "resolver",
		Short: "Delay or fail the name lookups of the container and of those that share its network",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return companion(cmd.Context(), con, o,
				func(ctx context.Context, ready func()) error { return resolver.Serve(ctx, fault, resolver.File, ready) },
				func(ctx context.Context) (bool, error) { return resolver.Check(ctx, fault, resolver.File) },
				func() error { return resolver.Restore(resolver.File) })
		},
	}
	flags := cmd.Flags()
	flags.DurationVar(&fault.Delay, "delay", 0, "delay of each answer")
	flags.StringVar(&fault.Fail, "fail", "", "how lookups fail: nxdomain, servfail or timeout")
	flags.StringVar(&fault.Name, "name", "", "pattern of the affected names")
	o.addFlags(cmd)
	return cmd
}
