package class

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/plural"
)

type classExportOptions struct {
	gradebook.Request
	data, file, evidence string
}

func newExportCommand(con *console.Console) *cobra.Command {
	o := classExportOptions{Format: "json"}
	formats := gradebook.ChoiceNames()
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Export the grades for a spreadsheet, Moodle, Canvas or a script",
		Long: `Exports all grades, including every submission acknowledged so far.

  json, csv    each exercise of each student, with its evidence and verdict
  gradebook    one row per student and one column per assignment, as CSV
  xlsx         the same for Excel
  moodle       for Moodle: Grades, Import, CSV file
  canvas       for Canvas: Grades, Import

In the last four, work that is not due yet is left blank and excluded from totals.
--early includes it for the students who have started it. Your reasons and
comments from "ddsctl class mark" are in a last column, except for Canvas.

Finally, the command lists the students who need your attention, on stderr: points
that are withheld or unproved, work that is missing or that the last import has
made late, uploads that could not be used, source that lacks a file, and the
effects of editing a lab.

` + instructorWords,
		Example: `  ddsctl class export -o xlsx --file grades.xlsx
  ddsctl class export -o moodle --file moodle.csv
  ddsctl class export -o moodle --assignment week-1 --file week-1.csv
  ddsctl class export -o csv > grades.csv
  ddsctl class export --evidence ./evidence     also save what was recorded in the labs, as LAB/EXERCISE/STUDENT.json`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return classExport(cmd.Context(), con, o, cmd.Flags().Changed("output") || o.file != "")
		},
	}
	dataFlag(cmd, &o.data)
	cmd.Flags().StringVarP(&o.Format, "output", "o", o.Format, "output format: "+strings.Join(formats, ", "))
	cmd.Flags().StringVar(&o.file, "file", "", "write the grades to this file instead of printing them")
	cmd.Flags().StringVar(&o.evidence, "evidence", "",
		"folder to write the evidence to; grades are then printed only if -o is given")
	cmd.Flags().StringVar(&o.Assignment, "assignment", "", "export only this `assignment`, with its own total")
	cmd.Flags().BoolVar(&o.Early, "early", false, "also grade started work that is not due yet")
	complete := cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp)
	_ = cmd.RegisterFlagCompletionFunc("output", complete) // the flag exists
	return cmd
}

// classExport writes the evidence if a folder is given, and the marks unless only the evidence was asked for.
func classExport(ctx context.Context, con *console.Console, o classExportOptions, marksWanted bool) error {
	if err := o.Check(); err != nil {
		return exit.Usagef("%w", err)
	}
	if _, terminal := console.Terminal(con.Stdout); terminal && o.Format == "xlsx" && o.file == "" {
		return exit.Usagef("an Excel file cannot be shown in a terminal: add --file grades.xlsx")
	}
	if err := overwrite.CheckInputs("--file", o.file, serverFiles(o.data)...); err != nil {
		return err
	}
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	marks, err := c.Export(ctx)
	if err != nil {
		return err
	}
	assignments, err := c.Assignments(ctx)
	if err != nil {
		return err
	}
	if marks, err = o.Select(marks, assignments); err != nil {
		return err
	}

	if o.evidence != "" {
		if err := exportEvidence(ctx, con, c, marks, o.evidence); err != nil {
			return err
		}
	}
	if o.evidence == "" || marksWanted {
		if err := o.write(con, marks); err != nil {
			return err
		}
	}
	sayAttention(con, o.data, marks.ByReason)
	return nil
}

// write prints the marks, or writes them to their file.
func (o classExportOptions) write(con *console.Console, marks board.Export) error {
	file, err := o.File(marks)
	if err != nil {
		return err
	}

	if o.file == "" {
		_, err = con.Stdout.Write(file.Text)
	} else if err = writePrivate(o.file, file.Text); err == nil {
		con.Say("wrote the grades of %s to %s", plural.Count(file.Students, "student"), o.file)
	}
	if err != nil {
		return fmt.Errorf("write the grades: %w", err)
	}

	for _, note := range file.Notes {
		con.Say("%s", note)
	}
	return nil
}

// writePrivate writes a file that only the user can read, and creates its folder.
func writePrivate(file string, text []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return err
	}
	return overwrite.Put(file, 0o600, text)
}

func exportEvidence(ctx context.Context, con *console.Console, c *client.Client, marks board.Export, dir string) error {
	written := 0
	for _, m := range marks.Marks {
		if m.Evidence == "" {
			continue
		}
		if !class.ID(m.Lab) || !class.ID(m.Exercise) || !class.StudentID(m.Student) { // the names become part of a path
			return fmt.Errorf("the server sent the names %q, %q and %q, which cannot be used as a file name", m.Lab, m.Exercise, m.Student)
		}
		digests := map[string]string{m.Student + ".json": m.Evidence}
		if m.Later != nil && m.Later.Evidence != m.Evidence {
			digests[m.Student+".later.json"] = m.Later.Evidence
		}

		for name, digest := range digests {
			m.Evidence = digest
			text, err := c.Evidence(ctx, m)
			if err != nil {
				con.Say("could not get the evidence of %s for %s/%s: %v", m.Name, m.Lab, m.Exercise, err)
				continue
			}
			if err := writePrivate(filepath.Join(dir, m.Lab, m.Exercise, name), text); err != nil {
				return fmt.Errorf("write the evidence: %w", err)
			}
			written++
		}
	}
	con.Say("wrote %s to %s", plural.Count(written, "evidence file"), dir)
	return nil
}
