package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/runtime/signals"
)

func newSignalCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "signal SIGNAL CONTAINER",
		Short: "Send a signal to a container on the same machine of a cluster",
		Args:  command.Positional(cobra.ExactArgs(2)),
		RunE:  func(_ *cobra.Command, args []string) error { return signals.Send(args[1], args[0]) },
	}
}
