package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/handle"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newCrashCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "crash",
		Short: "Kill the first process of another container, whose processes this one shares",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			return crash(func() { con.Tell("%s", handle.Ready) })
		},
	}
}
