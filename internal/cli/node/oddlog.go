package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/oddlog"
	"github.com/ddsctl/ddsctl/internal/cli/command"
)

func newOddLogCommand() *cobra.Command {
	var o oddlog.Options
	listen := ":8080"
	cmd := &cobra.Command{
		Use:   "odd-log",
		Short: "Serve pages, and write a log in a format of its own",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			service, err := oddlog.New(o)
			if err != nil {
				return err
			}
			defer func() {
				if closing := service.Close(); err == nil {
					err = closing
				}
			}()
			return serveOn(cmd.Context(), listen, service.Serve)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&listen, "listen", listen, "address to listen on")
	flags.StringVar(&o.File, "file", "/logs/app.log", "log file")
	flags.IntVar(&o.TraceEvery, "trace-every", 0, "crash on every Nth request (0: never)")
	return cmd
}
