package class

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/settle"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/plural"
)

type classAcceptOptions struct {
	grading
	whom
	exercises           []string
	assignments         []string
	undo, withoutUpload bool
}

func newAcceptCommand(con *console.Console) *cobra.Command {
	var o classAcceptOptions
	cmd := &cobra.Command{
		Use:   "accept STUDENT... [LAB/EXERCISE]...",
		Short: "Count doubtful grades after you have checked them",
		Long: `A grade is doubtful if the measurements that the student submitted (the evidence)
do not confirm it. Its points do not count. If you have looked at the evidence or
asked the student, this command makes them count. "ddsctl class export" shows
which grades are doubtful, and why.

It also confirms a grade that the export lists for another reason, without changing
its points. It does not cover what the student hands in afterwards.

` + instructorWords,
		Example: `  ddsctl class accept 'Ada Lovelace' join-barrier/straggler
  ddsctl class accept 'Ada Lovelace' join-barrier/straggler --undo
  ddsctl class accept 'Ada Lovelace' --without-upload
  ddsctl class accept 'Ada Lovelace' 'Grace Hopper' --assignment week-1`,
		Args: command.Positional(cobra.ArbitraryArgs),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.parse(args); err != nil {
				return err
			}
			return o.run(cmd.Context(), con, func(con *console.Console, c *client.Client, before board.Export) error {
				return o.accept(cmd.Context(), con, c, before)
			})
		},
	}
	o.addFlags(cmd)
	o.addAllFlag(cmd)
	cmd.Flags().BoolVar(&o.undo, "undo", false, "stop counting these grades")
	cmd.Flags().BoolVar(&o.withoutUpload, "without-upload", false,
		"grade the student without the unusable upload, and stop listing it")
	cmd.Flags().StringArrayVar(&o.assignments, "assignment", nil,
		"stop listing the late or missing work in this `assignment` (may be repeated); its points stay as they are")
	return cmd
}

func (o *classAcceptOptions) parse(args []string) (err error) {
	o.assignments = withoutEmpty(o.assignments)
	switch {
	case len(args) == 0 && !o.all:
		return exit.Usagef("the student is missing: name one or several, or add --all")
	case len(o.assignments) > 0 && (o.undo || o.withoutUpload):
		return exit.Usagef("--assignment cannot be combined with --undo or --without-upload")
	case len(o.assignments) == 0 && !o.withoutUpload:
		if o.exercises, err = o.take(args); err != nil {
			return err
		}
		return checkExercises(o.exercises)
	case o.all && len(args) > 0:
		return exit.Usagef("unexpected argument %q", args[0])
	}
	o.names = args
	return nil
}

func (o classAcceptOptions) accept(ctx context.Context, con *console.Console, c *client.Client,
	before board.Export,
) error {
	rows, err := o.among(ctx, c, before)
	switch {
	case err != nil:
		return err
	case len(o.exercises) > 0:
		return o.acceptExercises(ctx, con, c, rows)
	}

	request := settle.Request{
		Students: rows, IsEverybody: o.all, Assignments: o.assignments, WithoutUpload: o.withoutUpload, Undo: o.undo,
	}
	settled, err := request.Apply(ctx, c, before.Attention)
	if err != nil {
		return err
	}

	var names []string
	for _, row := range settled {
		names = append(names, row.Label())
	}
	state := "no longer listed"
	if o.undo {
		state = "listed again"
	}
	con.Say("%s: %s", state, cmp.Or(strings.Join(names, ", "), "nobody"))
	return nil
}

func (o classAcceptOptions) acceptExercises(ctx context.Context, con *console.Console, c *client.Client,
	rows []board.Row,
) error {
	change := c.Accept
	if o.undo {
		change = c.Reject
	}
	for _, name := range o.exercises {
		for _, row := range rows {
			if err := change(ctx, class.AcceptanceOf(row.ID, name)); err != nil {
				return err
			}
		}
		switch {
		case len(rows) == 1 && o.undo:
			con.Say("%s: %s is no longer accepted", rows[0].Label(), name)
		case o.undo:
			con.Say("%s is no longer accepted for %s", name, plural.Count(len(rows), "student"))
		case len(rows) != 1:
			con.Say("%s is accepted for %s", name, plural.Count(len(rows), "student"))
		default:
			if err := sayAccepted(ctx, con, c, rows[0], name); err != nil {
				return err
			}
		}
	}
	return nil
}

func sayAccepted(ctx context.Context, con *console.Console, c *client.Client, row board.Row, exercise string) error {
	a := class.AcceptanceOf(row.ID, exercise)
	m, err := markOf(ctx, c, row, a.Lab, a.Exercise)
	if err != nil {
		return err
	}
	sayMark(con, m)
	switch {
	case m.Late:
		con.Say("it stays late; `ddsctl class assign --extend` gives more time")
	case !m.Judged.Doubtful() && m.Unproved == "":
		con.Say("it is not doubtful; to change its points, use `ddsctl class mark` or `ddsctl class regrade`")
	}
	return nil
}
