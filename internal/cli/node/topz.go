package node

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/images/node/topz"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newTopzCommand(con *console.Console) *cobra.Command {
	listen := ":8080"
	cmd := &cobra.Command{
		Use:   "topz",
		Short: "Serve a page with the processes in the PID namespace",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeTopz(cmd.Context(), con, listen) },
	}
	cmd.Flags().StringVar(&listen, "listen", listen, "address to listen on")
	return cmd
}

func nodeTopz(ctx context.Context, con *console.Console, listen string) error {
	listener, err := listenOn(ctx, listen)
	if err != nil {
		return err
	}
	sampler := topz.New(topz.System{}, topz.Options{Log: logger(con)})
	return serving.HTTP(ctx, listener, sampler.Handler(), serving.Options{Cancel: true}, sampler.Run)
}
