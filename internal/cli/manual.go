package cli

import (
	"fmt"
	"os"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// newManualCommand generates the manual pages that packages install. It is meant for packagers and hidden in the help.
func newManualCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:    "manual DIR",
		Short:  "Write the manual pages, one per command",
		Hidden: true,
		Args:   command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			pages, err := writeManual(cmd.Root(), args[0])
			if err != nil {
				return fmt.Errorf("write the manual: %w", err)
			}
			con.Say("wrote %s to %s", plural.Count(pages, "page"), args[0])
			return nil
		},
	}
}

// writeManual writes a page for each visible command, and returns their number. The pages have the date of the commit,
// so that builds are reproducible.
func writeManual(root *cobra.Command, dir string) (int, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return 0, err
	}
	root.DisableAutoGenTag = true
	built := version.Get()
	header := &doc.GenManHeader{Section: "1", Manual: "ddsctl", Source: "ddsctl " + built.Version, Date: built.Time}
	return keepLayout(root), doc.GenManTree(root, header, dir)
}

// keepLayout marks the help texts of a command and its visible subcommands as verbatim, because they contain tables and
// cobra/doc reads them as Markdown. It returns the number of commands.
func keepLayout(cmd *cobra.Command) int {
	if cmd.Long != "" {
		cmd.Long = "\n```\n" + cmd.Long + "\n```"
	}
	commands := 1
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() {
			commands += keepLayout(sub)
		}
	}
	return commands
}
