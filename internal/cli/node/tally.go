package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/tally"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// auditTimeout limits the duration of an audit.
const auditTimeout = time.Minute

func newTallyCommand(con *console.Console) *cobra.Command {
	o := tally.Options{}
	listen, update, endpoints := ":8080", string(tally.Blind), []string{"http://etcd:2379"}
	cmd := &cobra.Command{
		Use:   "tally",
		Short: "Count in etcd, as one of several replicas",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if o.Update = tally.Update(update); !slices.Contains(tally.Updates(), o.Update) {
				return exit.Usagef("unknown update: --update %s: use one of %v", update, tally.Updates())
			}
			o.Name = hostName(o.Name, "tally")
			return serveTally(cmd.Context(), endpoints, o, listen)
		},
	}
	cmd.AddCommand(newTallyAuditCommand(con))
	flags := cmd.Flags()
	flags.StringVar(&update, "update", update, "how to write an increment: blind or compare")
	flags.StringSliceVar(&endpoints, "endpoints", endpoints, "addresses of the etcd members")
	nameFlag(cmd, &o.Name)
	flags.StringVar(&listen, "listen", listen, "address to listen on")
	return cmd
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

func serveTally(ctx context.Context, endpoints []string, o tally.Options, listen string) (err error) {
	client, err := followEtcd(endpoints)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	return serveOn(ctx, listen, tally.New(client, o).Serve)
}
