package class

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/intake"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

type classImportOptions struct {
	data, received                    string
	acceptFrom, assignments, students []string
	dryRun                            bool
}

func newImportCommand(con *console.Console) *cobra.Command {
	var o classImportOptions
	cmd := &cobra.Command{
		Use:   "import ARCHIVE|FOLDER|FILE...",
		Short: "Import the files that students have uploaded to your LMS",
		Long: `Imports the files written by "ddsctl class submit" from the ZIP archive that
Moodle, Canvas or Blackboard gives you, or from a folder. They are graded like
submissions to a server. Importing a file again changes nothing. Finally, the
command lists the students who need your attention. --dry-run also shows whose
grades would change.

A file is refused if it is damaged or from another class, or if the LMS names
another student as its sender. The other files are still imported, and the
command exits with code 4.

The student's own clock decides whether work is late. But once you have imported
the uploads for an assignment after its due date, new work for it is late.

--received sets the submission time for one assignment: if several are past due,
add --assignment. It also corrects work that is already imported, but moves it
to a later time only with --student. "--received clock" goes back to the
students' clocks.

` + instructorWords,
		Example: `  ddsctl class import submissions.zip --dry-run
  ddsctl class import submissions.zip
  ddsctl class import mailed.ddsctl --received '2027-01-15 17:30' --assignment week-1
  ddsctl class import submissions.zip --received clock --assignment week-1 --student 'Ada Lovelace'
  ddsctl class import submissions.zip --accept-from 'Ada King'`,
		Args: command.Positional(cobra.MinimumNArgs(1)),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveDefault
		},
		RunE: func(cmd *cobra.Command, args []string) error { return importWork(cmd.Context(), con, o, args) },
	}
	dataFlag(cmd, &o.data)
	flags := cmd.Flags()
	flags.BoolVar(&o.dryRun, "dry-run", false, "show what would be imported, and whose grades would change")
	flags.StringVar(&o.received, "received", "",
		"when the work was handed in: now, clock, or a time such as '2027-01-15 18:00' in this machine's zone")
	flags.StringArrayVar(&o.assignments, "assignment", nil, "`assignment` that --received applies to (may be repeated)")
	flags.StringArrayVar(&o.students, "student", nil,
		"`student` that --received applies to (may be repeated; default: all)")
	command.Needs(cmd, "assignment", "received")
	command.Needs(cmd, "student", "received")
	flags.StringArrayVar(&o.acceptFrom, "accept-from", nil,
		"import this sender's files even if they contain another student's work, "+
			"or Canvas marks them late (may be repeated)")
	command.FormatFlag(cmd, con)
	return cmd
}

func (o classImportOptions) decisions(now time.Time) (d intake.Options, err error) {
	d = intake.Options{Now: now, AcceptFrom: o.acceptFrom, Assignments: o.assignments}
	switch o.received {
	case "":
	case "clock":
		d.ByClock = true
	case "now":
		d.Received = now
	default:
		if d.Received, err = assign.Time(o.received, time.Local); err != nil {
			return d, exit.AsUsage(err)
		}
		if d.Received.After(now) {
			return d, exit.Usagef("--received %s is in the future", o.received)
		}
	}
	return d, nil
}

func importWork(ctx context.Context, con *console.Console, o classImportOptions, paths []string) error {
	if _, err := o.decisions(time.Now()); err != nil {
		return err
	}
	var files []intake.File
	for _, path := range paths {
		source, err := intake.Open(path)
		if err != nil {
			return err
		}
		defer source.Close()
		files = append(files, source.Files...)
	}
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	run := o.importInto
	if o.dryRun {
		run = func(ctx context.Context, c *client.Client, files []intake.File) (importReport, error) {
			return o.tryImport(ctx, con, c, files)
		}
	}
	report, err := run(ctx, c, files)
	if err != nil {
		return err
	}
	return report.print(con, o)
}

// planner returns the planner for an import into a class that has some grades.
func (o classImportOptions) planner(ctx context.Context, c *client.Client, now board.Export) (*intake.Planner, error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return nil, err
	}
	d, err := o.decisions(now.Time) // the class's clock also dates the instructor's other decisions
	if err != nil {
		return nil, err
	}
	if !d.Received.IsZero() && d.Received.Before(overview.Made) {
		return nil, exit.Usagef("--received %s is before the class was created", o.received)
	}
	for _, name := range o.assignments {
		if _, err := assign.Named(overview.Assignments, name); err != nil {
			return nil, err
		}
	}
	rows, err := board.View{Students: now.Students}.AllNamed(o.students)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		d.Students = append(d.Students, row.ID)
	}
	d.Marks = now.Marks
	return intake.NewPlanner(overview, d), nil
}

// importInto imports files into a class.
func (o classImportOptions) importInto(ctx context.Context, c *client.Client, files []intake.File,
) (r importReport, err error) {
	if r.before, err = c.Export(ctx); err != nil {
		return r, err
	}
	planner, err := o.planner(ctx, c, r.before)
	if err != nil {
		return r, err
	}
	if r.files, err = planner.Import(ctx, files, c.SubmitFor); err == nil {
		var notes class.ImportNotes
		notes, r.unknown = planner.Notes(r.files)
		err = c.Set(ctx, class.Settings{Notes: &notes})
	}
	if err == nil {
		r.after, err = c.Export(ctx)
	}
	if err != nil {
		return r, hint.Wrap(fmt.Errorf("import the files: %w", err), "run the command again; nothing counts twice")
	}
	r.ambiguous = planner.Ambiguous()
	return r, nil
}

// tryImport imports files into a copy of a class, so that it shows exactly what the import will do. It closes c.
func (o classImportOptions) tryImport(ctx context.Context, con *console.Console, c *client.Client,
	files []intake.File,
) (r importReport, err error) {
	var config host.Config
	if err := addIncidents(&config); err != nil {
		return r, err
	}

	err = host.OnCopy(ctx, c, config, func(copied *client.Client) (err error) {
		r, err = o.importInto(ctx, copied, files)
		return err
	})
	if errors.Is(err, host.ErrNoCopy) {
		con.Warn(err.Error())
		return o.listOnly(ctx, c, files)
	}
	return r, err
}

// listOnly returns what an import would do with each file, without grading anything.
func (o classImportOptions) listOnly(ctx context.Context, c *client.Client, files []intake.File,
) (r importReport, err error) {
	now, err := c.Export(ctx)
	if err != nil {
		return r, err
	}
	planner, err := o.planner(ctx, c, now)
	if err != nil {
		return r, err
	}
	discard := func(context.Context, string, class.Submission, time.Time) error { return nil }
	r.files, err = planner.Import(ctx, files, discard)
	return r, err
}
