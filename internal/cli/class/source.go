package class

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/source"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

type classSourceOptions struct {
	data, dir     string
	student, what string
	all, diff     bool
}

func newSourceCommand(con *console.Console) *cobra.Command {
	var o classSourceOptions
	cmd := &cobra.Command{
		Use:   "source {STUDENT | --all} {LAB[/EXERCISE] | ASSIGNMENT}",
		Short: "Show the code that students have submitted",
		Long: `Prints the files that have earned a student's grade in a task, a stage of
"ddsctl implement" or a round of "ddsctl design", with the time at which they
count. A later version follows with its own time. If the student has not passed,
it prints the last attempt. For a lab or an assignment, it prints each task, the
stage or round that the student passed last, and a newer one that has not passed.

--dir writes the files to DIR/STUDENT/LAB/EXERCISE instead, and adds +later or
+not-passed to that name. Control characters in the files, and special characters
in their names, are replaced.

` + instructorWords,
		Example: `  ddsctl class source 'Ada Lovelace' implement-etcd-locks
  ddsctl class source 'Ada Lovelace' etcd-locks/fence-it --diff
  ddsctl class source --all week-1 --dir ./solutions`,
		Args: command.Positional(cobra.RangeArgs(1, 2)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.all != (len(args) == 1) {
				return exit.Usagef("name either one student or --all, and then the lab or the assignment")
			}
			o.student, o.what = args[0], args[len(args)-1]
			return classSource(cmd.Context(), con, o)
		},
	}
	dataFlag(cmd, &o.data)
	cmd.Flags().BoolVar(&o.all, "all", false, "all students of the class, instead of the named one")
	cmd.Flags().BoolVar(&o.diff, "diff", false, "show the changes to the files that students start with")
	cmd.Flags().StringVar(&o.dir, "dir", "", "write the files to this new or empty `folder`")
	return cmd
}

func classSource(ctx context.Context, con *console.Console, o classSourceOptions) error {
	if err := requireEmpty(o.dir); err != nil {
		return err
	}
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	grades, err := c.Export(ctx)
	if err != nil {
		return err
	}

	students, none := grades.Students, "nobody has submitted source"
	if !o.all {
		row, err := findStudent(ctx, c, o.student)
		if err != nil {
			return err
		}
		students, none = []board.Row{row}, row.Name+" has submitted no source"
	}

	found, without, err := source.Find(ctx, con, c, grades,
		source.Query{Students: students, What: o.what, Diff: o.diff})
	if err != nil {
		return err
	}

	if len(found) == 0 {
		return hint.Wrap(fmt.Errorf("%s for %s", none, o.what), "it comes with each task with files, stage or round "+
			"that a student checks; `ddsctl class export -o csv` lists what was tried")
	}
	if len(without) > 0 {
		defer con.Say("no source from: %s", strings.Join(without, ", "))
	}
	if o.dir != "" {
		return source.Write(con, o.dir, found, o.diff)
	}
	return source.Print(con, found, o.diff)
}

// requireEmpty returns an error if a folder has files, which may have the instructor's comments. dir may be "".
func requireEmpty(dir string) error {
	switch entries, err := os.ReadDir(dir); {
	case dir == "", errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return exit.Usagef("--dir needs a new or empty folder: %w", err)
	case len(entries) > 0:
		return exit.Usagef("%s is not empty: name a new or empty folder for --dir", quote.Path(dir))
	}
	return nil
}
