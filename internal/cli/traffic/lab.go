package traffic

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	trafficclient "github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// withLab opens the lab that arguments of the form [LAB] WORKLOAD... refer to, and calls do with it and the remaining
// arguments.
func withLab(ctx context.Context, ws *workspace.Workspace, args []string, do func(*live.Lab, []string) error) error {
	picked, names, err := ws.Split(ctx, args, pickTraffic)
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, picked)
	if err != nil {
		return err
	}
	defer lab.Close() // read-only use, so an error in Close does not matter
	return forUser(do(lab, names))
}

// withTraffic is like withLab, but calls do with the lab's traffic client.
func withTraffic(
	ctx context.Context, ws *workspace.Workspace, args []string, do func(*trafficclient.Client, []string) error,
) error {
	return withLab(ctx, ws, args, func(lab *live.Lab, names []string) error {
		client, err := lab.Traffic(ctx)
		if err != nil {
			return err
		}
		return do(client, names)
	})
}

// forUser removes the traffic client's name from an error about the user's arguments.
func forUser(err error) error {
	var told *control.Error
	if errors.As(err, &told) && told.Code == control.CodeArguments { // the user made a mistake, not the program
		err = errors.New(told.Text)
		if told.Hint != "" {
			err = hint.Wrap(err, "%s", told.Hint)
		}
	}
	return err
}

// pickTraffic treats the first argument as the lab if it names a running one, and otherwise as a workload of the
// default lab.
func pickTraffic(running []workspace.Lab, args []string) (workspace.Lab, []string, error) {
	if len(args) == 0 {
		lab, err := workspace.Pick(running, "")
		return lab, nil, err
	}
	lab, err := workspace.Pick(running, args[0])
	if err == nil {
		return lab, args[1:], nil
	}
	if one, ok := workspace.Only(running); ok && !workspace.LooksLikePath(args[0]) {
		return one, args, nil
	}
	return lab, nil, err
}

type trafficStartOptions struct {
	workload workloadFlags
	name     string
	targets  []string
}

func newStartCommand(ws *workspace.Workspace) *cobra.Command {
	var o trafficStartOptions
	cmd := &cobra.Command{
		Use:   "start [LAB] [WORKLOAD...]",
		Short: "Start traffic in a running lab",
		Long: `Starts workloads of the lab by name, as its lab.yaml declares them now. Without
names, it starts all that are not running yet, except those with manual: true. It
then also restarts those that you have edited, and stops those that you have
removed from the file.

--target or --file starts a new workload. If a running workload has the same
name, it is replaced. Addresses use the names of the lab's services.`,
		Example: `  ddsctl traffic start
  ddsctl traffic start sharded-redis shop
  ddsctl traffic start --name more --target redis://twemproxy:22121 --rate 2000 --keys zipfian`,
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			return trafficStart(cmd.Context(), ws, cmd.Flags(), o, args)
		},
	}
	o.workload.add(cmd)
	cmd.Flags().Lookup("for").DefValue = "0s"
	cmd.Flags().Lookup("for").Usage = "duration (default: until you stop it)"
	cmd.Flags().StringVar(&o.name, "name", "", "name of the new workload (default: its protocol)")
	cmd.Flags().StringArrayVar(&o.targets, "target", nil, "address that the new workload sends requests to (may be repeated)")
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func trafficStart(ctx context.Context, ws *workspace.Workspace, flags changed, o trafficStartOptions, args []string) error {
	if i := slices.IndexFunc(args, func(arg string) bool { return strings.Contains(arg, "://") }); i >= 0 {
		address := workload.Target{URL: args[i]}.Redacted()
		return exit.AsUsage(hint.Wrap(fmt.Errorf("%s is an address, not the name of a lab or a workload", address),
			"give it with --target: ddsctl traffic start %s",
			quote.Words(append(slices.Clone(args[:i]), "--target", address)...)))
	}
	if len(o.targets) == 0 && o.workload.file == "" {
		if i := slices.IndexFunc(loadFlags, flags.Changed); i >= 0 {
			err := fmt.Errorf("--%s is for a new workload, which needs a --target", loadFlags[i])
			return exit.AsUsage(hint.Wrap(err,
				"add an address, such as --target redis://twemproxy:22121, or change a running workload with `ddsctl traffic set`"))
		}
		command.Unused(o.workload.cmd, "without --target or --file", detailFlags...)
		return withLab(ctx, ws, args, func(lab *live.Lab, names []string) error {
			return startOwn(ctx, ws, lab, names)
		})
	}
	if !flags.Changed("for") {
		o.workload.duration = 0
	}
	spec, err := stoppable.Call(ctx, func() (workload.Spec, error) { return o.workload.spec(ws.Stdin, flags, o.targets) })
	if err != nil {
		return err
	}
	if o.name != "" {
		spec.Name = o.name
	}
	if err := spec.Validate(); err != nil {
		return exit.AsUsage(hint.Wrap(fmt.Errorf("invalid workload:\n%w", err), "see `ddsctl traffic start --help`"))
	}
	return withLab(ctx, ws, args, func(lab *live.Lab, names []string) error {
		if len(names) > 0 {
			return exit.Usagef("a new workload gets its name from --name, not from an argument: %s", strings.Join(names, " "))
		}
		c, err := lab.Traffic(ctx)
		if err != nil {
			return err
		}

		ws.Warn(workspace.MisspeltHosts(lab.Definition, spec.Target)...)
		workspace.SayTraffic(ws.Console, spec)
		started, err := c.Start(ctx, spec)
		if err != nil {
			return err
		}
		return printLoads(ws.Console, started)
	})
}

// startOwn starts workloads of the lab. If there is none to start, it says why.
func startOwn(ctx context.Context, ws *workspace.Workspace, lab *live.Lab, names []string) error {
	started, err := ws.StartTraffic(ctx, lab, names...)
	if err != nil {
		return err
	}
	if len(started) > 0 {
		return printLoads(ws.Console, started)
	}
	c, err := lab.Traffic(ctx)
	if err != nil {
		return err
	}
	return nothingToStart(ctx, ws.Console, c)
}

func nothingToStart(ctx context.Context, con *console.Console, c *trafficclient.Client) error {
	all, err := c.Show(ctx, false)
	if err != nil {
		return err
	}
	var running, manual []string
	for _, s := range all {
		switch {
		case s.State != trafficclient.Idle && s.State != traffic.Ended && s.State != traffic.Failed:
			running = append(running, s.Workload.Name)
		case s.Own:
			manual = append(manual, s.Workload.Name)
		}
	}
	if len(running)+len(manual) == 0 {
		return hint.Wrap(errors.New("the lab has no workloads to start"),
			"start one with `ddsctl traffic start --target http://SERVICE:PORT/`, or add `workloads` to its lab.yaml")
	}
	if len(running) > 0 {
		con.Say("nothing to start; already running: %s", strings.Join(running, ", "))
	}
	if len(manual) > 0 {
		con.Say("nothing to start without a name; manual workloads start with: ddsctl traffic start %s", strings.Join(manual, " "))
	}
	return printLoads(con, []trafficclient.Status{})
}

// redacted returns the statuses without the secrets of their workloads.
func redacted(all []trafficclient.Status) []trafficclient.Status {
	all = slices.Clone(all)
	for i := range all {
		all[i].Workload = all[i].Workload.Redacted()
	}
	return all
}

func newStopCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "stop [LAB] [WORKLOAD...]",
		Short: "Stop traffic in a running lab, and print a report",
		Long: `Stops workloads by name, or all of them, and prints their results.
"ddsctl traffic start" starts the lab's own workloads again.`,
		Example: `  ddsctl traffic stop
  ddsctl traffic stop sharded-redis shop -o json`,
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			return withLab(ctx, ws, args, func(lab *live.Lab, names []string) error {
				stopped, err := ws.StopTraffic(ctx, lab, names...)
				if err != nil {
					return err
				}
				return printReports(ws.Console, stopped, "no running workloads")
			})
		},
	}
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func newShowCommand(ws *workspace.Workspace) *cobra.Command {
	var watch, failed bool
	var length time.Duration
	cmd := &cobra.Command{
		Use:   "show [LAB] [WORKLOAD...]",
		Short: "Show a running lab's traffic",
		Long: `Lists the lab's workloads (streams of requests) with their current results:

  ASKED       requests per second that were due
  ACHIEVED    requests per second that completed, with or without success
  P50, P99    the median latency and the 99th percentile
  ERRORS      the percentage of requests that failed
  DROPPED     requests that were not sent, because too many were in flight
  OVER        the period that the metrics cover

If you name workloads, it prints a full report for each, covering the time since
it started. --for waits and reports only that period: use it to compare the
results before and after a change. --watch keeps updating until Ctrl-C; with
-o json it prints about two lines of JSON per second.`,
		Example: `  ddsctl traffic show
  ddsctl traffic show sharded-redis shop
  ddsctl traffic show sharded-redis shop --for 5s
  ddsctl traffic show --watch`,
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx := cmd.Context()
			if cmd.Flags().Changed("for") && (length <= 0 || watch) {
				return exit.Usagef("--for needs a positive duration, such as 5s, and cannot be combined with --watch")
			}
			if failed && (watch || length > 0) {
				return exit.Usagef("--show-failed shows the first failures since the start, so it cannot be combined with --for or --watch")
			}
			return withTraffic(ctx, ws, args, func(c *trafficclient.Client, names []string) error {
				if length > 0 {
					return trafficMeasure(ctx, ws.Console, c, length, names)
				}
				if watch {
					return trafficWatch(ctx, ws.Console, c, names)
				}
				return trafficShow(ctx, ws.Console, c, names, failed)
			})
		},
	}
	cmd.Flags().DurationVar(&length, "for", 0, "measure for this long, and report only that period")
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "keep updating until Ctrl-C")
	showFailedFlag(cmd, &failed)
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

// trafficShow prints a table of all workloads, or reports if there are names or failed responses to show.
func trafficShow(ctx context.Context, con *console.Console, c *trafficclient.Client, names []string, failed bool) (err error) {
	var all []trafficclient.Status
	if failed {
		all, err = c.ShowFailed(ctx)
	} else {
		all, err = c.Show(ctx, len(names) > 0)
	}
	if err != nil {
		return err
	}
	if len(names) == 0 && !failed {
		return printStatuses(con, all)
	}
	for _, name := range names {
		if !slices.ContainsFunc(all, func(s trafficclient.Status) bool { return s.Workload.Name == name }) {
			return hint.Wrap(fmt.Errorf("the lab has no workload %q", name), "`ddsctl traffic show` lists the workloads")
		}
	}
	all = slices.DeleteFunc(all, func(s trafficclient.Status) bool { return len(names) > 0 && !slices.Contains(names, s.Workload.Name) })
	return printReports(con, all, "no workloads")
}

// trafficMeasure prints the results of the time from now on: a report for each named workload, or a table of all of them.
func trafficMeasure(ctx context.Context, con *console.Console, c *trafficclient.Client, length time.Duration, names []string) error {
	con.Say("measuring for %s ...", length)
	measured, err := c.Measure(ctx, length, names...)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return printStatuses(con, measured)
	}
	return printReports(con, measured, "")
}

// trafficWatch shows each workload in a line that is updated, or as lines of JSON.
func trafficWatch(ctx context.Context, con *console.Console, c *trafficclient.Client, names []string) error {
	_, live := console.Terminal(con.Stdout)
	progress := output.NewProgress(con.Stdout, output.Terminal{Live: live, Color: con.Color(con.Stdout), ASCII: con.ASCII(), Width: func() int { return con.Width(con.Stdout) }})
	defer progress.Close()
	for item, err := range c.Watch(ctx) {
		if err != nil {
			if ctx.Err() != nil {
				return nil // Ctrl-C is the normal way to end it
			}
			return err
		}
		if len(names) > 0 {
			item = slices.DeleteFunc(item, func(t telemetry.Traffic) bool { return !slices.Contains(names, t.Workload) })
		}
		switch {
		case con.Format == output.YAML:
			con.Tell("---")
			if err := con.Print(item, nil, nil); err != nil {
				return err
			}
		case con.Format == output.JSON:
			if err := output.WriteJSON(con.Stdout, item); err != nil {
				return err
			}
		case live:
			for _, t := range item {
				progress.Update(t.Workload, t.Workload, output.Working, trafficLine(t))
			}
		default:
			for _, t := range item {
				if _, err := fmt.Fprintf(con.Stdout, "%s  %s\n", t.Workload, trafficLine(t)); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

// printStatuses prints workloads, one per line.
func printStatuses(con *console.Console, all []trafficclient.Status) error {
	all = redacted(all)
	rows := make([][]string, 0, len(all))
	var limited []string
	for _, s := range all {
		row := []string{s.Workload.Name, string(s.State), strings.Join(s.Workload.Target, " "), "-", "-", "-", "-", "-", "-"}
		over, isLimited := "-", false
		switch {
		case s.Error != "":
			row[1] += ": " + s.Error
		case s.Now != nil:
			now := s.Now.Steadied()
			if now.Steady != nil {
				over = now.Steady.Period.Round(time.Second / 2).String()
			}
			isLimited = now.AtClientLimit()
			p50, p99 := percentiles(now.Latency)
			row = append(row[:3], asked(now.Loop, now.Asked), numfmt.PreciseRate(now.Achieved), p50, p99,
				numfmt.PrecisePercent(now.ErrorRate()), numfmt.PreciseRate(now.Dropped))
		case s.Report != nil:
			isLimited = s.Report.Traffic().AtClientLimit()
			p50, p99 := percentiles(s.Report.Latency)
			row = append(row[:3], asked(s.Report.Loop, s.Report.Asked), numfmt.PreciseRate(s.Report.Achieved), p50, p99,
				numfmt.PrecisePercent(s.Report.ErrorRate()), fmt.Sprint(s.Report.Dropped))
		}
		if isLimited {
			row[1], limited = telemetry.ClientLimit, append(limited, s.Workload.Name)
		}
		rows = append(rows, append(row, over))
	}
	head := []string{"WORKLOAD", "STATE", "TARGET", "ASKED", "ACHIEVED", "P50", "P99", "ERRORS", "DROPPED", "OVER"}
	err := con.Print(all, head, rows, "TARGET", "DROPPED", "P50")
	if len(limited) > 0 {
		con.Say("%s", telemetry.ClientLimitWarning(limited))
	}
	return err
}

// percentiles returns dashes if no latency was measured, as when every connection is refused.
func percentiles(l telemetry.Latency) (p50, p99 string) {
	if l.Count == 0 {
		return "-", "-"
	}
	return numfmt.PreciseSeconds(l.P50), numfmt.PreciseSeconds(l.P99)
}

// printLoads prints workloads that were just started or changed. It shows their settings, because there are no results
// yet.
func printLoads(con *console.Console, all []trafficclient.Status) error {
	all = redacted(all)
	rows := make([][]string, 0, len(all))
	for _, s := range all {
		rows = append(rows, []string{s.Workload.Name, string(s.State), strings.Join(s.Workload.Target, " "), loadWords(s.Workload)})
	}
	return con.Print(all, []string{"WORKLOAD", "STATE", "TARGET", "LOAD"}, rows)
}

// loadWords describes the load of a workload in a few words.
func loadWords(spec workload.Spec) string {
	arrival := spec.Arrival
	words := string(arrival.Process)
	switch {
	case spec.Loop == workload.LoopClosed:
		words = fmt.Sprintf("closed loop, %d connections", spec.Connections)
	case arrival.Process == workload.ProcessConstant, arrival.Process == workload.ProcessPoisson:
		words += " " + numfmt.PreciseRate(arrival.Rate)
	case arrival.Process == workload.ProcessRamp:
		words += fmt.Sprintf(" %s to %s in %s", numfmt.PreciseRate(arrival.Rate), numfmt.PreciseRate(arrival.To), arrival.Over)
	}
	if spec.Duration > 0 {
		words += " for " + spec.Duration.String()
	}
	return words
}

func asked(loop string, rate float64) string {
	if loop == "closed" {
		return loop
	}
	return numfmt.PreciseRate(rate)
}

// printReports prints the full reports, one after another.
func printReports(con *console.Console, all []trafficclient.Status, none string) error {
	all = redacted(all)
	if con.Format != output.Table {
		return output.Print(con.Stdout, con.Format, all, output.Rows{})
	}
	if len(all) == 0 {
		con.Say("%s", none)
	}
	for i, s := range all {
		if i > 0 {
			_, _ = fmt.Fprintln(con.Stdout)
		}
		_, _ = fmt.Fprintf(con.Stdout, "workload   %s, %s\n", s.Workload.Name, s.State)
		if s.Error != "" {
			_, _ = fmt.Fprintf(con.Stdout, "error      %s\n", s.Error)
		}
		if s.Report == nil {
			continue
		}
		if err := s.Report.Write(con.Stdout, trafficStyle(con, con.Stdout)); err != nil {
			return err
		}
		printFailed(con.Stdout, s.FailedResponses)
	}
	return nil
}
