package lab

import (
	"context"
	"io"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/logs"
)

type logsOptions struct {
	follow     bool
	tail       string
	since      string
	timestamps bool
	noPrefix   bool
}

func newLogsCommand(ws *workspace.Workspace) *cobra.Command {
	var o logsOptions
	cmd := &cobra.Command{
		Use:   "logs [LAB] [NODE|SERVICE...]",
		Short: "Show the logs of a running lab's nodes",
		Long: `Merges the logs of a running lab's nodes into one stream, ordered by time, with
the name of the node in front of each line. With --follow it continues through
restarts and includes new nodes, until the lab is taken down or you press
Ctrl-C.`,
		Example: `  ddsctl lab logs                     all logs of the only running lab
  ddsctl lab logs -f --tail 20        the last 20 lines of each node, then new ones
  ddsctl lab logs -f twemproxy        a single node or service
  ddsctl lab logs sharded-redis redis-1 redis-2 --since 5m`,
		ValidArgsFunction: command.CompleteNodes(ws, 0, true),
		RunE:              func(cmd *cobra.Command, args []string) error { return labLogs(cmd.Context(), ws, o, args) },
	}
	flags := cmd.Flags()
	flags.BoolVarP(&o.follow, "follow", "f", false, "keep printing new lines")
	flags.StringVarP(&o.tail, "tail", "n", "all", "number of lines to show from the end of each node's log, or all")
	flags.StringVar(&o.since, "since", "", "only show lines since a duration ago, such as 5m, or since a time, such as 2026-01-31T12:00:00Z")
	flags.BoolVarP(&o.timestamps, "timestamps", "t", false, "print the time of each line")
	flags.BoolVar(&o.noPrefix, "no-prefix", false, "do not print node names")
	command.LabFlag(cmd, ws)
	return cmd
}

func labLogs(ctx context.Context, ws *workspace.Workspace, o logsOptions, args []string) error {
	options := logs.Options{Follow: o.follow, Timestamps: o.timestamps}
	var err error
	if options.Tail, err = tailOf(o.tail); err != nil {
		return err
	}
	if options.Since, err = sinceOf(o.since, time.Now()); err != nil {
		return err
	}
	lab, words, err := ws.SplitExisting(ctx, args, workspace.PickFirst)
	if err != nil {
		return err
	}
	ws.SayIfStopped(lab)
	if options.Select, err = lab.Selection(words); err != nil {
		return err
	}
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	names, width := engine.NodeNames(lab.State.Containers), 0
	for _, c := range lab.State.Containers {
		if options.Select(c) {
			width = max(width, len(names[c.ID]))
		}
	}
	_, onTerminal := console.Terminal(ws.Stdout)
	merger := output.NewMerger(ws.Stdout, width, ws.Color(ws.Stdout), onTerminal)
	return logs.Copy(ctx, client, lab.Name, options, func(c engine.Container) io.Writer {
		if o.noPrefix {
			return merger.Bare()
		}
		name := names[c.ID]
		if name == "" { // created while following
			name = c.Service
		}
		return merger.Node(name)
	})
}

func tailOf(text string) (int, error) {
	if text == "all" {
		return -1, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, exit.Usagef("invalid value: --tail %s: use a number of lines, or all", text)
	}
	return n, nil
}

func sinceOf(text string, now time.Time) (time.Time, error) {
	if text == "" {
		return time.Time{}, nil
	}
	if ago, err := time.ParseDuration(text); err == nil {
		return now.Add(-ago), nil
	}
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05", "2006-01-02"} {
		if at, err := time.ParseInLocation(layout, text, now.Location()); err == nil {
			return at, nil
		}
	}
	return time.Time{}, exit.Usagef("invalid value: --since %s: use a duration such as 5m, or a time such as 2026-01-31T12:00:00Z", text)
}
