package cli

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/network"
)

const debugFlag = "debug"

// addDebugLog makes a command write a log if it gets --debug. The log is a file, because the dashboard needs the
// screen. Arguments, the values of flags and the command's messages can contain secrets, so it has none of them.
func addDebugLog(cmd *cobra.Command, con *console.Console) {
	run := cmd.RunE
	if run == nil {
		return
	}

	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if wanted, _ := cmd.Flags().GetBool(debugFlag); !wanted {
			return run(cmd, args)
		}
		file, err := os.CreateTemp("", stored.DebugLogs)
		if err != nil {
			return hint.Wrap(fmt.Errorf("create the debug log: %w", err), "set TMPDIR to a writable folder")
		}
		defer file.Close()
		con.Say("debug log: %s", file.Name())

		log, began, built := slog.New(slog.NewTextHandler(file, nil)), time.Now(), version.Get()
		log.Info("start", "command", cmd.CommandPath(), "arguments", len(args), "flags", givenFlags(cmd),
			"version", built.Version, "commit", built.Commit, "go", built.Go, "platform", built.Platform)
		ctx := network.ObserveCalls(cmd.Context(), logCalls(log))
		cmd.SetContext(ctx)

		err = run(cmd, args)
		code := exit.Code(err)
		if status, ok := errors.AsType[exit.Status](err); ok {
			code = int(status)
		}
		log.Info("end", "code", code, "interrupted", ctx.Err() != nil, "took", time.Since(began))
		return err
	}
}

func givenFlags(cmd *cobra.Command) string {
	var names []string
	cmd.Flags().Visit(func(f *pflag.Flag) { names = append(names, "--"+f.Name) })
	return strings.Join(names, " ")
}

// logCalls logs the beginning of each call too, so that the log of a killed command shows what it was waiting for.
func logCalls(log *slog.Logger) network.CallObserver {
	var calls atomic.Int64
	return func(peer, call string) func(string) {
		id, began := calls.Add(1), time.Now()
		log.Info("call", "id", id, "call", call, "to", peer)
		return func(result string) {
			log.Info("done", "id", id, "call", call, "result", result, "took", time.Since(began))
		}
	}
}
