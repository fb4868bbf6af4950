// This program replaces ddsctl in the launch tests. It waits for a signal to stop.
package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// Version makes two builds differ.
var Version string

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	_, _ = os.Stdout.WriteString(Version + "\n")
	<-ctx.Done()
}
