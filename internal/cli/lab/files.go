package lab

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

// labCopied is the JSON output of `ddsctl lab init`. It must stay compatible.
type labCopied struct {
	Dir   string   `json:"dir"`
	Files []string `json:"files"`
}

func newInitCommand(con *console.Console) *cobra.Command {
	var fromCompose, all bool
	cmd := &cobra.Command{
		Use:   "init LAB DIR | ./DIR | --from-compose FILE|DIR [NEWDIR]",
		Short: "Copy a lab into a folder of your own, or create a new one",
		Long: `Copies a lab from the catalogue, or from another folder, into a new or empty
folder. The copy is a lab of its own: edit its files, then start it with
"ddsctl lab up DIR".

To write a new lab, give only its folder, with a slash. You get a small,
complete lab with the name of that folder. docs/authors/write-a-lab.md explains it.

The answers to the exercises are sealed into the copy's lab.yaml. A copy from
the catalogue contains no other solutions either: the files of variants are left
out, and hints that cost points are sealed. --variant still works with the copy.
To adapt a lab for your class, make a complete copy, with --all.

With --from-compose, it turns an existing Compose project into a lab: it writes
a lab.yaml next to the Compose file. Kinds, links and traffic are guessed from
images, ports, depends_on and environment variables, and a comment explains each
guess. If you give NEWDIR, the project's folder is copied there first, and the
original stays unchanged.`,
		Example: `  ddsctl lab init sharded-redis ./mine
  ddsctl lab up ./mine
  ddsctl lab init ./labs/saga
  ddsctl lab init --from-compose ./shop
  ddsctl lab init --from-compose ./shop/prod.yaml ./my-lab`,
		Args: command.Positional(func(cmd *cobra.Command, args []string) error {
			if fromCompose {
				return cobra.RangeArgs(1, 2)(cmd, args)
			}
			if len(args) == 1 && workspace.LooksLikePath(args[0]) { // a word alone is a lab whose folder is missing
				return nil
			}
			return cobra.ExactArgs(2)(cmd, args)
		}),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
			if fromCompose && len(args) == 0 {
				return nil, cobra.ShellCompDirectiveDefault
			}
			if len(args) == 1 {
				return nil, cobra.ShellCompDirectiveFilterDirs
			}
			return command.CompleteSources(cmd, args, word)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if fromCompose {
				return labGuess(cmd.Context(), con, args)
			}
			if len(args) == 1 {
				return labNew(cmd.Context(), con, args[0])
			}
			return labInit(cmd.Context(), con, args[0], args[1], all)
		},
	}
	cmd.Flags().BoolVar(&fromCompose, "from-compose", false, "write a lab.yaml for an existing Compose project")
	cmd.Flags().BoolVar(&all, "all", false, "also copy the solutions: the files of variants, and answers and hints in plain text")
	command.Excludes(cmd, "from-compose", "all")
	command.FormatFlag(cmd, con)
	return cmd
}

func labGuess(ctx context.Context, con *console.Console, args []string) error {
	// Writing a lab.yaml runs nothing, so trust is not needed.
	options := labs.Options{Environment: workspace.Variables(), Trust: true}
	project := args[0]
	var files []string
	if len(args) == 2 {
		copied, err := labs.CopyForGuess(ctx, project, args[1], options)
		if err != nil {
			return err
		}
		project, files = args[1], copied
	}
	name, err := labs.InitFromCompose(ctx, project, options)
	if err != nil {
		return err
	}
	dir := filepath.Dir(name)
	if con.Format != output.Table {
		full, err := filepath.Abs(dir)
		if err != nil {
			return err
		}
		return con.Print(labCopied{full, append(files, filepath.Base(name))}, nil, nil)
	}
	for _, file := range files {
		con.Say("  %s", filepath.Join(dir, file))
	}
	if !workspace.LooksLikePath(dir) {
		dir = "./" + dir
	}
	con.Say("  %s\n\nread its comments and adjust it, then:\n  ddsctl lab lint %s\n  ddsctl lab up %[2]s",
		name, quote.Path(dir))
	return nil
}

func labInit(ctx context.Context, con *console.Console, ref, dir string, all bool) error {
	copyLab := labs.InitForLearner
	if all {
		copyLab = labs.Init
	}
	files, err := copyLab(ctx, handout.Resolve(ref), dir)
	if err != nil {
		return ifCopied(ctx, err, ref, dir)
	}
	return printCopy(con, dir, files)
}

func labNew(ctx context.Context, con *console.Console, dir string) error {
	files, err := initExample(ctx, dir)
	if err != nil {
		return err
	}
	return printCopy(con, dir, files)
}

// printCopy lists the files of a new folder, and the next commands.
func printCopy(con *console.Console, dir string, files []string) error {
	if con.Format != output.Table {
		full, err := filepath.Abs(dir)
		if err != nil {
			return err
		}
		return con.Print(labCopied{full, files}, nil, nil)
	}
	for _, file := range files {
		con.Say("  %s", filepath.Join(dir, file))
	}
	if !workspace.LooksLikePath(dir) {
		dir = "./" + dir // without a slash it would mean a lab of the catalogue
	}
	con.Say("\nedit the files, then:\n  ddsctl lab lint %s\n  ddsctl lab up %[1]s\n\n"+
		"if the lab is running already, `ddsctl lab apply %[1]s` updates it", quote.Path(dir))
	return nil
}

// ifCopied returns err, with the next step if dir already contains a copy of the lab.
func ifCopied(ctx context.Context, err error, ref, dir string) error {
	if !workspace.LooksLikePath(dir) {
		dir = "./" + dir
	}
	original, originalErr := workspace.Read(ctx, ref)
	copied, copyErr := workspace.Read(ctx, dir)
	if originalErr != nil || copyErr != nil || copied.Slug != original.Slug || copied.Source == original.Source {
		return err
	}
	return hint.Wrap(fmt.Errorf("%s is not empty: it already contains your copy of %s", dir, copied.Slug),
		"keep working in it: edit the files, and start them with `ddsctl lab up %s`. "+
			"For a fresh copy, choose a new folder", quote.Path(dir))
}

func newLintCommand(con *console.Console) *cobra.Command {
	var o workspace.Source
	strict := false
	cmd := &cobra.Command{
		Use:   "lint [LAB|DIR...]",
		Short: "Check a lab's files, with file, line and column of each problem",
		Long: `Checks everything that can be checked without running the lab: the Compose file
against the supported features, lab.yaml against its format, names against each
other, the headings of the guide, and incidents.yaml. Without a folder, it
checks the current one or, if that has no lab, the labs of the catalogue. Exits
with code 4 if it finds an error.

All profiles are checked, unless you choose some with --profile.`,
		Example: `  ddsctl lab lint ./mine
  ddsctl lab lint ./shop -f ./shop/compose.prod.yaml --env-file ./shop/prod.env
  ddsctl lab lint ./mine --strict      fail on warnings, too
  ddsctl lab lint ./mine -o json       for an editor or a CI job`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
		RunE: func(cmd *cobra.Command, args []string) error { return labLint(cmd.Context(), con, args, o, strict) },
	}
	command.ProjectFlags(cmd, &o)
	cmd.Flags().BoolVar(&o.Trust, "trust", false, "check the lab as --trust would run it: with access beyond its folder and its containers")
	cmd.Flags().BoolVar(&strict, "strict", false, "treat warnings as errors")
	command.FormatFlag(cmd, con)
	return cmd
}

func labLint(ctx context.Context, con *console.Console, dirs []string, o workspace.Source, strict bool) error {
	asked, err := o.LabOptions("", workspace.Variables())
	if err != nil {
		return err
	}
	options := labs.LintOptions{Open: asked,
		Expectation: func(text string) error { _, err := expect.Compile(text); return err },
		Condition:   func(text string) error { _, err := expect.CompileCondition(text); return err },
		Measure:     func(text string) error { _, err := expect.CompileValue(text); return err },
		Inject: func(words []string) error {
			spec, err := fault.Parse(words)
			if err != nil {
				return err
			}
			return spec.Validate()
		},
		Count: func(model, name string) error { return history.Model(model).Counted(name) }}
	findings := []labs.Finding{}
	if len(dirs) == 0 && len(o.Files) > 0 {
		dirs = []string{filepath.Dir(o.Files[0])}
	}
	if len(dirs) == 0 && inLabFolder() {
		dirs = []string{"."}
	}
	if len(dirs) == 0 {
		done := con.Waiting("the checks of all built-in labs")
		found, err := labs.LintCatalogue(ctx, options)
		done()
		if err != nil {
			return err
		}
		findings = append(findings, found...)
	}
	for _, dir := range dirs {
		found, err := labs.Lint(ctx, dir, options)
		if err != nil {
			return err
		}
		findings = slices.Concat(findings, found, lintIncidents(ctx, dir, asked), lintCurves(dir))
	}
	errors, warnings := 0, 0
	for _, f := range findings {
		if f.Severity == diag.Warning {
			warnings++
		} else {
			errors++
		}
	}
	if err := printFindings(con, findings); err != nil {
		return err
	}
	if errors > 0 || strict && warnings > 0 {
		con.Say("%s, %s in %s", plural.Count(errors, "error"), plural.Count(warnings, "warning"), lintSubject(dirs))
		return exit.Status(exit.Unmet)
	}
	if warnings > 0 {
		con.Say("no errors, %s in %s", plural.Count(warnings, "warning"), lintSubject(dirs))
	} else {
		con.Say("no problems found in %s", lintSubject(dirs))
	}
	return nil
}

// lintIncidents returns the problems of the cases in a lab's folder.
func lintIncidents(ctx context.Context, dir string, options labs.Options) []labs.Finding {
	if _, err := os.Stat(filepath.Join(dir, "incidents.yaml")); err != nil {
		return nil
	}
	found := cases.Lint(func(variant string) (*labs.Lab, error) {
		options.Variant, options.Inspect = variant, true
		return labs.Open(ctx, dir+string(filepath.Separator), options)
	})
	for i, f := range found {
		found[i].File = filepath.Join(dir, f.File)
	}
	return found
}

// printFindings prints the findings, for people with the line that each one refers to.
func printFindings(con *console.Console, findings []labs.Finding) error {
	if con.Format != output.Table {
		return con.Print(findings, nil, nil)
	}
	for _, f := range findings {
		style := lipgloss.NewStyle().Foreground(lipgloss.Red)
		if f.Severity == diag.Warning {
			style = style.Foreground(lipgloss.Yellow)
		}
		text := fmt.Sprintf("%s: %s: %s", f.Place(), con.Paint(string(f.Severity), style), f.Text)
		if f.Excerpt != "" {
			text += "\n" + f.Excerpt
		}
		con.Tell("%s", text)
	}
	return nil
}

func newSchemaCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print the JSON Schema of lab.yaml, for completion in editors",
		Long: `Prints the JSON Schema of lab.yaml. Editors that use the YAML language server
complete and check the file if it begins with

    # yaml-language-server: $schema=lab.schema.json`,
		Example: `  ddsctl lab schema > lab.schema.json`,
		Args:    command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			text, err := format.Schema()
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(con.Stdout, "%s\n", text)
			return err
		},
	}
}
