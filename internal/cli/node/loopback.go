package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newLoopbackCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "loopback",
		Short: "Report the requests between containers that share this network namespace, until standard input ends",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return runLoopback(cmd.Context(), con) },
	}
}
