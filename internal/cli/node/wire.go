package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

// wireOptions are the flags of `ddsctl node wire`.
type wireOptions struct {
	socket, folder, machine string
	seed                    uint64
}

func newWireCommand(con *console.Console) *cobra.Command {
	o := wireOptions{socket: control.DefaultSocket, folder: helper.StateFolder}
	cmd := &cobra.Command{
		Use:   "wire",
		Short: "Observe and break the links of a lab, from the host's network namespace",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return runWire(cmd.Context(), con, o) },
	}
	cmd.Flags().StringVar(&o.socket, "socket", o.socket, "path of the control socket")
	cmd.Flags().StringVar(&o.folder, "state", o.folder, "folder for the journal of faults")
	cmd.Flags().Uint64Var(&o.seed, "seed", 0, "random seed for jitter and reordering (0: a random one, which is logged)")
	cmd.Flags().StringVar(&o.machine, "machine", "", "name of this machine in its cluster")
	return cmd
}
