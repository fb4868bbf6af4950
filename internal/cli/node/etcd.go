package node

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/etcd"
	"github.com/ddsctl/ddsctl/internal/cli/command"
)

func newEtcdCommand() *cobra.Command {
	o := etcd.Options{Clients: []string{"http://0.0.0.0:2379"}, Peers: []string{"http://0.0.0.0:2380"}}
	heartbeat, election := 100, 1000
	cmd := &cobra.Command{
		Use:   "etcd",
		Short: "Run a member of an etcd cluster",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Heartbeat, o.Election = time.Duration(heartbeat)*time.Millisecond, time.Duration(election)*time.Millisecond
			return runEtcd(cmd.Context(), o)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", "", "name of the member (default: the host name)")
	flags.StringVar(&o.Dir, "data-dir", "/data", "data folder")
	flags.StringSliceVar(&o.Clients, "listen-client-urls", o.Clients, "URL to listen on for clients")
	flags.StringSliceVar(&o.AdvertiseClients, "advertise-client-urls", nil, "URL at which clients reach the member (default http://NAME:2379)")
	flags.StringSliceVar(&o.Peers, "listen-peer-urls", o.Peers, "URL to listen on for other members")
	flags.StringSliceVar(&o.AdvertisePeers, "initial-advertise-peer-urls", nil, "URL at which other members reach the member (default http://NAME:2380)")
	flags.StringVar(&o.InitialCluster, "initial-cluster", "", "NAME=URL of each member, separated by commas (default: only this one)")
	flags.StringVar(&o.State, "initial-cluster-state", "new", "state of the cluster: new or existing")
	flags.StringVar(&o.Token, "initial-cluster-token", "lab", "token that distinguishes clusters from each other")
	flags.IntVar(&heartbeat, "heartbeat-interval", heartbeat, "heartbeat interval of the leader, in milliseconds")
	flags.IntVar(&election, "election-timeout", election, "election timeout of followers, in milliseconds")
	flags.StringVar(&o.LogLevel, "log-level", "warn", "log level: debug, info, warn or error")
	return cmd
}

func runEtcd(ctx context.Context, o etcd.Options) error {
	o.Name = hostName(o.Name, "etcd")
	if o.AdvertiseClients == nil {
		o.AdvertiseClients = []string{"http://" + o.Name + ":2379"}
	}
	if o.AdvertisePeers == nil {
		o.AdvertisePeers = []string{"http://" + o.Name + ":2380"}
	}
	return etcd.Run(ctx, o)
}
