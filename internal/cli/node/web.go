package node

import (
	"context"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/web"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newWebCommand(con *console.Console) *cobra.Command {
	var o web.Options
	listen := ":8080"
	cmd := &cobra.Command{
		Use:   "web",
		Short: "Run a small HTTP service with configurable behaviour",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeWeb(cmd.Context(), con, o, listen) },
	}
	flags := cmd.Flags()
	flags.StringVar(&listen, "listen", listen, "address to listen on")
	nameFlag(cmd, &o.Name)
	flags.StringVar(&o.Version, "version", "v1", "version to report")
	flags.DurationVar(&o.StartDelay, "start-delay", 0, "how long it reports not ready after the start")
	flags.DurationVar(&o.Latency, "latency", 0, "response time")
	flags.BoolVar(&o.Exponential, "exponential", false, "draw each response time at random, with --latency as the mean")
	flags.IntVar(&o.Workers, "workers", 0, "number of concurrent requests (0: no limit)")
	flags.Float64Var(&o.Errors, "errors", 0, "fraction of responses with status 500")
	flags.DurationVar(&o.Drain, "drain", 0, "how long it keeps answering, while reporting not ready, after it was asked to stop")
	flags.StringVar(&o.ConfigFile, "config", "", "configuration file, reloaded on SIGHUP")
	flags.Uint64Var(&o.Seed, "seed", 1, "random seed")
	return cmd
}

func nodeWeb(ctx context.Context, con *console.Console, o web.Options, listen string) error {
	o.Name, o.Log = hostName(o.Name, "web"), logger(con)
	listener, err := listenOn(ctx, listen)
	if err != nil {
		return err
	}
	server := web.New(o)
	again := make(chan os.Signal, 1)
	signal.Notify(again, reloadSignals...)
	defer signal.Stop(again)
	served := make(chan error, 1)
	go func() { served <- server.Serve(ctx, listener) }()
	for {
		select {
		case <-again:
			server.Reload()
		case err := <-served:
			return err
		}
	}
}
