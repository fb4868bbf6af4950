package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
	"github.com/ddsctl/ddsctl/images/node/workqueue/audit"
	"github.com/ddsctl/ddsctl/images/node/workqueue/dispatch"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/images/node/workqueue/source"
	"github.com/ddsctl/ddsctl/images/node/workqueue/worker"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

func newWorkQueueCommand(con *console.Console) *cobra.Command {
	return command.Group("workqueue", "Run a work queue: a source of items, a manager that assigns them, and workers",
		`Runs the parts of a work queue, each in its own container: a source of items, a
manager that assigns them, workers, and a program that audits them.`,
		newWorkSourceCommand(), newWorkManagerCommand(con), newWorkWorkerCommand(con), newWorkStageCommand(),
		newWorkAuditCommand(con))
}

func newWorkSourceCommand() *cobra.Command {
	most := 20_000
	cmd := service("source FOLDER", "Provide the files of a folder as items", func(args []string) (server, error) {
		return source.New(args[0], most)
	})
	cmd.Args = command.Positional(cobra.ExactArgs(1))
	flags := cmd.Flags()
	flags.IntVar(&most, "most", most, "maximum number of items")
	return cmd
}

func newWorkManagerCommand(con *console.Console) *cobra.Command {
	o := dispatch.Options{Journal: "/data/queue.db", Lease: 6 * time.Second, Attempts: 3, Wait: 500 * time.Millisecond}
	cmd := service("manager", "Assign items to workers, and record the results", func([]string) (server, error) {
		o.Log, o.Items = logger(con), itemlog.New(con.Stdout)
		return dispatch.New(o)
	})
	flags := cmd.Flags()
	flags.StringVar(&o.Source, "source", "http://source:8080", "URL of the source's API")
	flags.StringVar(&o.Journal, "journal", o.Journal, "file that stores all items")
	flags.DurationVar(&o.Lease, "lease", o.Lease, "how long an item stays assigned to a worker that sends no heartbeat")
	flags.IntVar(&o.Attempts, "attempts", o.Attempts, "maximum number of attempts per item")
	flags.DurationVar(&o.Wait, "wait", o.Wait, "how long to wait before retrying a failed item; doubles with each attempt")
	flags.DurationVar(&o.Poll, "poll", 250*time.Millisecond, "interval between requests to the source")
	flags.DurationVar(&o.Window, "window", 15*time.Second, "time window for rates and averages")
	flags.BoolVar(&o.Forget, "forget", false, "remove items that the source no longer lists")
	return cmd
}

func newWorkWorkerCommand(con *console.Console) *cobra.Command {
	o := worker.Options{Queue: "http://queue:8080", Slots: 1}
	var stages []string
	var program job.Program
	cmd := service("worker [-- COMMAND...]", "Process items, with a command or with other containers that each do one part", func(args []string) (server, error) {
		o.Name, o.Log = hostName(o.Name, "worker"), logger(con)
		o.Items = itemlog.New(con.Stdout)
		program.Environment = os.Environ()
		var err error
		if o.Do, err = doer("a worker", args, stages, program); err != nil {
			return nil, err
		}
		return worker.New(o)
	})
	cmd.Args = cobra.ArbitraryArgs
	workerFlags(cmd, &o, &program)
	cmd.Flags().StringArrayVar(&stages, "stage", nil, "container that does one part of the work (may be repeated, in order)")
	return cmd
}

// doer returns what does the work: the command after --, run as program describes, or other containers that do one part
// each.
func doer(who string, command, stages []string, program job.Program) (job.Doer, error) {
	switch {
	case (len(command) == 0) == (len(stages) == 0):
		return nil, exit.Usagef("%s needs either a command after -- or at least one --stage", who)
	case len(stages) > 0:
		chain, err := job.NewChain(stages...)
		if err != nil {
			return nil, err
		}
		return chain, nil
	}
	program.Command = command
	return program, nil
}

// workerFlags are the flags that all workers of a queue share.
func workerFlags(cmd *cobra.Command, o *worker.Options, program *job.Program) {
	flags := cmd.Flags()
	flags.StringVar(&o.Queue, "queue", o.Queue, "URL of the manager's API")
	nameFlag(cmd, &o.Name)
	flags.IntVar(&o.Slots, "slots", o.Slots, "number of concurrent items")
	flags.BoolVar(&o.Silent, "silent", false, "send no heartbeats while working")
	flags.DurationVar(&program.Timeout, "timeout", time.Minute, "timeout of an attempt")
}

func newWorkStageCommand() *cobra.Command {
	listen, slots := ":8080", 1
	program := job.Program{Timeout: time.Minute}
	cmd := &cobra.Command{
		Use:   "stage -- COMMAND...",
		Short: "Do one part of a worker's work, with a command",
		Args:  command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			program.Command, program.Environment = args, os.Environ()
			listener, err := listenOn(cmd.Context(), listen)
			if err != nil {
				return err
			}
			return api.Serve(cmd.Context(), listener, job.NewStage(program, slots).Handler())
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&listen, "listen", listen, "address to listen on")
	flags.IntVar(&slots, "slots", slots, "number of concurrent items; others have to wait")
	flags.DurationVar(&program.Timeout, "timeout", program.Timeout, "timeout of an attempt")
	return cmd
}

func newWorkAuditCommand(con *console.Console) *cobra.Command {
	o := audit.Options{Source: "http://source:8080", Queue: "http://queue:8080"}
	table := false
	cmd := &cobra.Command{
		Use:   "audit",
		Short: "Compare the items of the source, the queue and the results",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeWorkAudit(cmd.Context(), con, o, table) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&table, "table", false, "print a table instead of JSON")
	flags.StringVar(&o.Source, "source", o.Source, "URL of the source's API")
	flags.StringVar(&o.Queue, "queue", o.Queue, "URL of the manager's API")
	flags.StringVar(&o.Results, "results", "", "folder with a file for each finished item")
	flags.StringVar(&o.Ending, "ending", "", "what follows the item's name in the name of its result file")
	return cmd
}

func nodeWorkAudit(ctx context.Context, con *console.Console, o audit.Options, table bool) error {
	r, err := audit.Compare(ctx, o)
	if err != nil {
		return err
	}
	return printAudit(con, r, table, "some items are unaccounted for")
}

// printAudit prints the report of an audit. It returns an error with the given text if the audit found a discrepancy.
func printAudit(con *console.Console, report interface{ Exact() bool }, table bool, wrong string) error {
	data, err := json.Marshal(report)
	if err != nil {
		return err
	}
	text := string(data) + "\n"
	if table {
		if text, err = serving.Text(data); err != nil {
			return err
		}
	}
	fmt.Fprint(con.Stdout, text)
	if !report.Exact() {
		return errors.New(wrong)
	}
	return nil
}
