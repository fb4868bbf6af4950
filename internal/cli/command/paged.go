package command

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console"
)

// Paged lets a command show long results in a pager. It is for one that prints them at once, and asks nothing.
func Paged(cmd *cobra.Command, con *console.Console) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return con.Paged(cmd.Context(), func() error { return run(cmd, args) })
	}
}
