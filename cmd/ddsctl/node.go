package main

import (
	"context"
	"fmt"
	"net"

	"github.com/spf13/cobra"
)

// newNodeCommand groups the programs that run inside a lab's containers: `ddsctl node ROLE` in the image ddsctl/node.
// Each role has a file node_ROLE.go and a line here.
func newNodeCommand(a *app) *cobra.Command {
	cmd := group("node", "Run one of the programs that work inside a lab",
		"Runs one of the programs that work inside a lab's containers. They are not meant to be used on the host.",
		newNodeCacheAsideCommand(a),
		newNodeCertsCommand(a),
		newNodeClientCommand(a),
		newNodeClockCommand(a),
		newNodeConfigManagerCommand(a),
		newNodeContenderCommand(a),
		newNodeDialCommand(a),
		newNodeDictionaryCommand(a),
		newNodeEtcdCommand(a),
		newNodeEtcdctlCommand(a),
		newNodeEventsCommand(a),
		newNodeFetchCommand(a),
		newNodeFileIOCommand(a),
		newNodeFillCommand(a),
		newNodeFunctionsCommand(a),
		newNodeInstallCommand(a),
		newNodeJoinCommand(a),
		newNodeKafkaCommand(a),
		newNodeLedgerCommand(a),
		newNodeListeningCommand(a),
		newNodeLogStoreCommand(a),
		newNodeMySQLHealthCommand(a),
		newNodeOddLogCommand(a),
		newNodeRecordsCommand(a),
		newNodeReduceCommand(a),
		newNodePagerCommand(a),
		newNodeResolverCommand(a),
		newNodeServiceBrokerCommand(a),
		newNodeSearchCommand(a),
		newNodeSignalCommand(),
		newNodeStressCommand(a),
		newNodeTallyCommand(a),
		newNodeTierCommand(a),
		newNodeTopzCommand(a),
		newNodeVaultCommand(a),
		newNodeWebCommand(a),
		newNodeWireCommand(a),
		newNodeWorkQueueCommand(a),
	)
	cmd.Hidden = true
	return cmd
}

// listenOn listens on the address of a program inside a lab.
func listenOn(ctx context.Context, address string) (net.Listener, error) {
	var lc net.ListenConfig
	listener, err := lc.Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("listen on %s: %w", address, err)
	}
	return listener, nil
}

// serveOn serves HTTP for a program inside a lab until ctx ends.
func serveOn(ctx context.Context, address string, serve func(context.Context, net.Listener) error) error {
	listener, err := listenOn(ctx, address)
	if err != nil {
		return err
	}
	return serve(ctx, listener)
}
