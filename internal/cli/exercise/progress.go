package exercise

import (
	"context"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// progressEntry is a lab in the JSON output of `ddsctl exercise progress`. It must stay compatible.
type progressEntry struct {
	Lab      string  `json:"lab"`
	Passed   int     `json:"passed"`
	Of       int     `json:"of"`
	Points   float64 `json:"points"`
	Worth    int     `json:"worth"`
	Attempts int     `json:"attempts"`
}

func newProgressCommand(con *console.Console) *cobra.Command {
	var reset bool
	cmd := &cobra.Command{
		Use:   "progress [LAB]",
		Short: "Show your progress in all labs",
		Example: `  ddsctl exercise progress
  ddsctl exercise progress sharded-redis --reset     start that lab over`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			store := progress.New("", nil)
			if reset {
				if len(args) == 0 {
					return exit.Usagef("--reset needs the name of a lab")
				}
				return store.Reset(args[0], "")
			}
			names, err := store.Labs()
			if err != nil {
				return err
			}
			if len(args) == 1 {
				names = args
			}
			entries, rows := []progressEntry{}, [][]string{}
			for _, name := range names {
				entry, err := progressOf(cmd.Context(), store, name)
				if err != nil {
					con.Say("%v", err)
					continue
				}
				entries = append(entries, entry)
				rows = append(rows, []string{entry.Lab, fmt.Sprintf("%d of %d", entry.Passed, entry.Of), fmt.Sprintf("%s of %d", console.Points(entry.Points), entry.Worth), fmt.Sprint(entry.Attempts)})
			}
			if len(entries) == 0 && con.Format == output.Table {
				con.Say("no exercises tried yet; start with `ddsctl exercise list sharded-redis`")
				return nil
			}
			return con.Print(entries, []string{"LAB", "PASSED", "POINTS", "ATTEMPTS"}, rows)
		},
	}
	cmd.Flags().BoolVar(&reset, "reset", false, "delete your progress in the lab")
	command.FormatFlag(cmd, con)
	command.LabArgument(cmd)
	return cmd
}

// progressOf summarizes the progress in a lab. If the lab is no longer in the catalogue, the summary only covers
// exercises that were tried.
func progressOf(ctx context.Context, store progress.Store, name string) (progressEntry, error) {
	done, err := store.Load(name)
	if err != nil {
		return progressEntry{}, err
	}
	entry := progressEntry{Lab: name}
	for _, e := range done.Exercises {
		entry.Attempts += len(e.Attempts)
		entry.Points += e.Best
		if e.Passed != nil {
			entry.Passed++
		}
	}
	entry.Of = len(done.Exercises)
	if exercises := member.ExercisesOf(ctx, name); len(exercises) > 0 {
		total := score.For(name, "").Sum(exercises, done)
		entry.Of = len(exercises)
		entry.Passed = total.Passed
		entry.Points = total.Points
		entry.Worth = total.Worth
	}
	return entry, nil
}

func newExportCommand(ws *workspace.Workspace) *cobra.Command {
	kind := "json"
	cmd := &cobra.Command{
		Use:   "export [LAB]",
		Short: "Export your points in a lab as JSON, CSV or JUnit",
		Example: `  ddsctl exercise export sharded-redis -o csv
  ddsctl exercise export -o junit      for a CI job
  ddsctl exercise export -o github     for the grading reporter of GitHub Classroom, which is being retired`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			if !slices.Contains([]string{"json", "csv", "junit", "github"}, kind) {
				return exit.Usagef("unknown format %q: use json, csv, junit or github", kind)
			}
			l, err := grader.Open(cmd.Context(), ws, strings.Join(args, ""))
			if err != nil {
				return err
			}
			return export(ws.Console, l, kind)
		},
	}
	cmd.Flags().StringVarP(&kind, "output", "o", kind, "output format: json, csv, junit or github")
	command.LabArgument(cmd)
	return cmd
}

// githubResult is the format that GitHub Classroom's grading reporter expects from a test runner. The reporter
// reads it in base64 from the variable ID_RESULTS, for the runner ID.
type githubResult struct {
	Version  int          `json:"version"`
	Status   string       `json:"status"` // pass, fail
	MaxScore int          `json:"max_score"`
	Tests    []githubTest `json:"tests"`
}

type githubTest struct {
	Name    string  `json:"name"`
	Status  string  `json:"status"`
	Score   float64 `json:"score"`
	Message string  `json:"message"`
}

func export(con *console.Console, l *grader.Lab, kind string) error {
	var entries []grader.Entry
	for _, e := range l.Format.Exercises {
		entries = append(entries, l.Entry(e))
	}
	switch kind {
	case "csv":
		w := csv.NewWriter(con.Stdout)
		_ = w.Write([]string{"lab", "exercise", "kind", "state", "points", "worth", "attempts", "hints"})
		for _, e := range entries {
			_ = w.Write([]string{e.Lab, e.ID, e.Kind, e.State, console.Points(e.Points), fmt.Sprint(e.Worth), fmt.Sprint(e.Attempts), fmt.Sprint(e.Hints)})
		}
		w.Flush()
		return w.Error()
	case "junit":
		run := record.Record{Scenario: "exercises", Lab: l.Slug}
		for _, e := range entries {
			result := expect.Result{Text: e.ID, Verdict: expect.Fails, Expected: fmt.Sprintf("%d points", e.Worth), Measured: console.Points(e.Points) + " points"}
			if e.State == "passed" {
				result.Verdict = expect.Holds
			}
			run.Expectations = append(run.Expectations, result)
		}
		return record.JUnit(con.Stdout, []record.Record{run})
	case "github":
		result := githubResult{Version: 1, Status: "pass", Tests: []githubTest{}}
		for _, e := range entries {
			test := githubTest{Name: e.ID, Status: "pass", Score: e.Points, Message: e.Title}
			if e.State != "passed" {
				test.Status, result.Status = "fail", "fail"
			}
			result.MaxScore += e.Worth
			result.Tests = append(result.Tests, test)
		}
		return output.Print(con.Stdout, output.JSON, result, output.Rows{})
	default:
		return output.Print(con.Stdout, output.JSON, entries, output.Rows{})
	}
}
