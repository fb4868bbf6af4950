// Package node contains `ddsctl node`: the table of the programs that run inside a lab's containers.
package node

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"runtime"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

// NewCommand groups the programs that run inside a lab's containers: `ddsctl node ROLE` in the image ddsctl/node.
// Each role has a file ROLE.go and a line here.
func NewCommand(con *console.Console) *cobra.Command {
	cmd := command.Group("node", "Run one of the programs that work inside a lab",
		"Runs one of the programs that work inside a lab's containers. They are not meant to be used on the host.",
		newCertsCommand(con),
		newClientCommand(con),
		newClockCommand(con),
		newConfigManagerCommand(con),
		newContenderCommand(con),
		newCPUShareCommand(con),
		newCrashCommand(con),
		newDialCommand(con),
		newDictionaryCommand(con),
		newEtcdCommand(),
		newEtcdClientCommand(con),
		newEventsCommand(con),
		newFenceCommand(con),
		newFetchCommand(con),
		newFileIOCommand(con),
		newFilesCommand(con),
		newFillCommand(),
		newFunctionsCommand(con),
		newInstallCommand(),
		newJoinCommand(con),
		newKafkaCommand(con),
		newLedgerCommand(),
		newListeningCommand(con),
		newLogStoreCommand(),
		newLookCommand(con),
		newLoopbackCommand(con),
		newMySQLHealthCommand(con),
		newOddLogCommand(),
		newRecordsCommand(),
		newReduceCommand(con),
		newPagerCommand(),
		newResolverCommand(con),
		newSearchCommand(con),
		newSignalCommand(),
		newStressCommand(con),
		newTallyCommand(con),
		newTierCommand(),
		newTopzCommand(con),
		newVaultCommand(),
		newWebCommand(con),
		newWireCommand(con),
		newWorkQueueCommand(con),
	)
	cmd.Hidden = true
	cmd.PersistentPreRun = func(*cobra.Command, []string) { limitProcessors() }
	return cmd
}

// limitProcessors makes a role behave the same on every machine, also if it was copied into an image that is not ours.
// Our images set the variable, which already limits the threads that Go starts before main.
func limitProcessors() {
	const processors = 2
	if os.Getenv("GOMAXPROCS") == "" {
		runtime.GOMAXPROCS(processors)
	}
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

// server is a program that serves on a listener until its context ends.
type server interface {
	Serve(ctx context.Context, listener net.Listener) error
}

// service returns the command of a program that serves on --listen. It takes no arguments unless the caller sets Args.
func service(use, short string, build func(args []string) (server, error)) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Args: command.Positional(cobra.NoArgs)}
	listen := cmd.Flags().String("listen", ":8080", "address to listen on")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		s, err := build(args)
		if err != nil {
			return err
		}
		return serveOn(cmd.Context(), *listen, s.Serve)
	}
	return cmd
}

// logger returns the log of a program inside a lab.
func logger(con *console.Console) *slog.Logger { return slog.New(slog.NewTextHandler(con.Stderr, nil)) }
