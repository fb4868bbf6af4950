package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/control"
)

func newDialCommand(con *console.Console) *cobra.Command {
	socket := control.DefaultSocket
	cmd := &cobra.Command{
		Use:   "dial",
		Short: "Connect standard input and output to the helper's control socket",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return control.Bridge(cmd.Context(), socket, con.Stdin, con.Stdout)
		},
	}
	cmd.Flags().StringVar(&socket, "socket", socket, "path of the socket")
	return cmd
}
