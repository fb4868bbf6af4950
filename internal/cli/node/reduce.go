package node

import (
	"net/http"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/reduce"
	"github.com/ddsctl/ddsctl/images/node/workqueue/job"
	"github.com/ddsctl/ddsctl/images/node/workqueue/worker"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/itemlog"
)

func newReduceCommand(con *console.Console) *cobra.Command {
	return command.Group("reduce", "Map the shards of an input, and merge the results into one",
		`Reduces an input. A coordinator divides it into shards and provides the items of
a work queue. The queue's workers map shards, and merge any two partial results
into one.`,
		newReduceCoordinatorCommand(con), newReduceWorkerCommand(con))
}

func newReduceCoordinatorCommand(con *console.Console) *cobra.Command {
	o := reduce.Options{Shards: 16, Folder: "/data", Keep: 3, Patience: time.Minute}
	cmd := service("coordinator INPUT", "Plan the steps, and store the partial results", func(args []string) (server, error) {
		o.Input, o.Log = args[0], logger(con)
		return reduce.New(o)
	})
	cmd.Args = command.Positional(cobra.ExactArgs(1))
	flags := cmd.Flags()
	flags.IntVar(&o.Shards, "shards", o.Shards, "number of shards per file; in a folder, each file is a shard")
	flags.StringSliceVar(&o.Planner, "planner", nil,
		"command that prints the merges, with commas between its words (default: a balanced tree)")
	flags.StringVar(&o.Folder, "folder", o.Folder, "folder for partial results")
	flags.IntVar(&o.Keep, "keep", o.Keep, "number of finished runs to keep")
	flags.IntVar(&o.Pace, "pace", 0, "how many bytes per second to send of a shard (0: no limit)")
	flags.DurationVar(&o.Patience, "patience", o.Patience, "how long a run can make no progress before it is cancelled")
	return cmd
}

func newReduceWorkerCommand(con *console.Console) *cobra.Command {
	o := worker.Options{Queue: "http://queue:8080", Slots: 1}
	steps := reduce.Steps{Client: &http.Client{Timeout: time.Minute}}
	var program job.Program
	cmd := service("worker -- COMMAND...", "Run steps with a command, followed by map or merge and the names of the files", func(args []string) (server, error) {
		o.Name, o.Log = hostName(o.Name, "worker"), logger(con)
		o.Items = itemlog.New(con.Stdout)
		program.Command, program.Environment = args, os.Environ()
		steps.Program = program
		o.Do = steps
		return worker.New(o)
	})
	cmd.Args = command.Positional(cobra.MinimumNArgs(1))
	workerFlags(cmd, &o, &program)
	cmd.Flags().StringVar(&steps.Coordinator, "coordinator", "http://coordinator:8080", "URL of the coordinator's API")
	return cmd
}
