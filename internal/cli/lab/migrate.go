package lab

import (
	"path/filepath"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func newMigrateCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "migrate DIR",
		Short: "Update a lab.yaml to the current version of the format",
		Long: `Updates a folder's lab.yaml from an older version of the format. A file without
a version is treated as the oldest version. Comments and order are kept, and a
file that is already up to date is not changed.`,
		Example: `  ddsctl lab migrate ./mine`,
		Args:    command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
		RunE: func(_ *cobra.Command, args []string) error {
			from, changed, err := labs.Migrate(args[0])
			if err != nil {
				return err
			}
			file := filepath.Join(args[0], labs.FormatFile)
			if !changed {
				con.Say("%s is up to date (version %d)", file, from)
				return nil
			}
			con.Say("updated %s from version %d to version %d", file, from, format.Version)
			return nil
		},
	}
}
