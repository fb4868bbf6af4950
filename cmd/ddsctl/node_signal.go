package main

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/runtime/signals"
)

func newNodeSignalCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "signal SIGNAL CONTAINER",
		Short: "Send a signal to a container on the same machine of a cluster",
		Args:  positional(cobra.ExactArgs(2)),
		RunE:  func(_ *cobra.Command, args []string) error { return signals.Send(args[1], args[0]) },
	}
}
