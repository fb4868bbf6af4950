package class

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

type classRegradeOptions struct {
	class.RegradeRequest
	data string
	yes  bool
}

func newRegradeCommand(con *console.Console) *cobra.Command {
	var o classRegradeOptions
	cmd := &cobra.Command{
		Use:   "regrade LAB[/EXERCISE]...",
		Short: "Regrade the stored answers with a corrected answer key",
		Long: `Correct the key in your lab and restart the server with --labs. Without a
server, run "ddsctl class assign --labs FOLDER". This command then grades all
answers to its multiple-choice questions as if the key had always been right,
under the assignment's rules. That includes answers that arrive later. A wrong
number becomes right if it is within the new tolerance of the one in your
answers file.

It shows who gains and who loses, and asks before it changes grades. A script
needs --yes.

It refuses if the choices have changed so that a stored answer would refer to a
different choice. To accept several choices, write a list: answer: [b, c].

--undo takes back the last regrading, and changes nothing if you repeat it. To
undo the one before it too, add the --id that the repeated command prints.

` + instructorWords,
		Example: `  ddsctl class regrade join-barrier/straggler --dry-run     show who gains and loses
  ddsctl class regrade join-barrier/straggler
  ddsctl class regrade join-barrier/straggler --undo`,
		Args:              command.Positional(cobra.MinimumNArgs(1)),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("id") && (!o.Undo || o.ID == "") {
				return exit.Usagef("--id names a regrading to take back: use --undo --id ID")
			}
			o.Exercises = args
			return classRegrade(cmd.Context(), con, o)
		},
	}
	dataFlag(cmd, &o.data)
	cmd.Flags().BoolVar(&o.DryRun, "dry-run", false, "only show what would change")
	cmd.Flags().BoolVar(&o.Undo, "undo", false, "undo the last regrading")
	cmd.Flags().StringVar(&o.ID, "id", "", "with --undo, the `ID` of the regrading to undo")
	cmd.Flags().BoolVar(&o.yes, "yes", false, "do not ask for confirmation")
	command.Excludes(cmd, "dry-run", "yes")
	command.FormatFlag(cmd, con)
	return cmd
}

func classRegrade(ctx context.Context, con *console.Console, o classRegradeOptions) error {
	c, err := instructor(ctx, con, o.data)
	if err != nil {
		return err
	}
	defer c.Close()
	ask := !o.yes && !o.DryRun
	first := o.RegradeRequest
	first.DryRun = o.DryRun || ask
	report, err := c.Regrade(ctx, first)
	if err != nil {
		return err
	}
	if err := printRegraded(con, report, o.Undo); err != nil {
		return err
	}
	if o.DryRun {
		con.Say("%s; nothing was changed yet", gainsAndLosses(report))
		return nil
	}
	if ask {
		agreed, err := con.Confirm(ctx, gainsAndLosses(report)+"; continue?", "add --yes to change the grades")
		if err != nil || !agreed {
			return err
		}
		if report, err = c.Regrade(ctx, o.RegradeRequest); err != nil {
			return err
		}
	}
	switch {
	case o.Undo:
		con.Say("the regrading is undone: %s", gainsAndLosses(report))
	case report.ID == "":
		con.Say("graded again: %s", gainsAndLosses(report))
	default:
		con.Say("graded again: %s; to take it back: ddsctl class regrade %s --undo --id %s",
			gainsAndLosses(report), quote.Words(o.Exercises...), report.ID)
	}
	return nil
}

func printRegraded(con *console.Console, report class.Regraded, undo bool) error {
	var rows [][]string
	for _, c := range report.Changes {
		of := fmt.Sprintf(" of %d", c.Worth)
		change := console.Points(c.After - c.Before)
		if c.After > c.Before {
			change = "+" + change
		}
		before, after := console.Points(c.Before)+of, console.Points(c.After)+of
		rows = append(rows, []string{c.Name, c.Lab + "/" + c.Exercise, before, after, change})
	}
	if len(rows) > 0 || con.Format != output.Table {
		if err := con.Print(report, []string{"STUDENT", "EXERCISE", "BEFORE", "AFTER", "CHANGE"}, rows); err != nil {
			return err
		}
	}
	if len(rows) == 0 && !undo {
		con.Say("if you have just corrected the key, first give the class your lab: " +
			"`ddsctl class assign --labs FOLDER`, or if a server runs, restart it with --labs")
	}
	if len(report.Unstored) > 0 && !undo {
		con.Say("an older ddsctl has not submitted the wrong answers of %s: "+
			"after the regrading, they can give the same answer again at no cost", strings.Join(report.Unstored, ", "))
	}
	return nil
}

func gainsAndLosses(report class.Regraded) string {
	if len(report.Changes) == 0 {
		return "no grade changes"
	}
	gains := 0
	for _, c := range report.Changes {
		if c.After > c.Before {
			gains++
		}
	}
	return fmt.Sprintf("%s up, %d down", plural.Count(gains, "grade"), len(report.Changes)-gains)
}
