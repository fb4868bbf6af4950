package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/records"
)

func newRecordsCommand() *cobra.Command {
	o, config := records.Options{}, "/etc/records.yaml"
	cmd := service("records", "Run a service that stores records in Redis, in a format that its configuration describes", func([]string) (_ server, err error) {
		o.Name = hostName(o.Name, "records")
		if o.Config, err = records.ReadConfig(config); err != nil {
			return nil, err
		}
		return records.New(o), nil
	})
	flags := cmd.Flags()
	nameFlag(cmd, &o.Name)
	flags.StringVar(&o.Store, "store", "store:6379", "address of Redis")
	flags.StringVar(&config, "config", config, "YAML file with the format of the records")
	return cmd
}
