package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/dictionary"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newDictionaryCommand(con *console.Console) *cobra.Command {
	var o dictionary.Options
	cmd := service("dictionary", "Serve a replica of a dictionary of numbers", func([]string) (server, error) {
		o.Name, o.Log = hostName(o.Name, "dictionary"), logger(con)
		return dictionary.New(o), nil
	})
	flags := cmd.Flags()
	nameFlag(cmd, &o.Name)
	flags.DurationVar(&o.Load, "load", 0, "how long loading the dictionary takes")
	flags.DurationVar(&o.Latency, "latency", 0, "how long a lookup takes")
	flags.IntVar(&o.Workers, "workers", 0, "number of concurrent lookups (0: no limit)")
	flags.DurationVar(&o.Drain, "drain", 0, "how long it keeps answering, while reporting not ready, after it was asked to stop")
	flags.DurationVar(&o.MaxAge, "max-age", 0, "how long caches may store a response; a negative value forbids caching")
	flags.StringVar(&o.SessionCookie, "session-cookie", "", "name of the session cookie")
	flags.DurationVar(&o.SessionIdle, "session-idle", 0, "how long a session lasts without a lookup (0: 10m)")
	return cmd
}
