package class

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/gradebook"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
)

type classExportOptions struct {
	data, format, file, evidence string
	assignment                   string
	early                        bool
}

// exportFormats lists the formats of `class export`: two with a line per mark, and those of the package gradebook.
func exportFormats() []string {
	names := []string{"json", "csv"}
	for _, f := range gradebook.Formats {
		names = append(names, f.Name)
	}
	return names
}

func newExportCommand(con *console.Console) *cobra.Command {
	o := classExportOptions{format: "json"}
	cmd := &cobra.Command{
		Use:   "export",
		Short: "Export the grades for a spreadsheet, Moodle, Canvas or a script",
		Long: `Exports all grades, including every submission acknowledged so far.

  json, csv    each exercise of each student, with its evidence and verdict
  gradebook    one row per student and one column per lab, as CSV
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
	cmd.Flags().StringVarP(&o.format, "output", "o", o.format, "output format: "+strings.Join(exportFormats(), ", "))
	cmd.Flags().StringVar(&o.file, "file", "", "write the grades to this file instead of printing them")
	cmd.Flags().StringVar(&o.evidence, "evidence", "",
		"folder to write the evidence to; grades are then printed only if -o is given")
	cmd.Flags().StringVar(&o.assignment, "assignment", "", "export only this `assignment`, with its own total")
	cmd.Flags().BoolVar(&o.early, "early", false, "also grade started work that is not due yet")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(exportFormats(), cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	return cmd
}

// classExport writes the evidence if a folder is given, and the marks unless only the evidence was asked for.
func classExport(ctx context.Context, con *console.Console, o classExportOptions, marksWanted bool) error {
	if !slices.Contains(exportFormats(), o.format) {
		return exit.Usagef("unknown format %q: use one of %s", o.format, strings.Join(exportFormats(), ", "))
	}
	if _, terminal := console.Terminal(con.Stdout); terminal && o.format == "xlsx" && o.file == "" {
		return exit.Usagef("an Excel file cannot be shown in a terminal: add --file grades.xlsx")
	}
	if o.assignment != "" && o.format == "json" {
		return exit.Usagef("--assignment needs another format, such as -o moodle; in JSON, each grade names its own")
	}
	if err := overwrite.Check("--file", o.file, serverFiles(o.data)...); err != nil {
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
	if o.assignment != "" {
		overview, err := c.Overview(ctx)
		if err != nil {
			return err
		}
		if marks, err = gradebook.OnlyAssignment(marks, overview, o.assignment); err != nil {
			return err
		}
	}
	if o.early {
		marks.NotDue = slices.DeleteFunc(marks.NotDue, func(p board.Part) bool { return p.Started })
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
	if o.file == "" {
		return writeMarks(con, con.Stdout, o.format, marks)
	}
	var text bytes.Buffer
	if err := writeMarks(con, &text, o.format, marks); err != nil {
		return err
	}
	if err := client.WritePrivate(o.file, text.Bytes()); err != nil {
		return fmt.Errorf("write the grades: %w", err)
	}
	con.Say("wrote the grades of %s to %s", plural.Count(len(marks.Students), "student"), o.file)
	return nil
}

func writeMarks(con *console.Console, w io.Writer, format string, marks board.Export) error {
	switch format {
	case "json":
		return output.Print(w, output.JSON, marks, output.Rows{})
	case "csv":
		return marks.CSV(w)
	}
	f, _ := gradebook.Find(format)
	missing, err := f.Write(w, marks)
	if errors.Is(err, gradebook.ErrNobody) {
		return hint.Wrap(err, "import a list of students with `ddsctl class roster --import FILE`, or use -o gradebook")
	}
	if err != nil {
		return err
	}
	if len(missing) > 0 {
		con.Say("left out, because the file would not identify them: %s", strings.Join(missing, ", "))
	}
	for _, note := range f.Notes(marks) {
		con.Say("%s", note)
	}
	return nil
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
			if err := client.WritePrivate(filepath.Join(dir, m.Lab, m.Exercise, name), text); err != nil {
				return fmt.Errorf("write the evidence: %w", err)
			}
			written++
		}
	}
	con.Say("wrote %s to %s", plural.Count(written, "evidence file"), dir)
	return nil
}
