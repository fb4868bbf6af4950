package node

import (
	"cmp"
	"context"
	"errors"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/etcdclient"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// etcdClientOptions are the flags that all commands of the etcd client share.
type etcdClientOptions struct {
	endpoints []string
	timeout   time.Duration
}

const realEtcdctl = "The real etcdctl is in `ddsctl lab shell`."

func newEtcdClientCommand(con *console.Console) *cobra.Command {
	endpoints := cmp.Or(os.Getenv("ETCDCTL_ENDPOINTS"), "http://127.0.0.1:2379")
	o := etcdClientOptions{endpoints: strings.Split(endpoints, ","), timeout: 5 * time.Second}
	cmd := command.Group("etcd-client", "Read and write keys in etcd, for healthchecks and the checks of labs",
		"Reads and writes keys in etcd. This is a part of ddsctl with a few commands.\n"+realEtcdctl,
		o.get(con), o.put(con), o.del(con), o.watch(con), o.moveLeader(con),
		command.Group("member", "Manage the members of the cluster", "Manages the members of the cluster.",
			o.members(con)),
		command.Group("endpoint", "Inspect the endpoints", "Inspects the endpoints.", o.status(con)),
	)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return command.UnknownSubcommand(cmd, args)
		}
		return exit.Usagef("ddsctl's built-in etcd client has no command %q. %s", args[0], realEtcdctl)
	}
	cmd.PersistentFlags().StringSliceVar(&o.endpoints, "endpoints", o.endpoints, "addresses of members")
	cmd.PersistentFlags().DurationVar(&o.timeout, "command-timeout", o.timeout, "timeout of a command")
	return cmd
}

// etcdRequest is what a command asks of the cluster.
type etcdRequest func(ctx context.Context, c *etcdclient.Client, args []string) error

// command returns a command that takes count arguments and sends a single request to the cluster.
func (o *etcdClientOptions) command(use, short string, count int, ask etcdRequest) *cobra.Command {
	run := func(cmd *cobra.Command, args []string) (err error) {
		client, err := etcdclient.Connect(o.endpoints)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, client.Close()) }()
		ctx, cancel := cmd.Context(), context.CancelFunc(func() {})
		if o.timeout > 0 && cmd.Name() != "watch" {
			ctx, cancel = context.WithTimeout(ctx, o.timeout)
		}
		defer cancel()
		return ask(ctx, client, args)
	}
	return &cobra.Command{Use: use, Short: short, Args: command.Positional(cobra.ExactArgs(count)), RunE: run}
}

func (o *etcdClientOptions) get(con *console.Console) *cobra.Command {
	var options etcdclient.GetOptions
	consistency := "l"
	ask := func(ctx context.Context, c *etcdclient.Client, args []string) error {
		if options.Serializable = consistency == "s"; !options.Serializable && consistency != "l" {
			return exit.Usagef("unknown consistency: --consistency %s: use l (linearizable) or s (serializable)",
				consistency)
		}
		return c.Get(ctx, con.Stdout, args[0], options)
	}
	cmd := o.command("get KEY", "Print a key and its value", 1, ask)
	cmd.Flags().BoolVar(&options.Prefix, "prefix", false, "get all keys with this prefix")
	cmd.Flags().BoolVar(&options.ValueOnly, "print-value-only", false, "print values only")
	cmd.Flags().BoolVar(&options.KeysOnly, "keys-only", false, "print keys only")
	cmd.Flags().BoolVar(&options.Metric, "metric", false, "print the first line of each value as a Prometheus metric")
	cmd.Flags().StringVar(&consistency, "consistency", consistency,
		"l: what the cluster agrees on; s: what this member has")
	return cmd
}

func (o *etcdClientOptions) put(con *console.Console) *cobra.Command {
	ask := func(ctx context.Context, c *etcdclient.Client, args []string) error {
		return c.Put(ctx, con.Stdout, args[0], args[1])
	}
	return o.command("put KEY VALUE", "Set a key", 2, ask)
}

func (o *etcdClientOptions) del(con *console.Console) *cobra.Command {
	var prefix bool
	ask := func(ctx context.Context, c *etcdclient.Client, args []string) error {
		return c.Delete(ctx, con.Stdout, args[0], prefix)
	}
	cmd := o.command("del KEY", "Delete a key", 1, ask)
	cmd.Flags().BoolVar(&prefix, "prefix", false, "delete all keys with this prefix")
	return cmd
}

func (o *etcdClientOptions) watch(con *console.Console) *cobra.Command {
	var prefix bool
	var count int
	ask := func(ctx context.Context, c *etcdclient.Client, args []string) error {
		return c.Watch(ctx, con.Stdout, args[0], prefix, count)
	}
	cmd := o.command("watch KEY", "Print every change of a key", 1, ask)
	cmd.Flags().BoolVar(&prefix, "prefix", false, "watch all keys with this prefix")
	cmd.Flags().IntVar(&count, "count", 0, "exit after this number of changes (0: never)")
	return cmd
}

func (o *etcdClientOptions) moveLeader(con *console.Console) *cobra.Command {
	ask := func(ctx context.Context, c *etcdclient.Client, args []string) error {
		return c.MoveLeader(ctx, con.Stdout, args[0])
	}
	return o.command("move-leader MEMBER", "Transfer the leadership to another member", 1, ask)
}

func (o *etcdClientOptions) members(con *console.Console) *cobra.Command {
	ask := func(ctx context.Context, c *etcdclient.Client, _ []string) error { return c.Members(ctx, con.Stdout) }
	return o.command("list", "List the members", 0, ask)
}

func (o *etcdClientOptions) status(con *console.Console) *cobra.Command {
	ask := func(ctx context.Context, c *etcdclient.Client, _ []string) error { return c.Status(ctx, con.Stdout) }
	return o.command("status", "Show the status of each endpoint", 0, ask)
}
