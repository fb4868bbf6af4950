package lab

import (
	"context"
	"fmt"
	"io"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// labShown is the JSON output of `ddsctl lab show`. It must stay compatible, and never contains answers to exercises.
type labShown struct {
	Slug      string              `json:"slug"`
	Title     string              `json:"title"`
	Source    string              `json:"source"`
	Chapter   int                 `json:"chapter,omitempty"`
	Second    int                 `json:"second_edition_chapter,omitempty"`
	Pattern   string              `json:"pattern,omitempty"`
	Summary   string              `json:"summary,omitempty"`
	Services  []workspace.Service `json:"services"`
	Links     []format.Link       `json:"links"`
	Workloads []workload.Spec     `json:"workloads"`
	Exercises []exerciseShown     `json:"exercises"`
	Variants  []variantShown      `json:"variants"`
	Addresses []labs.Address      `json:"addresses"`
	Try       []format.Try        `json:"try"`
	Guide     string              `json:"guide,omitempty"`
}

type exerciseShown struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

type variantShown struct {
	Name  string `json:"name"`
	About string `json:"about,omitempty"`
}

func newShowCommand(ws *workspace.Workspace) *cobra.Command {
	source, all := workspace.Source{}, false
	cmd := &cobra.Command{
		Use:   "show [LAB|DIR] [FILE]",
		Short: "Read a lab's guide: what to predict, do and watch",
		Long: `Shows a lab's guide, formatted for the terminal, or as Markdown if the output is
piped. For a folder without a guide, it shows the services and links. Without a
name, it shows the guide of the running lab. With FILE, it prints one of the
lab's files, except for lab.yaml and the file with the answers. FILE can also
be a source file that the guide names, or a file from one of the lab's images
(IMAGE/FILE if several have that name).

In a terminal, the sections Watch and Why appear after you have answered the
lab's questions, because they contain the answers. --all shows them at once.`,
		Example: `  ddsctl lab show sharded-redis
  ddsctl lab show sharded-redis -o json     services, links, workloads, exercises
  ddsctl lab show sharded-redis twemproxy.yml
  ddsctl lab show retry-storm images/node/tier/tier.go`,
		Args: command.Positional(cobra.MaximumNArgs(2)),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
			list, directive := command.CompleteSources(cmd, args, word)
			if len(args) == 0 && directive == cobra.ShellCompDirectiveNoFileComp {
				for _, l := range command.CompleteRunning(ws, cmd) {
					if l.Slug != l.Name {
						list = append(list, command.Completion(l))
					}
				}
			}
			return list, directive
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 {
				command.Unused(cmd, "with a FILE, which is printed as it is", "output")
			}
			return labShow(cmd.Context(), ws, source, args, all)
		},
	}
	command.SourceFlags(cmd, &source)
	cmd.Flags().BoolVar(&all, "all", false, "also show the sections that contain answers to open questions")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func labShow(ctx context.Context, ws *workspace.Workspace, source workspace.Source, args []string, all bool) error {
	lab, err := opened(ctx, ws, source, args[:min(len(args), 1)])
	if err != nil {
		return err
	}
	if len(args) == 2 {
		text, err := lab.ReadNamed(args[1])
		if err != nil {
			return err
		}
		_, err = io.WriteString(ws.Stdout, output.Plain(string(text)))
		return err
	}
	if ws.Format != output.Table {
		return ws.Print(shown(lab), nil, nil)
	}
	if guide := lab.Guide(); guide != "" {
		if _, terminal := console.Terminal(ws.Stdout); terminal && !all {
			guide = grader.GuideSoFar(lab, progress.New("", nil))
		}
		defer sayProxy(ws, lab)
		return ws.Paged(ctx, func() error { return ws.Markdown(guide) })
	}
	return ws.Markdown(outline(lab))
}

// sayProxy tells those who type the commands of a guide themselves if a proxy would get their requests.
func sayProxy(ws *workspace.Workspace, lab *labs.Lab) {
	if network.ProxyCatchesLoopback(os.Getenv) && strings.Contains(lab.Guide(), "curl ") {
		ws.Say("\nnote: your proxy cannot reach the lab. Before you run curl yourself, add 127.0.0.1 to no_proxy.")
	}
}

// opened returns the lab that args name: a lab of the catalogue, a folder or a running lab. Without a name, it returns
// the running lab.
func opened(ctx context.Context, ws *workspace.Workspace, source workspace.Source, args []string) (*labs.Lab, error) {
	if len(args) == 1 {
		lab, err := source.Read(ctx, args[0])
		if err == nil || workspace.LooksLikePath(args[0]) {
			return lab, err
		}
		l, notRunning := ws.Lookup(ctx, args[0])
		if l.Condition == workspace.Foreign {
			return nil, notRunning
		}
		if notRunning != nil {
			return nil, err
		}
		return asStarted(ctx, ws, l, source)
	}
	if len(source.Files) > 0 {
		return source.Read(ctx, "")
	}
	all, err := ws.Labs(ctx)
	if err != nil {
		return nil, exit.Usagef("which lab? `ddsctl lab list` shows the catalogue")
	}
	l, err := workspace.Pick(all, "")
	if err != nil {
		return nil, err
	}
	return asStarted(ctx, ws, l, source)
}

// asStarted opens a running lab with the options that it was started with.
func asStarted(
	ctx context.Context, ws *workspace.Workspace, l workspace.Lab, flags workspace.Source,
) (*labs.Lab, error) {
	warnOfOtherFiles(ws, l, flags)
	return l.Asked().Open(ctx, l.Ref())
}

// warnOfOtherFiles warns if flags choose other files or options than a running lab has.
func warnOfOtherFiles(ws *workspace.Workspace, l workspace.Lab, flags workspace.Source) {
	was := l.Asked()
	if len(flags.Files)+len(flags.EnvFiles) == 0 && flags.Directory == "" &&
		(flags.Variant == "" || flags.Variant == was.Variant) && (flags.Profiles == nil || slices.Equal(flags.Profiles, was.Profiles)) {
		return
	}
	ws.Warn(l.Name + " is read as it is running: to use --variant, --profile, --file, --env-file or " +
		"--project-directory, name a lab of the catalogue or a folder")
}

func shown(lab *labs.Lab) labShown {
	s := labShown{Slug: lab.Slug, Title: lab.Title, Source: lab.Source, Services: workspace.ServicesOf(lab), Links: append([]format.Link{}, lab.Links()...),
		Workloads: []workload.Spec{}, Exercises: []exerciseShown{}, Variants: []variantShown{},
		Addresses: append([]labs.Address{}, lab.Addresses()...), Try: append([]format.Try{}, lab.Try()...), Guide: lab.Guide()}
	for _, w := range lab.Workloads() {
		s.Workloads = append(s.Workloads, w.Redacted())
	}
	if f := lab.Format; f != nil {
		s.Chapter, s.Second = format.Chapters(f.Edition, f.Chapter)
		s.Pattern, s.Summary = f.Pattern, f.Summary
		for _, e := range f.Exercises {
			s.Exercises = append(s.Exercises, exerciseShown{e.ID, e.Title})
		}
		for _, name := range slices.Sorted(maps.Keys(f.Variants)) {
			s.Variants = append(s.Variants, variantShown{name, f.Variants[name].About})
		}
	}
	return s
}

// outline describes a lab that has no guide.
func outline(lab *labs.Lab) string {
	s := shown(lab)
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\nA Compose project in `%s`.\n\n| service | image | nodes |\n| --- | --- | --- |\n", s.Title, s.Source)
	for _, service := range s.Services {
		fmt.Fprintf(&b, "| %s | %s | %d |\n", service.Name, service.Image, service.Replicas)
	}
	if len(s.Links) > 0 {
		b.WriteString("\n## Links\n\n")
		for _, l := range s.Links {
			fmt.Fprintln(&b, strings.TrimSpace(fmt.Sprintf("- %s to %s %s", l.From, l.To, l.Label)))
		}
	}
	if len(s.Addresses) > 0 {
		b.WriteString("\n## Addresses\n\n")
		for _, x := range s.Addresses {
			fmt.Fprintf(&b, "- %s: `%s`\n", x.Service, x.URL)
		}
	}
	fmt.Fprintf(&b, "\n## Next\n\n    ddsctl lab up %s\n", quote.Path(s.Source))
	return b.String()
}
