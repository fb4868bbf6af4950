package node

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/contender"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

// takeTimeout limits how long `take` waits for the chosen contender to own the lock.
const takeTimeout = 30 * time.Second

func newContenderCommand(con *console.Console) *cobra.Command {
	var endpoints []string
	var lock string
	take := &cobra.Command{
		Use:   "take NAME",
		Short: "Make a contender the next owner of the lock",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeout(cmd.Context(), takeTimeout)
			defer cancel()
			token, err := contender.Take(ctx, endpoints, lock, args[0])
			if err == nil {
				_, _ = fmt.Fprintf(con.Stdout, "%s owns the lock, token %d\n", args[0], token)
			}
			return err
		},
	}

	cmd := command.Group("contender", "Hand over the lock of a lab's contenders",
		"Hands over the lock in etcd for which a lab's contenders compete.", take)
	flags := cmd.PersistentFlags()
	flags.StringSliceVar(&endpoints, "endpoints", []string{"http://etcd:2379"}, "addresses of the etcd members")
	flags.StringVar(&lock, "lock", "locks/vault", "key prefix of the lock")
	return cmd
}
