package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

func newFilesCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "files JOB",
		Short: "Copy or remove the files of a private copy",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE:  func(cmd *cobra.Command, args []string) error { return copies.Work(cmd.Context(), con.Stdout, args[0]) },
	}
}
