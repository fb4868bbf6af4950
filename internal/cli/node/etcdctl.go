package node

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console"
)

// newFormerEtcdClientCommand has the name that the healthchecks in learners' stored copies of labs call.
func newFormerEtcdClientCommand(con *console.Console) *cobra.Command {
	cmd := newEtcdClientCommand(con)
	cmd.Use, cmd.Hidden = "etcdctl", true
	return cmd
}
