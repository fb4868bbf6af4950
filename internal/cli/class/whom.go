package class

import (
	"context"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// whom is the students of `class mark` and `class accept`.
type whom struct {
	names []string
	all   bool
}

func (w *whom) addAllFlag(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&w.all, "all", false, "all students of the class, instead of the named ones")
}

// take reads the students before the first exercise, and returns the other arguments. The first argument is a student
// even if it has a slash.
func (w *whom) take(args []string) (rest []string, err error) {
	first := slices.IndexFunc(args, isExercise)
	switch {
	case w.all && first > 0:
		return nil, exit.Usagef("use either --all or the names of students, not both")
	case w.all:
		return args, nil
	}
	first = 1 + max(0, slices.IndexFunc(args[1:], isExercise))
	w.names = args[:first]
	return args[first:], nil
}

// among returns the students, who may also be dropped ones if they are named.
func (w whom) among(ctx context.Context, c *client.Client, grades board.Export) ([]board.Row, error) {
	if w.all {
		return grades.Students, nil
	}
	view, err := c.Roster(ctx)
	if err != nil {
		return nil, err
	}
	return view.AllNamed(w.names)
}

// isExercise reports whether an argument is meant as an exercise, and not as points such as 1/2.
func isExercise(argument string) bool {
	return strings.Contains(argument, "/") && strings.ContainsFunc(argument, unicode.IsLetter)
}

// checkExercises returns an error unless there are names, and all of them have the form LAB/EXERCISE.
func checkExercises(names []string) error {
	if len(names) == 0 {
		return exit.Usagef("the exercise is missing: write it as LAB/EXERCISE after the students")
	}
	for _, name := range names {
		if lab, id, _ := strings.Cut(name, "/"); !class.ID(lab) || !class.ID(id) {
			err := exit.Usagef("%q is not an exercise", name)
			return hint.Wrap(err, "write it as LAB/EXERCISE, for example join-barrier/straggler")
		}
	}
	return nil
}
