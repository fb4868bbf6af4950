// Package design contains `ddsctl design`.
package design

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/design"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

type options struct {
	format, round             string
	once, plain, brief, trust bool
}

// NewCommand returns `ddsctl design`, which shows its rounds on the given screen.
func NewCommand(ws *workspace.Workspace, screen course.Screen) *cobra.Command {
	o := options{format: "table"}
	cmd := &cobra.Command{
		Use:   "design [BRIEF] [DIR]",
		Short: "Design a system that meets requirements within a budget",
		Long: `A brief states the requirements of a system, its budget, and the parts that you
can use. This command writes one into DIR, with a naive design to start from.
You combine the parts in a Compose file. Each time you save, ddsctl starts your
design, sends traffic, injects faults and calculates the cost.

Without BRIEF, it lists the briefs. The default DIR is ./my-BRIEF.
With --once, the exit code is 4 if a round does not pass. The last round, which
changes a requirement, then runs only with --round.`,
		Example: `  ddsctl design shop ./my-shop
  ddsctl design shop ./my-shop --once --round 2`,
		Args:              command.Positional(cobra.MaximumNArgs(2)),
		ValidArgsFunction: complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := scenario.CheckResultFormat(o.format); err != nil {
				return err
			}
			if len(args) > 0 {
				return run(cmd.Context(), ws, screen, args, o)
			}
			if o.once || o.format == "junit" { // a script must not take the list for passed rounds
				return exit.Usagef("--once and --output junit need a brief: `ddsctl design` lists them")
			}
			command.Unused(cmd, "without a brief", "round", "plain", "brief", "trust")
			return list(cmd.Context(), ws, o.format)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.round, "round", "", "number or ID of the only round to run")
	flags.BoolVar(&o.once, "once", false, "run the rounds once, until one fails, and exit")
	flags.BoolVar(&o.brief, "brief", false, "print the requirements and the parts, and start nothing")
	flags.BoolVar(&o.plain, "plain", false, "print scrolling text, without the live lab")
	flags.StringVarP(&o.format, "output", "o", o.format,
		"output format of --once and of the list: table, json or junit")
	_ = cmd.RegisterFlagCompletionFunc("output",
		cobra.FixedCompletions(scenario.ResultFormats, cobra.ShellCompDirectiveNoFileComp))
	command.Excludes(cmd, "brief", "once", "round", "plain", "output")
	command.TrustFlag(cmd, &o.trust)
	return cmd
}

func complete(_ *cobra.Command, args []string, _ string) (names []cobra.Completion, _ cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	for _, slug := range handout.Briefs() {
		names = append(names, strings.TrimPrefix(slug, labs.BriefPrefix))
	}
	return names, cobra.ShellCompDirectiveNoFileComp
}

func run(ctx context.Context, ws *workspace.Workspace, screen course.Screen, args []string, o options) error {
	b, err := design.Open(ctx, args[0])
	if err != nil {
		return err
	}
	if o.brief {
		return ws.Paged(ctx, func() error { return ws.Markdown(b.Page()) })
	}
	if o.format != "table" && !o.once {
		return exit.Usagef("--output %s needs --once", o.format)
	}
	b.Trusted = o.trust
	round, err := b.RoundNumber(o.round)
	if err != nil {
		return err
	}
	dir, open := b.DefaultDir(), b.StartFolder
	if len(args) > 1 {
		dir = args[1]
	}
	if o.once {
		open = design.OpenFolder
	}
	files, err := open(dir)
	if err != nil {
		return err
	}
	if o.once {
		return design.Once(ctx, ws, b, files, round, o.format)
	}
	watch := func(ctx context.Context, on *workspace.Workspace) error {
		return design.Watch(ctx, on, b, files, round)
	}
	if o.plain || !ws.FullScreen() {
		err = watch(ctx, ws)
	} else {
		err = screen(ctx, watch)
	}
	if err == nil && b.IsFinished() {
		ws.Say("%s", b.Ending())
	} else if total, failure := b.Score(); err == nil && failure == nil {
		ws.Say("you have the points of %d of %d rounds. `ddsctl design %s %s` continues.",
			total.Passed, len(b.Rounds()), quote.Path(b.Name), quote.Path(dir))
	}
	return err
}

// entry is a brief in the JSON output of the list. It must stay compatible.
type entry struct {
	Brief  string `json:"brief"`
	Lab    string `json:"lab"`
	Title  string `json:"title"`
	Passed int    `json:"passed"`
	Rounds int    `json:"rounds"`
}

func list(ctx context.Context, ws *workspace.Workspace, as string) error {
	var entries []entry
	var rows [][]string
	for _, slug := range handout.Briefs() {
		b, err := design.Open(ctx, slug)
		if err != nil {
			return err
		}
		total, err := b.Score()
		if err != nil {
			return err
		}
		entries = append(entries, entry{b.Name, b.Slug, b.Title, total.Passed, len(b.Rounds())})
		rows = append(rows, []string{b.Name, b.Title, fmt.Sprintf("%d of %d", total.Passed, len(b.Rounds()))})
	}
	if as == "json" {
		return output.Print(ws.Stdout, output.JSON, entries, output.Rows{})
	}
	if err := ws.Print(entries, []string{"BRIEF", "YOU DESIGN", "ROUNDS PASSED"}, rows); err != nil {
		return err
	}
	ws.Say("start one with `ddsctl design BRIEF`")
	return nil
}
