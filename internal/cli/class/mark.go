package class

import (
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

type classMarkOptions struct {
	grading
	whom
	undo bool
	// mark has the points and the reason for all of the exercises.
	mark      class.SetMark
	exercises []string
	// undone is the points of the grade to undo, or nil if the command does not name them.
	undone *float64
}

func newMarkCommand(con *console.Console) *cobra.Command {
	var o classMarkOptions
	var text string
	cmd := &cobra.Command{
		Use:   "mark STUDENT... LAB/EXERCISE... [POINTS]",
		Short: "Set students' points in an exercise, or comment on their work",
		Long: `Replaces the calculated points, whatever the student has submitted or submits
later. They count in full, even if the work is late or doubtful, or had wrong
answers. The student sees the reason, and it is in the export and the audit log.

--all sets them for every student, including those who enrol later.
--undo restores the points that you set before, or else the calculated ones.
It keeps comments, and changes nothing if you repeat it. To undo a restored
grade too, name its POINTS. With --all, it leaves the grades that you set for
single students alone.

--comment changes no points. It replaces your earlier comment, and an empty one
removes that. Students read reasons and comments in "ddsctl class status", and
comments also beside the exercise. For those who hand in files,
"ddsctl class export" has them in a column for feedback.

` + instructorWords,
		Example: `  ddsctl class mark 'Ada Lovelace' join-barrier/straggler 0.5 --reason 'explained in the office hour'
  ddsctl class mark 'Ada Lovelace' join-barrier/straggler --undo
  ddsctl class mark 'Ada Lovelace' faas-2fa/once --comment 'see line 12: a retry makes a new code'
  ddsctl class mark --all join-barrier/straggler 1 --reason 'the question was unclear' --dry-run`,
		Args: command.Positional(cobra.MinimumNArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("comment") {
				o.mark.Comment = new(strings.TrimSpace(text))
			}
			if err := o.parse(args); err != nil {
				return err
			}
			return o.run(cmd.Context(), con, func(con *console.Console, c *client.Client, before board.Export) error {
				return classMark(cmd.Context(), con, c, before, o)
			})
		},
	}
	o.addFlags(cmd)
	o.addAllFlag(cmd)
	cmd.Flags().StringVar(&o.mark.Reason, "reason", "", "why you set the points; the student sees it")
	cmd.Flags().BoolVar(&o.undo, "undo", false, "undo the last points that you set")
	cmd.Flags().StringVar(&text, "comment", "", "instead of points, give the student this `text` about the work")
	command.Excludes(cmd, "undo", "reason")
	return cmd
}

// parse reads the students, the exercises and the points.
func (o *classMarkOptions) parse(args []string) (err error) {
	if args, err = o.take(args); err != nil {
		return err
	}
	var points []string
	o.exercises = args
	if last := len(args) - 1; last > 0 && !isExercise(args[last]) {
		o.exercises, points = args[:last], args[last:]
	}
	if err := checkExercises(o.exercises); err != nil {
		return err
	}
	switch {
	case o.mark.Comment != nil && o.undo:
		return exit.Usagef("--undo is for points; to remove a comment, use --comment ''")
	case o.mark.Comment != nil && (len(points) > 0 || o.mark.Reason != ""):
		return exit.Usagef("--comment changes no points; to set points with an explanation, use only --reason")
	case o.mark.Comment != nil, o.undo && len(points) == 0:
		return nil
	case len(points) == 0 && o.mark.Reason != "":
		return exit.Usagef("the points are missing: write them after %s, or use --comment instead of --reason",
			args[len(args)-1])
	case len(points) == 0:
		return exit.Usagef("the points are missing: write them after %s", args[len(args)-1])
	case !o.undo && strings.TrimSpace(o.mark.Reason) == "":
		return exit.Usagef("a grade needs --reason, for example --reason 'the laptop broke'")
	}
	o.mark.Points, err = strconv.ParseFloat(points[0], 64)
	if err != nil || math.IsNaN(o.mark.Points) || math.IsInf(o.mark.Points, 0) {
		return exit.Usagef("%q is not a number of points: write it like 2 or 0.5", points[0])
	}
	if o.undo {
		o.undone = new(o.mark.Points)
	}
	return nil
}

func classMark(ctx context.Context, con *console.Console, c *client.Client, before board.Export,
	o classMarkOptions,
) error {
	rows, err := o.among(ctx, c, before)
	if err != nil {
		return err
	}

	var refused []error
	for _, name := range o.exercises {
		o.mark.Lab, o.mark.Exercise, _ = strings.Cut(name, "/")
		switch {
		case o.mark.Comment != nil:
			err = o.comment(ctx, con, c, rows)
		case o.undo && o.all:
			refused = append(refused, o.undoForAll(ctx, con, c))
		case o.undo:
			refused = append(refused, o.undoFor(ctx, con, c, rows))
		default:
			err = o.store(ctx, con, c, rows)
		}
		if err != nil {
			return err
		}
	}
	return errors.Join(refused...)
}

// comment stores a comment on one exercise. With --all, it skips the students who have not started the exercise.
func (o classMarkOptions) comment(ctx context.Context, con *console.Console, c *client.Client, rows []board.Row) error {
	set := o.mark
	name := set.Lab + "/" + set.Exercise
	var commented, without []string
	for _, row := range rows {
		m, err := markOf(ctx, c, row, set.Lab, set.Exercise)
		if err != nil {
			return err
		}
		if o.all && m.Worth == 0 {
			without = append(without, row.Label())
			continue
		}
		if err := c.SetMark(ctx, row.ID, set); err != nil {
			return err
		}
		commented = append(commented, row.Label())
		if m.Comment != "" && m.Comment != *set.Comment {
			con.Say("%s: the earlier comment for %s was: %s", name, row.Label(), m.Comment)
		}
	}

	switch who := strings.Join(commented, ", "); {
	case who == "":
		return hint.Wrap(fmt.Errorf("there is no work in %s to comment on", name),
			"to comment although there is none, name the students instead of --all")
	case *set.Comment == "":
		con.Say("%s: removed the comment for %s", name, who)
	default:
		con.Say("%s: saved the comment for %s", name, who)
	}
	if len(without) > 0 {
		con.Say("no work to comment on from: %s", strings.Join(without, ", "))
	}
	return nil
}

// store sets the mark of one exercise for some students.
func (o classMarkOptions) store(ctx context.Context, con *console.Console, c *client.Client, rows []board.Row) error {
	if o.all {
		if err := c.SetMarkForAll(ctx, o.mark); err != nil {
			return err
		}
		return o.sayResult(ctx, con, c, rows)
	}

	for _, row := range rows {
		if err := c.SetMark(ctx, row.ID, o.mark); err != nil {
			return err
		}
	}
	return o.sayResult(ctx, con, c, rows)
}

// undoFor takes back the marks of some students in one exercise. It continues after a refusal, so that repeating an
// interrupted command completes it.
func (o classMarkOptions) undoFor(ctx context.Context, con *console.Console, c *client.Client, rows []board.Row) error {
	var refused []error
	for _, row := range rows {
		undone, err := c.UndoMark(ctx, row.ID, o.mark.Lab, o.mark.Exercise, o.undone)
		_, isRefusal := errors.AsType[*client.Refusal](err)
		switch {
		case isRefusal:
			refused = append(refused, fmt.Errorf("%s: %w", row.Label(), err))
		case err != nil:
			return err
		}
		sayUndone(con, row.Label(), undone)
	}

	if len(refused) > 0 {
		return errors.Join(refused...)
	}
	return o.sayResult(ctx, con, c, rows)
}

// undoForAll takes back the mark for all students in one exercise.
func (o classMarkOptions) undoForAll(ctx context.Context, con *console.Console, c *client.Client) error {
	undone, err := c.UndoMarkForAll(ctx, o.mark.Lab, o.mark.Exercise, o.undone)
	refusal, isRefusal := errors.AsType[*client.Refusal](err)
	if isRefusal && refusal.Status == http.StatusUnprocessableEntity {
		con.Say("%s; to undo the grades of single students, name them instead of --all", refusal.Text)
		return nil
	}

	sayUndone(con, "all students", undone)
	return err
}

func sayUndone(con *console.Console, who string, undone class.Undone) {
	for _, m := range undone.Marks {
		con.Say("%s: undid the grade %s in %s/%s", who, m, m.Lab, m.Exercise)
	}
	if undone.Restored != nil {
		con.Say("%s: the earlier grade %s applies again", who, undone.Restored)
	}
}

// sayResult prints the mark in the exercise if the command is about one student.
func (o classMarkOptions) sayResult(ctx context.Context, con *console.Console, c *client.Client,
	rows []board.Row,
) error {
	if len(rows) != 1 {
		return nil
	}

	m, err := markOf(ctx, c, rows[0], o.mark.Lab, o.mark.Exercise)
	if err == nil {
		sayMark(con, m)
	}
	return err
}

// markOf returns a student's mark. It is worth 0 points if the student has none for the exercise.
func markOf(ctx context.Context, c *client.Client, row board.Row, lab, id string) (board.Mark, error) {
	marks, err := c.Marks(ctx, row.ID)
	m := member.Standing{Marks: marks}.Mark(lab, id)
	m.Name = row.Label()
	m.Lab, m.Exercise = lab, id
	return m, err
}

// sayMark tells the instructor what a mark adds to the student's total.
func sayMark(con *console.Console, m board.Mark) {
	name := m.Name + ": " + m.Lab + "/" + m.Exercise
	points := console.Points(m.Points)
	switch {
	case m.Worth == 0 || m.Untried:
		con.Say("%s has no grade, because nothing was submitted", name)
	case m.Excused:
		con.Say("%s has %s of %d points, which do not count: the student is excused", name, points, m.Worth)
	case m.Counts:
		con.Say("%s counts with %s of %d points", name, points, m.Worth)
	case m.Judged.Doubtful() && !m.Accepted:
		con.Say("%s has %s of %d points, which do not count while it is doubtful", name, points, m.Worth)
	default:
		con.Say("%s has %s of %d points, which do not count: it is optional or not assigned", name, points, m.Worth)
	}
}
