package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/logstore"
)

func newLogStoreCommand() *cobra.Command {
	var o logstore.Options
	cmd := service("log-store", "Serve queries on logs in a common format", func([]string) (server, error) {
		return logstore.New(o), nil
	})
	flags := cmd.Flags()
	flags.StringVar(&o.Records, "records", "/out/all.json", "file with the records")
	flags.StringToStringVar(&o.Sources, "source", nil, "NAME=FILE of a log that the records come from (may be repeated)")
	return cmd
}
