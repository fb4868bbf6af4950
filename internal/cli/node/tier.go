package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/tier"
)

func newTierCommand() *cobra.Command {
	name, config := "", "/etc/tier.yaml"
	cmd := service("tier", "Run a service that calls other services, with timeouts and repeated attempts", func([]string) (server, error) {
		c, err := tier.ReadConfig(config)
		if err != nil {
			return nil, err
		}
		return tier.New(tier.Options{Name: hostName(name, "tier"), Config: c})
	})
	flags := cmd.Flags()
	nameFlag(cmd, &name)
	flags.StringVar(&config, "config", config, "YAML file with its work and its calls")
	return cmd
}
