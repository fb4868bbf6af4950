package node

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/configmanager"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// configManagerOptions are the flags of the config manager.
type configManagerOptions struct {
	endpoints []string
	key, file string
	reload    string
	page      string
	timeout   time.Duration
}

func newConfigManagerCommand(con *console.Console) *cobra.Command {
	o := configManagerOptions{timeout: 10 * time.Second}
	cmd := &cobra.Command{
		Use:   "config-manager",
		Short: "Copy an etcd key into a file, and notify the application that reads it",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeConfigManager(cmd.Context(), con, o) },
	}
	lag := &cobra.Command{
		Use:   "lag",
		Short: "Measure how long it takes until a change is visible",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeConfigLag(cmd.Context(), con, o) },
	}
	cmd.AddCommand(lag)
	cmd.PersistentFlags().StringSliceVar(&o.endpoints, "endpoints", []string{"http://127.0.0.1:2379"}, "addresses of the etcd members")
	cmd.PersistentFlags().StringVar(&o.key, "key", "app/config", "etcd key to copy")
	cmd.Flags().StringVar(&o.file, "file", "/data/app.conf", "file to write the value to")
	cmd.Flags().StringVar(&o.reload, "reload", "", "URL to send a POST request to, to notify the application")
	lag.Flags().StringVar(&o.page, "page", "", "URL of the page that shows the value")
	lag.Flags().DurationVar(&o.timeout, "timeout", o.timeout, "how long to wait for the change")
	return cmd
}

func nodeConfigManager(ctx context.Context, con *console.Console, o configManagerOptions) (err error) {
	client, err := followEtcd(o.endpoints)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	options := configmanager.Options{Key: o.key, File: o.file, Log: logger(con)}
	if o.reload != "" {
		options.Tell = configmanager.Call(o.reload)
	}
	return configmanager.New(client, options).Run(ctx)
}

func nodeConfigLag(ctx context.Context, con *console.Console, o configManagerOptions) (err error) {
	if o.page == "" {
		return exit.Usagef("--page is missing: give the URL of the page that shows the value")
	}
	client, err := followEtcd(o.endpoints)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	ctx, cancel := context.WithTimeout(ctx, o.timeout)
	defer cancel()
	lag, err := configmanager.Lag(ctx, client, o.key, o.page)
	if err != nil {
		return err
	}
	fmt.Fprintf(con.Stdout, "%d ms\n", lag.Milliseconds())
	return nil
}
