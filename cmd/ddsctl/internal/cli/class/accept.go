package class

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/scenarios/class"
)

func newAcceptCommand(con *console.Console) *cobra.Command {
	var data string
	var undo bool
	cmd := &cobra.Command{
		Use:   "accept STUDENT LAB/EXERCISE...",
		Short: "Count doubtful marks after you have checked them",
		Long: `The points of doubtful marks do not count. If you have looked at the evidence or
asked the student, this command makes them count. "ddsctl class export" shows
which marks are doubtful, and why.

` + instructorWords,
		Example: `  ddsctl class accept 'Ada Lovelace' join-barrier/straggler
  ddsctl class accept 'Ada Lovelace' join-barrier/straggler --undo`,
		Args: command.Positional(cobra.MinimumNArgs(2)),
		RunE: func(cmd *cobra.Command, args []string) error {
			return classAccept(cmd.Context(), con, data, args[0], args[1:], undo)
		},
	}
	dataFlag(cmd, &data)
	cmd.Flags().BoolVar(&undo, "undo", false, "do not count them any more")
	return cmd
}

func classAccept(ctx context.Context, con *console.Console, data, who string, exercises []string, undo bool) error {
	c, err := instructor(con, data)
	if err != nil {
		return err
	}
	defer c.Close()
	view, err := c.Roster(ctx)
	if err != nil {
		return err
	}
	row, err := named(view, who)
	if err != nil {
		return err
	}
	for _, name := range exercises {
		lab, id, single := strings.Cut(name, "/")
		if !single {
			return hint.Wrap(exit.Usagef("%q is not an exercise", name), "write it as LAB/EXERCISE, for example join-barrier/straggler")
		}
		change, words := c.Accept, "counts"
		if undo {
			change, words = c.Reject, "is no longer accepted"
		}
		if err := change(ctx, class.Acceptance{Student: row.ID, Lab: lab, Exercise: id}); err != nil {
			return forAssignments(err)
		}
		con.Say("%s: %s %s", row.Name, name, words)
	}
	return nil
}
