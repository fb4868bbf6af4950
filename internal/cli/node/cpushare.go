package node

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

func newCPUShareCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "cpu-share",
		Short: "Print the fraction of one core that a container can get",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintf(con.Stdout, "%.2f\n", copies.CPUShare(cmd.Context(), time.Now))
			return err
		},
	}
}
