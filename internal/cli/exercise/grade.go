package exercise

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// grading is the JSON output of `ddsctl exercise grade` for one file. It must stay compatible.
type grading struct {
	File string `json:"file"`
	Lab  string `json:"lab"`
	exercise.Result
}

func newGradeCommand(con *console.Console) *cobra.Command {
	var lab string
	cmd := &cobra.Command{
		Use:   "grade EVIDENCE...",
		Short: "Regrade recorded evidence without a lab",
		Long: `Regrades attempts from their evidence: the measurements, command output and
client histories that were recorded at the time. No lab has to run.

The evidence files are in ddsctl/progress/evidence below XDG_STATE_HOME, or come
from "ddsctl class export --evidence". They are graded with the exercises of the
catalogue, or with those in the --lab folder, whose tolerances and checks may have
changed since. Exits with code 4 if an attempt does not pass.`,
		Example: `  ddsctl exercise grade ./evidence/etcd-cluster/faster/*.json
  ddsctl exercise grade attempt.json --lab ./mine`,
		Args: command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error { return exerciseGrade(cmd.Context(), con, args, lab) },
	}
	exerciseLabFlag(cmd, &lab)
	cmd.Flags().Lookup("lab").Usage = "lab or folder whose exercises are used for grading (default: the lab named in the evidence)"
	command.FormatFlag(cmd, con)
	return cmd
}

func exerciseGrade(ctx context.Context, con *console.Console, files []string, name string) error {
	opened := map[string]*labs.Lab{}
	gradings, rows, passed := []grading{}, [][]string{}, true
	for _, file := range files {
		evidence, err := readEvidence(file)
		if err != nil {
			return err
		}
		ref := cmp.Or(name, evidence.Lab)
		if opened[ref] == nil {
			opened[ref], err = workspace.Read(ctx, ref)
		}
		if name == "" && evidence.LabVersion != "" && (err != nil || opened[ref].ClassVersion() != evidence.LabVersion) {
			return hint.Wrap(fmt.Errorf("%s is from version %s of a class's own lab %s", file, evidence.LabVersion, ref), "name the lab's folder with --lab")
		}
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		l := &grader.Lab{Lab: opened[ref]}
		if l.Format == nil {
			return fmt.Errorf("%s: %s has no exercises", file, l.Slug)
		}
		ex, err := l.Find(evidence.Exercise)
		if err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
		g := grading{file, l.Slug, exercise.Grade(ex, evidence)}
		gradings, passed = append(gradings, g), passed && g.Passed()
		why := ""
		for _, c := range g.Checks {
			if c.Why != "" {
				why = c.Why
			}
		}
		rows = append(rows, []string{file, g.Lab, g.Exercise, string(g.Verdict), fmt.Sprintf("%s of %d", console.Points(g.Points), g.Worth), why})
	}
	header := []string{"FILE", "LAB", "EXERCISE", "VERDICT", "POINTS", "WHY"}
	if err := con.Print(gradings, header, rows, "LAB"); err != nil {
		return err
	}
	return exit.UnmetUnless(passed)
}

func readEvidence(file string) (e exercise.Evidence, err error) {
	text, err := userfile.Read(file, userfile.Data)
	if err != nil {
		return e, fmt.Errorf("read the evidence: %w", err)
	}
	if err := json.Unmarshal(text, &e); err != nil || e.Exercise == "" {
		return e, hint.Wrap(fmt.Errorf("%s is not an evidence file", file), "`ddsctl class export --evidence DIR` writes the evidence that a class submitted")
	}
	if e.Version > exercise.EvidenceVersion {
		return e, fmt.Errorf("%s has evidence format version %d, and this ddsctl supports versions up to %d: install a newer ddsctl", file, e.Version, exercise.EvidenceVersion)
	}
	return e, nil
}
