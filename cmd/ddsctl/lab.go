package main

import (
	"net"
	"runtime"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/runtime/ready"
)

func newLabCommand(a *app) *cobra.Command {
	return group("lab", "Find labs, start them, inspect them and take them down",
		`A lab is one exercise of the book: a folder with a Compose file, a lab.yaml with
everything that Compose cannot express, and a guide. ddsctl comes with a
catalogue of labs, and any other folder with a Compose file works too.`,
		newLabListCommand(a), newLabShowCommand(a), newLabUpCommand(a), newLabApplyCommand(a), newLabRestartCommand(a), newLabScaleCommand(a),
		newLabInitCommand(a), newLabLintCommand(a), newLabExportCommand(a), newLabMigrateCommand(a), newLabSealCommand(a), newLabSchemaCommand(a),
		newLabStatusCommand(a), newLabLogsCommand(a), newLabExecCommand(a), newLabShellCommand(a), newLabURLCommand(a), newLabWatchCommand(a), newLabDownCommand(a),
		newLabForwardCommand(a),
	)
}

// dialer connects to containers at their own addresses if this machine can reach them, which is the case with a local
// engine on Linux.
func dialer(engineAddress string) ready.Dialer {
	if runtime.GOOS == "linux" && (engineAddress == "" || strings.HasPrefix(engineAddress, "unix://")) {
		return &net.Dialer{}
	}
	return nil
}
