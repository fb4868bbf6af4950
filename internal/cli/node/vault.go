package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/vault"
)

func newVaultCommand() *cobra.Command {
	var o vault.Options
	cmd := service("vault", "Serve a resource that only one client may use at a time, and detect violations", func([]string) (server, error) {
		return vault.New(o), nil
	})
	cmd.Flags().BoolVar(&o.Fencing, "fencing", false, "reject tokens older than the newest one")
	return cmd
}
