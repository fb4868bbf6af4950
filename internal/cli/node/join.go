package node

import (
	"context"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/join"
	"github.com/ddsctl/ddsctl/images/node/join/audit"
	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/join/producer"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

func newJoinCommand(con *console.Console) *cobra.Command {
	return command.Group("join", "Run a barrier that releases a join when all its parts are there",
		"Runs a barrier, the producers of the parts, and the audit of what was released.",
		newJoinBarrierCommand(con), newJoinProducerCommand(con), newJoinAuditCommand(con))
}

func newJoinBarrierCommand(con *console.Console) *cobra.Command {
	o := join.Options{Journal: "/data/join.db"}
	late := string(barrier.Wait)
	const short = "Hold joins until all their parts are there"
	cmd := service("barrier [-- COMMAND...]", short, func(args []string) (server, error) {
		o.Late, o.Command = barrier.Action(late), args
		o.Log, o.Stderr, o.Items = logger(con), con.Stderr, itemlog.New(con.Stdout)
		return join.New(o)
	})
	cmd.Args = cobra.ArbitraryArgs
	flags := cmd.Flags()
	flags.StringVar(&o.Journal, "journal", o.Journal, "file that stores all joins")
	flags.StringSliceVar(&o.Parts, "parts", nil, "parts that a join needs, unless it lists its own")
	flags.StringVar(&late, "late", late, "what to do with a join that has waited too long: wait, release (without the missing parts) or fail")
	flags.DurationVar(&o.Patience, "patience", 2*time.Second, "how long a join waits before --late applies")
	flags.StringVar(&o.Next, "next", "", "URL to post each released join to; {join} is replaced with its name")
	return cmd
}

func newJoinProducerCommand(con *console.Console) *cobra.Command {
	o := producer.Options{Timeout: time.Minute}
	var stages []string
	cmd := service("producer [-- COMMAND...]", "Produce one part of each join, with a command or with other containers", func(args []string) (server, error) {
		o.Log = logger(con)
		var err error
		if o.Do, err = doer("a producer", args, stages, job.Program{Environment: append(os.Environ(), "WORK_PART="+o.Part)}); err != nil {
			return nil, err
		}
		return producer.New(o)
	})
	cmd.Args = cobra.ArbitraryArgs
	flags := cmd.Flags()
	flags.StringVar(&o.Barrier, "barrier", "http://join:8080", "URL of the barrier's API")
	flags.StringVar(&o.Part, "part", "", "name of the part to produce")
	flags.StringArrayVar(&stages, "stage", nil, "container that does one part of the work (may be repeated, in order)")
	flags.DurationVar(&o.Timeout, "timeout", o.Timeout, "timeout of an attempt")
	return cmd
}

func newJoinAuditCommand(con *console.Console) *cobra.Command {
	o := audit.Options{Barrier: "http://127.0.0.1:8080"}
	table := false
	cmd := &cobra.Command{
		Use:   "audit",
		Short: "Compare the released joins with those that the next stage, a ledger, received",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeJoinAudit(cmd.Context(), con, o, table) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&table, "table", false, "print a table instead of JSON")
	flags.StringVar(&o.Barrier, "barrier", o.Barrier, "URL of the barrier's API")
	flags.StringVar(&o.Next, "next", "http://reports:8080/reports", "URL of the records of the next stage")
	return cmd
}

func nodeJoinAudit(ctx context.Context, con *console.Console, o audit.Options, table bool) error {
	r, err := audit.Compare(ctx, o)
	if err != nil {
		return err
	}
	return printAudit(con, r, table, "not every join was released exactly once and unchanged")
}
