package lab

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/watch"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/expose"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

type watchOptions struct {
	once     bool
	listen   string
	interval time.Duration
	until    string
	within   time.Duration
}

func newWatchCommand(ws *workspace.Workspace) *cobra.Command {
	var o watchOptions
	cmd := &cobra.Command{
		Use:   "watch [LAB]",
		Short: "Show live statistics of a running lab: nodes, links, traffic, faults",
		Long: `Shows the state of a running lab and keeps updating it: the resource usage and
statistics of each node, the traffic on each link, the results of the workloads,
active faults and recent events. -o json prints one line per update; --listen
also serves the same data to Prometheus at /metrics.

--until waits for a condition, such as 'errors < 1% for 2s', and then prints the
state once. Only what is measured from now on counts. The exit code is 4 if the
condition is not met within the time limit.`,
		Example: `  ddsctl lab watch
  ddsctl lab watch sharded-redis --once -o json | jq '.links[] | {from, to, rate: .forward.bytes_per_second}'
  ddsctl lab watch --listen 127.0.0.1:9400
  ddsctl lab watch --until 'errors < 1% for 2s' --within 30s`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.validate(cmd.Flags().Changed("until")); err != nil {
				return err
			}
			return labWatch(cmd.Context(), ws, o, args)
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.once, "once", false, "print once and exit, as soon as rates are known (takes a few seconds)")
	flags.StringVar(&o.listen, "listen", "", "also serve Prometheus metrics at this address, such as 127.0.0.1:9400")
	flags.DurationVar(&o.interval, "interval", 500*time.Millisecond, "refresh interval, at least 100ms")
	flags.StringVar(&o.until, "until", "", "wait for a condition, such as 'errors > 90%', and then exit")
	flags.DurationVar(&o.within, "within", step.UntilTimeout, "time limit for --until")
	command.Needs(cmd, "within", "until")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

// minInterval is the shortest time between two updates.
const minInterval = 100 * time.Millisecond

// validate checks the flags. waits is true if --until is given, even with the empty text of an unset variable.
func (o watchOptions) validate(waits bool) error {
	switch {
	case o.interval < minInterval:
		return exit.Usagef("--interval %v is too short: use at least %v", o.interval, minInterval)
	case o.once && o.listen != "":
		return exit.Usagef("use either --once or --listen, not both")
	case !waits:
		return nil
	case o.once || o.listen != "":
		return exit.Usagef("--until prints once and exits: use it without --once and --listen")
	case o.within <= 0:
		return exit.Usagef("--within must be longer than 0, for example --within 30s")
	}

	if _, err := expect.CompileCondition(o.until); err != nil {
		return exit.Usagef("--until: %w", err)
	}
	return nil
}

func labWatch(ctx context.Context, ws *workspace.Workspace, o watchOptions, args []string) (err error) {
	picked, err := ws.Find(ctx, strings.Join(args, ""))
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, picked)
	if err != nil {
		return err
	}
	defer lab.Close() // read-only connections
	lab.SetInterval(o.interval)
	if lab.DefinitionError != nil {
		ws.Say("note: %v: no statistics of components", lab.DefinitionError)
	}
	if o.until != "" {
		return watch.Until(ctx, ws.Console, lab, o.until, o.within)
	}
	show := watch.View(ws.Console, o.once)
	if o.listen == "" {
		return watch.Follow(ctx, ws.Console, lab, o.once, show)
	}
	exporter := &expose.Exporter{}
	listener, err := net.Listen("tcp", o.listen)
	if err != nil {
		return hint.Wrap(fmt.Errorf("listen for Prometheus: %w", err), "choose another address, or 127.0.0.1:0 for any free port")
	}
	ws.Say("serving metrics at http://%s/metrics", listener.Addr())
	server := &http.Server{Handler: exporter.Handler(), ReadHeaderTimeout: 5 * time.Second, ReadTimeout: 10 * time.Second}
	served := make(chan error, 1)
	go func() { served <- server.Serve(listener) }()
	defer func() {
		err = errors.Join(err, server.Close())
		if failed := <-served; !errors.Is(failed, http.ErrServerClosed) {
			err = errors.Join(err, failed)
		}
	}()
	return watch.Follow(ctx, ws.Console, lab, o.once, func(s telemetry.Snapshot) error {
		exporter.Set(s)
		return show(s)
	})
}
