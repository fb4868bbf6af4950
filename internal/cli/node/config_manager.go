package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/configmanager"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// configManagerOptions are the flags of the config manager.
type configManagerOptions struct {
	process        string
	endpoints      []string
	key, file      string
	initial        string
	signal, reload string
	pid            int
	page           string
	timeout        time.Duration
}

func newConfigManagerCommand(con *console.Console) *cobra.Command {
	o := configManagerOptions{pid: 1, timeout: 10 * time.Second}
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
	cmd.Flags().StringVar(&o.initial, "initial", "", "initial value, used if the key does not exist yet")
	cmd.Flags().StringVar(&o.file, "file", "/data/app.conf", "file to write the value to")
	cmd.Flags().StringVar(&o.signal, "signal", "", "signal that notifies the application, such as HUP")
	cmd.Flags().IntVar(&o.pid, "pid", o.pid, "ID of the process to signal")
	cmd.Flags().StringVar(&o.process, "process", "", "part of the command line of the process to signal, instead of --pid")
	cmd.Flags().StringVar(&o.reload, "reload", "", "URL to send a POST request to, to notify the application")
	lag.Flags().StringVar(&o.page, "page", "", "URL of the page that shows the value")
	lag.Flags().DurationVar(&o.timeout, "timeout", o.timeout, "how long to wait for the change")
	return cmd
}

// tell returns how to notify the application of a change.
func (o configManagerOptions) tell() (configmanager.Teller, error) {
	switch {
	case o.signal != "" && o.reload != "":
		return nil, exit.Usagef("--signal and --reload cannot be used together")
	case o.reload != "":
		return configmanager.Call(o.reload), nil
	case o.signal == "":
		return nil, nil
	}
	signal, ok := tellSignals[strings.TrimPrefix(strings.ToUpper(o.signal), "SIG")]
	if !ok {
		names := make([]string, 0, len(tellSignals))
		for name := range tellSignals {
			names = append(names, name)
		}
		slices.Sort(names)
		return nil, exit.Usagef("unknown signal: --signal %s: use one of %s", o.signal, strings.Join(names, ", "))
	}
	if o.process != "" {
		return configmanager.SignalCommand(o.process, signal), nil
	}
	return configmanager.Signal(o.pid, signal), nil
}

func nodeConfigManager(ctx context.Context, con *console.Console, o configManagerOptions) (err error) {
	tell, err := o.tell()
	if err != nil {
		return err
	}
	client, err := followEtcd(o.endpoints)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	options := configmanager.Options{Key: o.key, File: o.file, Tell: tell, Log: logger(con)}
	if o.initial != "" {
		options.Missing = configmanager.Create(client, o.key, o.initial)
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
