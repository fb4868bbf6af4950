package class

import (
	"context"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/class/roster"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

type classRosterOptions struct {
	grading
	match, create                string
	files, remove, reset, rename []string
	drop, readmit                []string
	merge, unmerge               []string
	yes                          bool
}

func newRosterCommand(con *console.Console) *cobra.Command {
	var o classRosterOptions
	cmd := &cobra.Command{
		Use:   "roster",
		Short: "Show the students' progress; import, rename or remove students",
		Long: `Shows the same progress as the class page.

--import adds the students on a list to the class and updates those already
enrolled. The list is a CSV or .xlsx file from your university or LMS. It needs
a name column. It can also have the student number, the login, the email address
and the groups.

Students are matched by number, login or email address, and otherwise by name.
If a line cannot be used, or could refer to two different students, the import
changes nothing. Then correct the list, or name the column that you trust with
--match: grades stay with that column, and the other values are corrected.

Each flag that names a student or a file can be repeated.

` + instructorWords,
		Example: `  ddsctl class roster
  ddsctl class roster --import students.csv --class 'Distributed systems'
  ddsctl class roster --import students.csv --dry-run      show what would change
  ddsctl class roster --import students.csv
  ddsctl class roster --import students.csv --match email  correct numbers and names
  ddsctl class roster --rename 'Ada Byron' 'Ada Lovelace'
  ddsctl class roster --merge 'A. Lovelace' 'Ada Lovelace' count the work of the first for the second
  ddsctl class roster --drop 'Ada Lovelace'       leave the student out, and keep the work
  ddsctl class roster --reset 'Ada Lovelace'      print a new secret, and let the personal link work once more
  ddsctl class roster --remove 'Ada Lovelace'     delete the student and all submissions`,
		Args: command.Positional(cobra.ArbitraryArgs),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.check(args); err != nil {
				return err
			}
			return classRoster(cmd.Context(), con, o, args)
		},
	}
	o.addFlags(cmd)
	list := func(to *[]string, name, usage string) { cmd.Flags().StringArrayVar(to, name, nil, usage) }
	list(&o.files, "import", "add or update the students of a CSV or .xlsx `file` (- for standard input)")
	list(&o.rename, "rename", "rename a `student` (name, number or ID); the new name follows")
	list(&o.merge, "merge", "merge a duplicate `record` (name, number or ID); the student to keep follows")
	list(&o.unmerge, "unmerge", "undo the merge of a `record` (name or ID)")
	list(&o.drop, "drop", "leave a `student` out of the roster and the exports, and keep the work")
	list(&o.readmit, "readmit", "bring a dropped `student` back")
	list(&o.remove, "remove", "remove a `student` (name, number or ID) and everything they submitted")
	list(&o.reset, "reset", "create a new secret for a `student` (name, number or ID)")
	flags := cmd.Flags()
	flags.StringVar(&o.create, "class", "", "with --import: create a class with this name, if there is none yet")
	command.Needs(cmd, "class", "import")
	flags.StringVar(&o.match, "match", "",
		"with --import: the `column` to trust if the columns disagree: "+strings.Join(roster.Columns(), ", "))
	flags.BoolVar(&o.yes, "yes", false, "with --remove: do not ask for confirmation")
	command.Needs(cmd, "yes", "remove")
	command.Needs(cmd, "match", "import")
	command.FormatFlag(cmd, con)
	return cmd
}

// check returns an error if the flags and arguments do not fit together. An empty value counts as none.
func (o *classRosterOptions) check(args []string) error {
	actions := 0
	for _, given := range []*[]string{
		&o.files, &o.rename, &o.merge, &o.unmerge, &o.drop, &o.readmit, &o.remove, &o.reset,
	} {
		if *given = withoutEmpty(*given); len(*given) > 0 {
			actions++
		}
	}
	pairs := len(o.rename) + len(o.merge)
	switch {
	case actions > 1:
		return exit.Usagef("use only one of --import, --rename, --merge, --unmerge, --drop, --readmit, " +
			"--reset and --remove")
	case len(args) < len(o.rename):
		return exit.Usagef("the new name is missing: ddsctl class roster --rename 'OLD NAME' 'NEW NAME'")
	case len(args) < len(o.merge):
		return exit.Usagef("the student to keep is missing: ddsctl class roster --merge 'DUPLICATE' 'STUDENT'")
	case len(args) > pairs:
		return exit.Usagef("unexpected argument %q", args[pairs])
	case o.dryRun && len(o.files) == 0 && !o.movesGrades():
		return exit.Usagef("--dry-run needs --import FILE, --merge, --unmerge, --drop, --readmit or --remove")
	case o.match != "" && !slices.Contains(roster.Columns(), o.match):
		return exit.Usagef("--match takes one of %s, not %q", strings.Join(roster.Columns(), ", "), o.match)
	}
	return nil
}

// movesGrades reports whether the options move work between students, or into or out of the exports.
func (o classRosterOptions) movesGrades() bool {
	return len(o.merge)+len(o.unmerge)+len(o.drop)+len(o.readmit)+len(o.remove) > 0
}

func withoutEmpty(values []string) []string {
	return slices.DeleteFunc(values, func(value string) bool { return value == "" })
}

func classRoster(ctx context.Context, con *console.Console, o classRosterOptions, args []string) error {
	// A file with mistakes needs no server.
	list, err := stoppable.Call(ctx, func() (rosterFile, error) { return readRosters(con, o.files) })
	if err != nil {
		return err
	}
	config := host.Config{Data: o.data}
	if len(o.files) > 0 {
		config.Name = o.create
	}
	voice := con
	if o.dryRun && config.Name != "" && !mayHaveClass(o.data) {
		if config.Data, err = os.MkdirTemp("", "ddsctl-class-"); err != nil {
			return err
		}
		defer func() { _ = os.RemoveAll(config.Data) }()
		con.Say("would create the class %s in %s", config.Name, o.data)
		voice = con.Muted()
	}
	c, err := openClass(ctx, voice, config)
	if err != nil {
		return err
	}
	defer c.Close()
	do := func(con *console.Console, c *client.Client, _ board.Export) error {
		return changeRoster(ctx, con, c, o, args)
	}
	switch {
	case len(o.files) > 0:
		return importRoster(ctx, con, c, list, o)
	case o.movesGrades():
		return o.apply(ctx, con, c, do)
	}
	return do(con, c, board.Export{})
}

// changeRoster makes the change that the options ask for, or prints the roster.
func changeRoster(ctx context.Context, con *console.Console, c *client.Client, o classRosterOptions,
	args []string,
) error {
	view, err := c.Roster(ctx)
	if err != nil {
		return err
	}
	change := rosterChange{con, c, view, o.yes || o.dryRun}
	switch {
	case len(o.rename) > 0:
		return change.rename(ctx, o.rename, args)
	case len(o.merge) > 0:
		return change.merge(ctx, o.merge, args)
	case len(o.unmerge) > 0:
		return change.unmerge(ctx, o.unmerge)
	case len(o.drop) > 0:
		return change.drop(ctx, o.drop)
	case len(o.readmit) > 0:
		return change.readmit(ctx, o.readmit)
	case len(o.reset) > 0:
		return change.reset(ctx, o.reset)
	case len(o.remove) > 0:
		return change.remove(ctx, o.remove)
	}
	return printRoster(con, view)
}

// findStudent is like View.Named, for the roster that the server has now.
func findStudent(ctx context.Context, c *client.Client, who string) (board.Row, error) {
	view, err := c.Roster(ctx)
	if err != nil {
		return board.Row{}, err
	}
	return view.Named(who)
}

// maxStuck is the number of stuck students that `class roster` names.
const maxStuck = 10

// sayStuck names the students who need help, those with the latest try first.
func sayStuck(con *console.Console, list []board.Stuck) {
	for _, s := range list[:min(maxStuck, len(list))] {
		con.Say("stuck: %s in %s of %s, %d tries in %s, the last one %s ago", s.Label(), s.Exercise, s.Lab,
			s.Tries, output.Age(s.Last.Sub(s.Since)), output.Age(time.Since(s.Last)))
	}
	if more := len(list) - maxStuck; more > 0 {
		con.Say("and %d more; -o json lists all", more)
	}
}
