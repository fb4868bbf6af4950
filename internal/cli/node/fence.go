package node

import (
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func newFenceCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "fence JSON",
		Short: "Close, read or remove the rules that keep a private copy from reaching the outside",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			var ask wire.FenceAsk
			if err := json.Unmarshal([]byte(args[0]), &ask); err != nil {
				return fmt.Errorf("read the request: %w", err)
			}

			reply, err := runFence(cmd.Context(), ask)
			if err != nil {
				return err
			}
			return json.NewEncoder(con.Stdout).Encode(reply)
		},
	}
}
