package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/servicebroker"
	"github.com/ddsctl/ddsctl/images/node/serving"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// Environments that a service broker supports.
const (
	brokerLocal = "local"
	brokerCloud = "cloud"
)

// brokerOptions are the flags of the service broker.
type brokerOptions struct {
	environment, local, key string
	catalogue               []string
	listen, status          string
	servicebroker.Options
}

func newServiceBrokerCommand(con *console.Console) *cobra.Command {
	o := brokerOptions{environment: cmp.Or(os.Getenv("BROKER_ENVIRONMENT"), brokerLocal), local: "mysql:3306", key: "services/mysql", listen: ":3306", status: ":8080"}
	if catalogue := os.Getenv("BROKER_CATALOGUE"); catalogue != "" {
		o.catalogue = []string{catalogue}
	}
	cmd := &cobra.Command{
		Use:   "service-broker",
		Short: "Connect an application to the database of its environment",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(cmd *cobra.Command, _ []string) error { return nodeServiceBroker(cmd.Context(), con, o) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.environment, "environment", o.environment, "environment: local or cloud")
	flags.StringVar(&o.local, "local", o.local, "address of the server in the environment local")
	flags.StringSliceVar(&o.catalogue, "catalogue", o.catalogue, "addresses of the catalogue in the environment cloud")
	flags.StringVar(&o.key, "key", o.key, "key prefix of the catalogue")
	flags.StringVar(&o.listen, "listen", o.listen, "address to listen on for the application")
	flags.StringVar(&o.status, "status", o.status, "address to serve the status page on")
	flags.DurationVar(&o.Every, "check-every", 500*time.Millisecond, "interval between checks of the servers")
	flags.DurationVar(&o.Timeout, "check-timeout", 500*time.Millisecond, "timeout of a check")
	flags.IntVar(&o.Fall, "fall", 3, "number of consecutive failed checks after which a server counts as dead")
	return cmd
}

// directory returns the list of servers of an environment, and a function that closes it.
func (o brokerOptions) directory() (servicebroker.Directory, func() error, error) {
	switch o.environment {
	case brokerLocal:
		return servicebroker.Fixed(o.local), func() error { return nil }, nil
	case brokerCloud:
		if len(o.catalogue) == 0 {
			return nil, nil, exit.Usagef("--catalogue is missing: the environment %s needs the address of a catalogue", brokerCloud)
		}
		client, err := followEtcd(o.catalogue)
		if err != nil {
			return nil, nil, fmt.Errorf("connect to the catalogue: %w", err)
		}
		return servicebroker.Catalogue(client, o.key), client.Close, nil
	}
	return nil, nil, exit.Usagef("unknown environment: --environment %s: use %s or %s", o.environment, brokerLocal, brokerCloud)
}

func nodeServiceBroker(ctx context.Context, con *console.Console, o brokerOptions) (err error) {
	directory, release, err := o.directory()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, release()) }()
	o.Directory, o.Check, o.Log = directory, servicebroker.Greeting, logger(con)
	listener, err := listenOn(ctx, o.listen)
	if err != nil {
		return err
	}
	pages, err := listenOn(ctx, o.status)
	if err != nil {
		return errors.Join(err, listener.Close())
	}
	broker := servicebroker.New(o.Options)
	running, stop := context.WithCancel(ctx)
	defer stop()
	var carried error
	served := serving.HTTP(running, pages, broker.Handler(o.environment), serving.Options{}, func(ctx context.Context) {
		carried = broker.Serve(ctx, listener)
		stop()
	})
	return errors.Join(carried, served)
}
