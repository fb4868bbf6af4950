package class

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/scenarios/class/board"
	"github.com/ddsctl/ddsctl/scenarios/class/client"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

type classSourceOptions struct {
	data, dir     string
	student, what string
	all, diff     bool
}

func newSourceCommand(con *console.Console) *cobra.Command {
	var o classSourceOptions
	cmd := &cobra.Command{
		Use:   "source {STUDENT | --all} LAB[/EXERCISE]",
		Short: "Show the code that students have submitted",
		Long: `Prints the files with which a student first passed a task, a stage of
"ddsctl implement" or a round of "ddsctl design". For a whole lab, it prints those
of each task, and of the stage or round that the student passed last.

--dir writes them to DIR/STUDENT/LAB/EXERCISE instead. Control characters in the
files, and special characters in their names, are replaced.

` + instructorWords,
		Example: `  ddsctl class source 'Ada Lovelace' implement-etcd-locks
  ddsctl class source 'Ada Lovelace' etcd-locks/fence-it --diff
  ddsctl class source --all etcd-locks --dir ./solutions`,
		Args: command.Positional(cobra.RangeArgs(1, 2)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.all != (len(args) == 1) {
				return exit.Usagef("name either one student or --all, and then the lab")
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

// solution is the source with which a student has passed an exercise.
type solution struct {
	board.Mark
	files []exercise.SourceFile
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

	reader := sourceReader{con: con, client: c, labs: newTaughtLabs(ctx, c), diff: o.diff}
	var found []solution
	var without []string
	for _, row := range students {
		own, err := reader.solutions(ctx, passedIn(grades.Marks, row.ID, o.what))
		if err != nil {
			return err
		}
		found = append(found, own...)
		if len(own) == 0 {
			without = append(without, row.Name)
		}
	}

	if len(found) == 0 {
		return hint.Wrap(fmt.Errorf("%s for %s", none, o.what), "it comes with each task with files, stage or round "+
			"that a student passes; `ddsctl class export -o csv` lists what was passed")
	}
	if len(without) > 0 {
		defer con.Say("no source from: %s", strings.Join(without, ", "))
	}
	if o.dir != "" {
		return writeSolutions(con, o.dir, found, o.diff)
	}
	return printSolutions(con, found, o.diff)
}

// passedIn returns a student's marks with evidence in LAB or LAB/EXERCISE, the latest first.
func passedIn(marks []board.Mark, student, what string) []board.Mark {
	lab, id, _ := strings.Cut(what, "/")
	marks = slices.DeleteFunc(slices.Clone(marks), func(m board.Mark) bool {
		inLab := m.Lab == lab || m.Lab == handout.StagesPrefix+lab
		isNamed := m.Student == student && inLab && (id == "" || m.Exercise == id)
		return !isNamed || m.Evidence == "" || m.Passed == nil
	})
	slices.SortFunc(marks, func(a, b board.Mark) int { return b.Passed.Compare(*a.Passed) })
	return marks
}

// sourceReader gets the source from the evidence of marks.
type sourceReader struct {
	con    *console.Console
	client *client.Client
	labs   taughtLabs
	diff   bool // the files contain their changes, instead of their text
}

// solutions returns the source of each task among a student's marks, and of the first stage or round of each program.
func (r sourceReader) solutions(ctx context.Context, marks []board.Mark) (found []solution, err error) {
	for _, m := range marks {
		lab, err := r.labs.lab(ctx, m.Lab)
		if err != nil {
			return nil, err
		}
		isInLab := func(s solution) bool { return s.Lab == m.Lab }
		if !lab.hasSource(m.Exercise) || (lab.isProgram && slices.ContainsFunc(found, isInLab)) {
			continue
		}

		files, err := r.files(ctx, m)
		if err != nil {
			return nil, err
		}
		if len(files) == 0 {
			continue
		}
		if r.diff && m.LabVersion != lab.version {
			r.con.Warn(fmt.Sprintf("%s passed an earlier version of %s, so the diff also shows the lab's own changes",
				m.Name, m.Lab))
		}
		if r.diff {
			files = changesTo(lab, files)
		}
		found = append(found, solution{m, files})
	}
	return found, nil
}

// files returns the source in the evidence of a mark. If it has none that can be shown, it says why.
func (r sourceReader) files(ctx context.Context, m board.Mark) ([]exercise.SourceFile, error) {
	passed := fmt.Sprintf("%s passed %s/%s", m.Name, m.Lab, m.Exercise)
	text, err := r.client.Evidence(ctx, m)
	if refusal, ok := errors.AsType[*client.Refusal](err); ok && refusal.Status == http.StatusNotFound {
		r.con.Say("%s, but the class does not have the evidence", passed)
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("get the evidence of %s for %s/%s: %w", m.Name, m.Lab, m.Exercise, err)
	}

	files, err := exercise.SourceIn(text)
	switch {
	case errors.Is(err, exercise.ErrNoSource):
		r.con.Say("%s, but the evidence has no source: an older ddsctl did not submit it", passed)
	case err != nil:
		r.con.Say("%s, but the source cannot be shown: %s", passed, visible(err.Error()))
	}
	return files, nil
}
