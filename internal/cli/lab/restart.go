package lab

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

type restartOptions struct {
	noWait  bool
	dryRun  bool
	timeout time.Duration
}

// restartResult is the JSON output of `ddsctl lab restart`. It must stay compatible.
type restartResult struct {
	Name      string         `json:"name"`
	DryRun    bool           `json:"dry_run,omitempty"`
	Restarted []plan.Outcome `json:"restarted"`
	Warnings  []string       `json:"warnings"`
	Duration  int64          `json:"duration_ns"`
}

func newRestartCommand(ws *workspace.Workspace) *cobra.Command {
	var o restartOptions
	cmd := &cobra.Command{
		Use:   "restart [LAB] [NODE|SERVICE...]",
		Short: "Restart nodes of a running lab",
		Long: `Restarts nodes in the order of their dependencies and waits until they are
ready. Without names, it restarts all nodes of the lab. Stopped nodes are
started, which ends the faults that took them down. A service that depends on a
restarted one with "restart: true" restarts after it.

Changes in the lab's files are not applied; use "ddsctl lab apply" for that. To
kill a node without warning, as in a crash, use "ddsctl fault inject kill".`,
		Example: `  ddsctl lab restart                  all nodes of the only running lab
  ddsctl lab restart twemproxy
  ddsctl lab restart sharded-redis redis-1 redis-2`,
		ValidArgsFunction: command.CompleteNodes(ws, 0, true),
		RunE:              func(cmd *cobra.Command, args []string) error { return labRestart(cmd.Context(), ws, cmd, o, args) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.noWait, "no-wait", false, "do not wait until the nodes are ready")
	flags.BoolVar(&o.dryRun, "dry-run", false, "show what would change, without changing anything")
	flags.DurationVarP(&o.timeout, "timeout", "t", 0, "how long nodes may take to stop before they are killed, such as 10s (default: their own stop_grace_period, or a short time)")
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func labRestart(ctx context.Context, ws *workspace.Workspace, cmd *cobra.Command, o restartOptions, args []string) error {
	lab, words, err := ws.SplitExisting(ctx, args, workspace.PickFirst)
	if err != nil {
		return explainMissing(ctx, ws, "", args, err)
	}
	if err := lab.RequireOwn("restart", fmt.Sprintf("use `docker compose -p %s restart`, or `ddsctl fault inject restart %s NODE` to restart a node as a fault", lab.Name, lab.Name)); err != nil {
		return err
	}
	options := lifecycle.RestartOptions{NoWait: o.noWait, DryRun: o.dryRun}
	if options.Only, err = lab.Selection(words); err != nil {
		return explainMissing(ctx, ws, lab.Name, words, err)
	}
	if cmd.Flags().Changed("timeout") {
		options.Grace = &o.timeout
	}
	result, err := ws.Restart(ctx, lab, options)
	ws.Warn(result.Warnings...)
	if err != nil {
		return err
	}
	return tellRestart(ws.Console, o, result)
}

func tellRestart(con *console.Console, o restartOptions, result lifecycle.Result) error {
	if o.dryRun {
		for line := range strings.SplitSeq(strings.TrimSpace(result.Plan.String()), "\n") {
			con.Say("would %s", line)
		}
	} else {
		con.Say("%s: %s%s", result.Project, result.Summary(), console.Took(result))
	}
	if con.Format == output.Table {
		return nil
	}
	data := restartResult{Name: result.Project, DryRun: o.dryRun, Restarted: []plan.Outcome{}, Warnings: []string{}, Duration: int64(result.Duration)}
	data.Restarted, data.Warnings = append(data.Restarted, result.Outcomes...), append(data.Warnings, result.Warnings...)
	return con.Print(data, nil, nil)
}
