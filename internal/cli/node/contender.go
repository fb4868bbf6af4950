package node

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/contender"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// takeTimeout limits how long `take` waits for the chosen contender to own the lock.
const takeTimeout = 30 * time.Second

func newContenderCommand(con *console.Console) *cobra.Command {
	o := contender.Options{}
	listen, resource := ":8080", "http://vault:8080"
	cmd := &cobra.Command{
		Use:   "contender",
		Short: "Compete for a lock, and use a resource while holding it",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Name = hostName(o.Name, "contender")
			o.Use, o.Log = contender.HTTP(resource), logger(con)
			return serveContender(cmd.Context(), o, listen)
		},
	}
	take := &cobra.Command{
		Use:   "take NAME",
		Short: "Make a contender the next owner of the lock",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeout(cmd.Context(), takeTimeout)
			defer cancel()
			token, err := contender.Take(ctx, o.Endpoints, o.Lock, args[0])
			if err == nil {
				_, _ = fmt.Fprintf(con.Stdout, "%s owns the lock, token %d\n", args[0], token)
			}
			return err
		},
	}
	cmd.AddCommand(take)
	cmd.PersistentFlags().StringSliceVar(&o.Endpoints, "endpoints", []string{"http://etcd:2379"}, "addresses of the etcd members")
	cmd.PersistentFlags().StringVar(&o.Lock, "lock", "locks/vault", "key prefix of the lock")
	flags := cmd.Flags()
	nameFlag(cmd, &o.Name)
	flags.DurationVar(&o.TTL, "ttl", 3*time.Second, "how long the lock is held without a renewal")
	flags.DurationVar(&o.Renew, "renew", 0, "interval between renewals (default: a third of --ttl)")
	flags.DurationVar(&o.GiveUp, "give-up", 0, "how long it assumes that it still holds the lock after the last successful renewal (0: forever)")
	flags.DurationVar(&o.Every, "every", 100*time.Millisecond, "interval between uses of the resource")
	flags.StringVar(&resource, "resource", resource, "address of the resource")
	flags.StringVar(&listen, "listen", listen, "address to serve its own pages on")
	return cmd
}

func serveContender(ctx context.Context, o contender.Options, listen string) error {
	if o.TTL < time.Second {
		return exit.Usagef("--ttl %s is too short: use at least 1s", o.TTL)
	}
	return serveOn(ctx, listen, contender.New(o).Serve)
}
