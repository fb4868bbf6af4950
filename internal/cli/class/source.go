package class

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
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

// solution is the source of one attempt at an exercise.
type solution struct {
	board.Mark
	attempt attempts.Attempt
	// tag tells the student from others with the same name. It is "" if there are none.
	tag   string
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

	reader := sourceReader{
		con: con, client: c, labs: newTaughtLabs(ctx, c), diff: o.diff, tags: tagsOf(grades.Students),
	}
	isNamed, err := reader.resolve(ctx, o.what, grades)
	if err != nil {
		return err
	}

	var found []solution
	var without []string
	for _, row := range students {
		own, err := reader.solutions(ctx, marksOf(grades.Marks, row.ID, isNamed))
		if err != nil {
			return err
		}
		found = append(found, own...)
		if len(own) == 0 {
			without = append(without, tagged(row.Name, reader.tags[row.ID]))
		}
	}

	if len(found) == 0 {
		return hint.Wrap(fmt.Errorf("%s for %s", none, o.what), "it comes with each task with files, stage or round "+
			"that a student checks; `ddsctl class export -o csv` lists what was tried")
	}
	if len(without) > 0 {
		defer con.Say("no source from: %s", strings.Join(without, ", "))
	}
	if o.dir != "" {
		return writeSolutions(con, o.dir, found, o.diff)
	}
	return printSolutions(con, found, o.diff)
}

// marksOf returns those of a student's marks that are named and have an attempt, the one with the latest grade first.
func marksOf(all []board.Mark, student string, isNamed func(board.Mark) bool) (marks []board.Mark) {
	for _, m := range all {
		if m.Student == student && isNamed(m) && len(attempts.Of(m)) > 0 {
			marks = append(marks, m)
		}
	}

	when := func(m board.Mark) time.Time { return *cmp.Or(m.Passed, &attempts.Of(m)[0].Received) }
	slices.SortStableFunc(marks, func(a, b board.Mark) int { return when(b).Compare(when(a)) })
	return marks
}

// sourceReader gets the source from the evidence of marks.
type sourceReader struct {
	con    *console.Console
	client *client.Client
	labs   taughtLabs
	tags   map[string]string // by student
	diff   bool              // the files contain their changes, instead of their text
}

// solutions returns the source of each task among a student's marks. Of a program, it returns the first stage or round
// that has passed, and one before it that has not.
func (r sourceReader) solutions(ctx context.Context, marks []board.Mark) (found []solution, err error) {
	for _, m := range marks {
		lab, err := r.labs.lab(ctx, m.Lab)
		if err != nil {
			return nil, err
		}
		replacesIt := func(s solution) bool { return s.Lab == m.Lab && (s.Passed != nil || m.Passed == nil) }
		if !lab.hasSource(m.Exercise) || (lab.isProgram && slices.ContainsFunc(found, replacesIt)) {
			continue
		}

		versions, err := r.versions(ctx, lab, m)
		if err != nil {
			return nil, err
		}
		found = append(found, versions...)
	}
	return found, nil
}

// versions returns the source that has earned a mark, and a later one if it differs.
func (r sourceReader) versions(ctx context.Context, lab taughtLab, m board.Mark) (found []solution, err error) {
	var earlier []exercise.SourceFile
	for _, a := range attempts.Of(m) {
		s := solution{Mark: m, attempt: a, tag: r.tags[m.Student]}
		files, version, err := r.files(ctx, s)
		if err != nil {
			return nil, err
		}
		if len(files) == 0 || slices.Equal(files, earlier) {
			continue
		}
		s.files, earlier = files, files

		if r.diff && version != lab.version {
			r.con.Warn(fmt.Sprintf("%s used an earlier version of %s, so the diff also shows the lab's own changes",
				s.student(), m.Lab))
		}
		if r.diff {
			s.files = changesTo(lab, files)
		}
		found = append(found, s)
	}
	return found, nil
}

// files returns the source of an attempt, and the version of its lab. If it has none that can be shown, it says why.
func (r sourceReader) files(ctx context.Context, s solution) (_ []exercise.SourceFile, version string, err error) {
	verb := "tried"
	if s.attempt.Passed {
		verb = "passed"
	}
	did := fmt.Sprintf("%s %s %s/%s", s.student(), verb, s.Lab, s.Exercise)

	s.Evidence = s.attempt.Evidence
	text, err := r.client.Evidence(ctx, s.Mark)
	refusal, isRefused := errors.AsType[*client.Refusal](err)
	if isRefused && refusal.Status == http.StatusNotFound {
		r.con.Say("%s, but the class does not have the evidence", did)
		return nil, "", nil
	}
	if _, isUnreached := errors.AsType[net.Error](err); isRefused || isUnreached {
		return nil, "", fmt.Errorf("get the evidence of %s for %s/%s: %w", s.student(), s.Lab, s.Exercise, err)
	}

	var files []exercise.SourceFile
	if err == nil { // one student's damaged evidence does not hide the work of the others
		files, err = exercise.SourceIn(text)
	}
	switch {
	case errors.Is(err, exercise.ErrNoSource):
		r.con.Say("%s, but the evidence has no source: an older ddsctl did not submit it", did)
	case err != nil:
		r.con.Say("%s, but the source cannot be shown: %s", did, visible(err.Error()))
	}
	return files, exercise.LabVersionOf(text), nil
}
