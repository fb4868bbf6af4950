package node

import (
	"context"
	"os"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/functions"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/yamlerror"
)

func newFunctionsCommand(con *console.Console) *cobra.Command {
	var o functions.Options
	config := "/functions/functions.yaml"
	cmd := service("functions", "Run functions as processes on demand", func([]string) (_ server, err error) {
		text, err := os.ReadFile(config)
		if err != nil {
			return nil, err
		}
		if o.Config, err = functions.ParseConfig(text); err != nil {
			return nil, yamlerror.In(config, err)
		}
		o.Environment, o.Log = os.Environ(), logger(con)
		if err := functions.Check(context.Background(), o); err != nil {
			return nil, err
		}
		return functions.New(o)
	})
	flags := cmd.Flags()
	flags.StringVar(&config, "config", config, "file that defines the functions")
	flags.StringVar(&o.Events, "events", "/data/events.db", "file for events that are not processed yet")
	flags.Uint64Var(&o.Seed, "seed", 1, "random seed for the delays of retries")
	return cmd
}
