// Package implement contains `ddsctl implement`.
package implement

import (
	"context"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/quote"
)

type options struct {
	implement.Options
	language, format, stage string
	once, solution, plain   bool
	trust                   bool
}

// NewCommand returns `ddsctl implement`, which shows its stages on the given screen.
func NewCommand(ws *workspace.Workspace, screen course.Screen) *cobra.Command {
	o := options{format: "table"}
	cmd := &cobra.Command{
		Use:   "implement [LAB] [DIR]",
		Short: "Write one program of a lab, and test it stage by stage",
		Long: `Writes a starter program into DIR, with a contract that says what it must do.
Then it starts the lab with your program in place of one service. The tests come
in stages: each time you save, ddsctl restarts your program and runs the next
one. A failure shows the requests that broke the rule.

You do not need a compiler. Python, Go, Java and JavaScript have starters, which
use only the standard library. Any other language or library needs a Dockerfile
(--language docker). Your files are never overwritten.

Without a lab, it lists the programming exercises. The default DIR is
./my-LAB-program. With --once, the exit code is 4 if a stage fails.`,
		Example: `  ddsctl implement                                   list the exercises
  ddsctl implement etcd-locks --language go ./my-lock
  ddsctl implement etcd-locks ./my-lock --stage 3
  ddsctl implement etcd-locks ./my-lock --once -o junit > junit.xml
  ddsctl implement etcd-locks --solution             after you have passed`,
		Args:              command.Positional(cobra.MaximumNArgs(2)),
		ValidArgsFunction: complete,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := scenario.CheckResultFormat(o.format); err != nil {
				return err
			}
			if len(args) == 0 {
				if o.once { // a script must not take the list for passed stages
					return exit.Usagef("--once cannot run without a lab: `ddsctl implement` lists them")
				}
				command.Unused(cmd, "without a lab",
					"language", "solution", "plain", "seed", "trust", "stage", "compare", "search")
				return list(cmd.Context(), ws, o.format)
			}
			if !cmd.Flags().Changed("seed") {
				o.Seed = implement.NewSeed()
			}
			return run(cmd.Context(), ws, screen, args, o)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.language, "language", "",
		"python, go, java, javascript, or docker for any other (default: that of DIR, or python)")
	flags.StringVar(&o.stage, "stage", "", "number or ID of the stage to begin with; with --once, the only one to run")
	flags.BoolVar(&o.Compare, "compare", false, "after the last stage, measure your program and the real component")
	flags.DurationVar(&o.Search, "search", 0, "let each of the last two stages try further seeds for this long")
	flags.BoolVar(&o.once, "once", false, "run the stages once, until one fails, and exit")
	flags.StringVarP(&o.format, "output", "o", o.format, "output format of --once and of the list: table, json or junit")
	flags.Uint64Var(&o.Seed, "seed", 0, "seed for the stages' random choices (default: a new one)")
	flags.BoolVar(&o.solution, "solution", false,
		"print the reference solution, once you have reached the last two stages")
	flags.BoolVar(&o.plain, "plain", false, "print scrolling text, without the live lab")
	_ = cmd.RegisterFlagCompletionFunc("language", cobra.FixedCompletions(implement.LanguageNames(), cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(scenario.ResultFormats, cobra.ShellCompDirectiveNoFileComp))
	command.Excludes(cmd, "solution", "once", "seed", "plain", "output", "stage", "compare", "search")
	command.TrustFlag(cmd, &o.trust)
	command.LabArgument(cmd)
	return cmd
}

func complete(cmd *cobra.Command, args []string, _ string) (slugs []cobra.Completion, _ cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveFilterDirs
	}
	entries, _ := handout.Implementable(cmd.Context())
	for _, e := range entries {
		slugs = append(slugs, cobra.CompletionWithDesc(e.Slug, e.Pattern))
	}
	return slugs, cobra.ShellCompDirectiveNoFileComp
}

func run(ctx context.Context, ws *workspace.Workspace, screen course.Screen, args []string, o options) error {
	language, err := implement.LanguageNamed(o.language)
	if err != nil {
		return err
	}
	if o.format != "table" && !o.once && !o.solution {
		return exit.Usagef("--output %s needs --once", o.format)
	}
	p, err := implement.Open(ctx, args[0])
	if err != nil {
		return err
	}
	p.Trusted = o.trust
	if o.Stage, err = p.StageNumber(o.stage); err != nil {
		return err
	}
	dir := p.DefaultDir()
	if len(args) > 1 {
		dir = args[1]
	}
	if o.solution {
		return printSolution(ws, p, dir, language)
	}
	if o.once {
		folder, err := implement.OpenFolder(dir, language)
		if err != nil {
			return err
		}
		if o.Compare && (o.Stage != 0 || o.format != "table") {
			ws.Warn("--compare has no effect with --once, unless all stages run and the output is a table")
		}
		return implement.Once(ctx, ws, p, folder, o.Options, o.format)
	}
	folder, err := implement.StartFolder(p, dir, language)
	if err != nil {
		return err
	}
	if folder.New {
		ws.Say("wrote %s, and the contract beside it", folder.Main())
	}
	var failing int
	watch := func(ctx context.Context, on *workspace.Workspace) (err error) {
		failing, err = implement.Watch(ctx, on, p, folder, o.Options)
		return err
	}
	if o.plain || !ws.FullScreen() {
		err = watch(ctx, ws)
	} else {
		err = screen(ctx, watch)
	}
	if score, failure := p.Score(); err == nil && failure == nil {
		state := "you have passed"
		if failing > 0 {
			state = fmt.Sprintf("your program now fails stage %d; you keep the points of", failing)
		}
		ws.Say("%s %d of %d stages. `ddsctl implement %s %s` continues.",
			state, score.Passed, score.Stages, quote.Path(p.Name), quote.Path(dir))
	}
	return err
}

func printSolution(ws *workspace.Workspace, p *implement.Pattern, dir string, language implement.Language) error {
	switch language.Name {
	case implement.Docker.Name, implement.Java.Name, implement.JavaScript.Name:
		return exit.Usagef("the reference solutions are in Python and Go: use --language python or --language go")
	case "":
		language = implement.Python
		if folder, err := implement.OpenFolder(dir, implement.Go); err == nil {
			language = folder.Language
		}
	}
	text, err := p.Reference(language)
	if err != nil {
		return err
	}
	_, err = io.WriteString(ws.Stdout, output.Plain(text))
	return err
}

// entry is a programming exercise in the JSON output of the list. It must stay compatible.
type entry struct {
	Lab     string `json:"lab"`
	Pattern string `json:"pattern"`
	Title   string `json:"title"`
	implement.Score
}

func list(ctx context.Context, ws *workspace.Workspace, format string) error {
	if format == "junit" {
		return exit.Usagef("--output junit needs a lab and --once")
	}
	found, err := handout.Implementable(ctx)
	if err != nil {
		return err
	}
	entries, rows := []entry{}, [][]string{}
	for _, e := range found {
		p, err := implement.Open(ctx, e.Slug)
		if err != nil {
			return err
		}
		score, err := p.Score()
		if err != nil {
			return err
		}
		entries = append(entries, entry{e.Slug, e.Pattern, p.Title, score})
		rows = append(rows, []string{e.Slug, p.Title, fmt.Sprintf("%d of %d", score.Passed, score.Stages)})
	}
	if format == "json" {
		return output.Print(ws.Stdout, output.JSON, entries, output.Rows{})
	}
	if err := ws.Print(entries, []string{"LAB", "YOU WRITE", "STAGES PASSED"}, rows); err != nil {
		return err
	}
	ws.Say("start one with `ddsctl implement LAB`")
	return nil
}
