// Package tap contains `ddsctl tap`, which prints the requests of a lab as they happen.
package tap

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// limit is the number of requests per second that are printed.
const limit = 5000

type options struct {
	failed  bool
	slower  time.Duration
	length  time.Duration
	diagram string
}

// NewCommand returns `ddsctl tap`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:   "tap [LAB] [NODE|LINK]",
		Short: "Print the requests in a lab as they happen",
		Long: `Prints each request of a running lab when it ends: the time it was sent, its
caller and callee, operation, status and duration. Faults get lines of their own.
Bodies, headers and query strings are never shown. Paths are shown, with {id} for
numbers and long tokens; names and short codes in them remain visible.

NODE is a node, a service or a wildcard, and selects requests to and from it. A
LINK is written as for faults: 'a->b' selects the requests that a sends to b,
'a<->b' those in both directions. -o json prints one request per line; faults
and notes then go to standard error.`,
		Example: `  ddsctl tap
  ddsctl tap 'twemproxy->redis-*' --slower 10ms
  ddsctl tap hot-shard --failed -o json | jq -r .to
  ddsctl tap doc-search --for 1s --diagram search.svg`,
		Args:              command.Positional(cobra.MaximumNArgs(2)),
		ValidArgsFunction: complete(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case cmd.Flags().Changed("for") && o.length <= 0:
				return exit.Usagef("--for %v is too short: use a duration such as 10s", o.length)
			case o.slower < 0:
				return exit.Usagef("--slower %v is negative: use a duration such as 100ms", o.slower)
			}
			return run(cmd.Context(), ws, o, args)
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.failed, "failed", false, "only requests that failed or got no response")
	flags.DurationVar(&o.slower, "slower", 0, "only requests that took at least this long, such as 100ms")
	flags.DurationVar(&o.length, "for", 0, "stop after this time, such as 10s (default: until Ctrl-C)")
	flags.StringVar(&o.diagram, "diagram", "", "at the end, save the requests as a sequence diagram: SVG (.svg) or Mermaid (.mmd)")
	_ = cmd.MarkFlagFilename("diagram", "svg", "mmd")
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func run(ctx context.Context, ws *workspace.Workspace, o options, args []string) error {
	drawing, err := newDrawing(o.diagram)
	if err != nil {
		return err
	}
	picked, words, err := ws.Split(ctx, args, split)
	if err != nil {
		return err
	}
	if len(words) > 1 {
		return exit.Usagef("%q and %q are two targets: give one node or link, or a list such as a,b", words[0], words[1])
	}
	nodes := nodesOf(picked)
	selected, err := parseTarget(strings.Join(words, ""), nodes)
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, picked)
	if err != nil {
		return err
	}
	defer lab.Close() // read-only connections
	if lab.Definition != nil {
		if err := overwrite.Check("--diagram", o.diagram, lab.Definition.InputFiles()...); err != nil {
			return err
		}
	}
	err = follow(ctx, ws.Console, lab, o, selected, nodes, drawing)
	if err != nil && !errors.Is(err, syscall.EPIPE) && ctx.Err() == nil {
		return err
	}

	title := strings.TrimSpace("requests of " + picked.Name + " " + strings.Join(words, ""))
	finished := o.length == 0 || ctx.Err() == nil // without --for, Ctrl-C is the normal end
	return drawing.save(ws.Console, title, finished)
}

// tapper returns Snapshots with single requests.
type tapper interface {
	Tap(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error]
}

// follow prints requests until the time is over, the lab is gone or ctx ends.
func follow(ctx context.Context, con *console.Console, lab tapper, o options, selected target, nodes []telemetry.Node, d *drawing) error {
	out := newPrinter(con, nodes)
	var first time.Time // when reading began
	arrived := con.Waiting("requests")
	defer arrived()
	for again := true; again; {
		again = false
		tap := selected.tap(nodes)
		tap.Failed, tap.Slower, tap.Limit = o.failed, o.slower, limit
		for s, err := range lab.Tap(ctx, tap) {
			if err != nil {
				return err
			}
			if len(s.Nodes) == 0 && !first.IsZero() {
				con.Say("%s was removed", s.Project)
				return nil
			}
			if first.IsZero() && !reading(s) {
				if why := s.RequestsMissing(); why != "" {
					return hint.Wrap(errors.New(why), "`ddsctl doctor` checks what this machine can do")
				}
				continue
			}
			if first.IsZero() {
				first = s.Time
			}
			s.Exchanges = selected.keep(s.Exchanges, nodes)
			if len(s.Exchanges) > 0 {
				arrived()
			}
			d.add(s)
			if err := out.print(s); err != nil {
				return fmt.Errorf("print the requests: %w", err)
			}
			if o.length > 0 && s.Time.Sub(first) >= o.length {
				out.finish(o.length)
				return nil
			}
			if more := selected.gained(nodes, s.Nodes); len(more) > 0 { // the Tap has to name new replicas
				nodes, again = append(nodes, more...), true
				break
			}
		}
	}
	return nil
}

// reading reports whether the packets of the lab are being read.
func reading(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Sources, func(source telemetry.Source) bool {
		return source.Name == telemetry.SourceRequests && source.Node == "" && source.State != telemetry.SourceAbsent
	})
}
