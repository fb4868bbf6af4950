// Package learn contains `ddsctl learn`.
package learn

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/study"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl learn`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	restart := false
	cmd := &cobra.Command{
		Use:   "learn [LAB|DIR]",
		Short: "Work through a lab step by step, in one terminal",
		Long: `Leads you through a lab: the situation, questions to answer before you see the
result, the commands of the guide, which run when you press Enter, what to look
at, and why it happens. It starts the lab, and repairs it before it measures.

If you stop, with q or Ctrl-C, the same command continues where you stopped.
Without a lab, it continues with the first one that you have not finished. If
the output is not a terminal, it prints all steps.`,
		Example: `  ddsctl learn                        continue, or start with the first lab
  ddsctl learn sharded-redis
  ddsctl learn sharded-redis --restart
  ddsctl learn sharded-redis | less   read the whole lesson`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) error {
			return study.Learn(cmd.Context(), ws, strings.Join(args, ""), restart)
		},
	}
	cmd.Flags().BoolVar(&restart, "restart", false, "start the lesson from its beginning; your points stay")
	cmd.Flags().Bool("plain", false, "print the lesson as scrolling text")
	command.LabArgument(cmd)
	return cmd
}
