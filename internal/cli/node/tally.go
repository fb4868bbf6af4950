package node

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/tally"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

// auditTimeout limits the duration of an audit.
const auditTimeout = time.Minute

func newTallyCommand(con *console.Console) *cobra.Command {
	return command.Group("tally", "Audit a counter that several replicas share",
		"Checks whether the replicas of a service that counts lose additions.", newTallyAuditCommand(con))
}

func newTallyAuditCommand(con *console.Console) *cobra.Command {
	var replicas []string
	clients, adds := 12, 300
	cmd := &cobra.Command{
		Use:   "audit",
		Short: "Let several clients increment a number at once, and check the result",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			ctx, cancel := context.WithTimeout(cmd.Context(), auditTimeout)
			defer cancel()
			report, err := tally.Audit(ctx, replicas, fmt.Sprintf("audit-%x", time.Now().UnixNano()), clients, adds)
			if err == nil {
				_, _ = fmt.Fprintln(con.Stdout, report)
			}
			return err
		},
	}
	cmd.Flags().StringSliceVar(&replicas, "replicas", []string{"http://127.0.0.1:8080"}, "addresses of the replicas, used in turn")
	cmd.Flags().IntVar(&clients, "clients", clients, "number of concurrent clients")
	cmd.Flags().IntVar(&adds, "adds", adds, "total number of increments")
	return cmd
}
