package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/version"
)

func newVersionCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Show the version of ddsctl",
		Long: `Shows the version of ddsctl, and the commit that it was built from.

For a development build, Go makes up a version from the date of its commit.
For what keeps working after an upgrade, see docs/upgrading.md.`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error { return printVersion(con) },
	}
	command.FormatFlag(cmd, con)
	return cmd
}

// addVersionFlag makes `ddsctl --version` do the same as `ddsctl version`.
func addVersionFlag(root *cobra.Command, con *console.Console) {
	asked, run := root.Flags().BoolP("version", "v", false, "show the version of ddsctl"), root.RunE
	root.RunE = func(cmd *cobra.Command, args []string) error {
		if *asked && len(args) == 0 {
			return printVersion(con)
		}
		return run(cmd, args)
	}
}

func printVersion(con *console.Console) error {
	v := version.Get()
	return con.Print(v, []string{"VERSION", "COMMIT", "GO", "PLATFORM"},
		[][]string{{v.Version, fmt.Sprintf("%.12s", v.Commit), v.Go, v.Platform}})
}
