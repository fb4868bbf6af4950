package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/install"
	"github.com/ddsctl/ddsctl/internal/cli/command"
)

func newInstallCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "install FOLDER",
		Short: "Copy this program into a volume, for containers with other images",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE:  func(_ *cobra.Command, args []string) error { return install.To(args[0]) },
	}
}
