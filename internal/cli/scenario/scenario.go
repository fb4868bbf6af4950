// Package scenario contains the commands of `ddsctl scenario`.
package scenario

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// NewCommand returns `ddsctl scenario`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	return command.Group("scenario", "Run scripted traffic and faults, and check what happens",
		`A scenario is a file with phases of traffic and faults for a lab, and
expectations about the result. A run checks each expectation (holds, fails or
unknown), exits with code 4 unless all of them hold, and writes a report that
you can open in a browser.`+command.WhichTest,
		newListCommand(ws.Console),
		newShowCommand(ws.Console),
		newRunCommand(ws),
		newSimulateCommand(ws),
		newMeasureCommand(ws),
		newReportCommand(ws.Console),
		newLintCommand(ws),
		newSchemaCommand(ws.Console),
		newStandByCommand(ws),
	)
}

func newStandByCommand(ws *workspace.Workspace) *cobra.Command {
	return &cobra.Command{
		Use:    "stand-by PROJECT",
		Short:  "Restore a lab's variant and replicas if its scenario is killed",
		Hidden: true,
		Args:   command.Positional(cobra.ExactArgs(1)),
		RunE:   func(cmd *cobra.Command, args []string) error { return ws.StandBy(cmd.Context(), args[0]) },
	}
}

// scenarioEntry is a scenario in the JSON output of `ddsctl scenario list`. It must stay compatible.
type scenarioEntry struct {
	Name    string  `json:"name"`
	Title   string  `json:"title"`
	Summary string  `json:"summary,omitempty"`
	Lab     string  `json:"lab"`
	Seconds float64 `json:"seconds"` // total duration of its phases in one run
	Runs    int     `json:"runs"`    // number of configurations that it compares
}

func entryOf(f library.Found) scenarioEntry {
	return scenarioEntry{Name: f.Name, Title: f.Scenario.Title, Summary: f.Scenario.Summary, Lab: f.Scenario.Lab,
		Seconds: f.Scenario.Length().Seconds(), Runs: max(1, len(f.Scenario.Compare))}
}

func newListCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use: "list [LAB]", Aliases: []string{"ls"},
		Short: "List the scenarios that come with ddsctl",
		Example: `  ddsctl scenario list
  ddsctl scenario list sharded-redis -o json`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(_ *cobra.Command, args []string) error {
			all, err := library.List()
			if err != nil {
				return err
			}
			entries, rows := []scenarioEntry{}, [][]string{}
			for _, f := range all {
				if len(args) == 1 && f.Scenario.Lab != args[0] {
					continue
				}
				e := entryOf(f)
				entries = append(entries, e)
				length := fmt.Sprintf("%gs", e.Seconds)
				if e.Runs > 1 {
					length = fmt.Sprintf("%d x %s", e.Runs, length)
				}
				rows = append(rows, []string{e.Name, e.Lab, length, e.Title})
			}
			if len(entries) == 0 && con.Format == output.Table {
				con.Say("no scenario in the library uses the lab %s", strings.Join(args, ""))
				return nil
			}
			return con.Print(entries, []string{"SCENARIO", "LAB", "LENGTH", "WHAT"}, rows, "LENGTH", "LAB")
		},
	}
	command.LabArgument(cmd)
	command.FormatFlag(cmd, con)
	command.Paged(cmd, con)
	return cmd
}

// completeScenarios completes SCENARIO|FILE.
func completeScenarios(_ *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	if workspace.LooksLikePath(word) {
		return []cobra.Completion{"yaml", "yml"}, cobra.ShellCompDirectiveFilterFileExt
	}
	var list []cobra.Completion
	all, _ := library.List() // without a readable library there is nothing to complete
	for _, f := range all {
		list = append(list, cobra.CompletionWithDesc(f.Name, f.Scenario.Title))
	}
	return list, cobra.ShellCompDirectiveNoFileComp
}

func newShowCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "show SCENARIO|FILE",
		Short: "Show a scenario: its phases, steps and expectations",
		Example: `  ddsctl scenario show shard-loss
  ddsctl scenario show shard-loss -o yaml > mine.yaml      a starting point for your own`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeScenarios,
		RunE: func(_ *cobra.Command, args []string) error {
			found, err := library.Open(args[0])
			if err != nil {
				return err
			}
			switch con.Format {
			case output.YAML: // the original text, with comments
				_, err := con.Stdout.Write(found.Text)
				return err
			case output.JSON:
				return con.Print(found.Scenario, nil, nil)
			}
			return con.Markdown(describe(found))
		},
	}
	command.FormatFlag(cmd, con)
	command.Paged(cmd, con)
	return cmd
}

// describe returns the description of a scenario in Markdown.
func describe(f library.Found) string {
	s := f.Scenario
	var b strings.Builder
	fmt.Fprintf(&b, "# %s\n\n%s\n\nRuns on the lab `%s`, %s.\n", s.Title, s.Summary, s.Lab, s.Length())
	for _, w := range s.Workloads {
		w = w.WithDefaults().Redacted()
		fmt.Fprintf(&b, "\nTraffic `%s`: %s at %g requests/s.\n", w.Name, strings.Join(w.Target, ", "), w.Arrival.Rate)
	}
	b.WriteString("\n| phase | at | what |\n| --- | --- | --- |\n")
	for _, p := range s.Phases {
		fmt.Fprintf(&b, "| **%s** | %s | %s |\n", p.Name, p.For, phaseWords(p))
		for _, step := range p.Steps {
			at := step.At.String()
			if step.When != "" {
				at = "when " + step.When
			}
			fmt.Fprintf(&b, "| | %s | %s |\n", strings.ReplaceAll(at, "|", `\|`), strings.ReplaceAll(stepWords(step), "|", `\|`))
		}
	}
	list := func(title string, texts []string) {
		if len(texts) == 0 {
			return
		}
		fmt.Fprintf(&b, "\n## %s\n\n", title)
		for _, text := range texts {
			fmt.Fprintf(&b, "- `%s`\n", text)
		}
	}
	list("Expected", s.Expect)
	for _, entry := range s.Compare {
		title := "Compared: " + entry.Name
		if entry.Variant != "" {
			title += " (variant " + entry.Variant + ")"
		}
		list(title, entry.Expect)
	}
	fmt.Fprintf(&b, "\n    ddsctl scenario run %s\n", quote.Path(cmp.Or(f.File, f.Name)))
	return b.String()
}

func phaseWords(p script.Phase) string {
	if p.Until != "" {
		return "until " + p.Until
	}
	if len(p.Steps) == 0 && len(p.Traffic) == 0 {
		return "traffic only"
	}
	return ""
}

func stepWords(s script.Step) string {
	text := s.Words()
	if s.Name != "" {
		text += " (" + s.Name + ")"
	}
	return text
}

func newLintCommand(ws *workspace.Workspace) *cobra.Command {
	con, trust := ws.Console, false
	cmd := &cobra.Command{
		Use:   "lint FILE...",
		Short: "Check scenario files without running them",
		Long: `Checks scenario files: keys, types, ranges and faults, and whether expectations
compile and refer to existing phases and steps, and whether the lab has the
nodes, services and workloads that the file uses. The lab may be an attached
project. Exits with code 4 if a file has an error.`,
		Example: `  ddsctl scenario lint ./mine.yaml`,
		Args:    command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			bad := false
			for _, ref := range args {
				err := scenario.Lint(cmd.Context(), ws, ref, trust)
				if cmd.Context().Err() != nil {
					return cmd.Context().Err()
				}
				if err != nil {
					bad = true
					con.Say("%v", err)
					continue
				}
				con.Say("%s: fine", ref)
			}
			if bad {
				return exit.ErrUnmet
			}
			return nil
		},
	}
	command.TrustFlag(cmd, &trust)
	return cmd
}

func newSchemaCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print the JSON Schema of scenario files, for editors",
		Long: `Prints the JSON Schema of scenario files. Editors that use the YAML language
server complete and check the file if it begins with

    # yaml-language-server: $schema=scenario.schema.json`,
		Example: `  ddsctl scenario schema > scenario.schema.json`,
		Args:    command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			text, err := script.Schema()
			if err != nil {
				return err
			}
			_, err = con.Stdout.Write(text)
			return err
		},
	}
}
