package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/sharing"
)

func newLookCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "look QUESTION",
		Short: "Report whether mounts have the files of the machine that runs ddsctl",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			return sharing.Answer(cmd.Context(), con.Stdout, args[0])
		},
	}
}
