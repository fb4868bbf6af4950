package source

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// resolve returns a test for the marks in a lab, a LAB/EXERCISE or an assignment. A lab includes its program, and takes
// precedence over an assignment with its name.
func (r reader) resolve(ctx context.Context, what string, grades board.Export) (func(board.Mark) bool, error) {
	lab, id, _ := strings.Cut(what, "/")
	slugs := []string{lab, handout.StagesPrefix + lab}
	ids, err := r.exercisesIn(ctx, slugs, grades.Marks)
	if err != nil {
		return nil, err
	}
	if slices.Contains(ids, id) || (id == "" && len(ids) > 0) {
		return func(m board.Mark) bool { return slices.Contains(slugs, m.Lab) && (id == "" || m.Exercise == id) }, nil
	}
	if len(ids) > 0 {
		return nil, withNearest(fmt.Errorf("%s has no exercise %q", lab, id), id, ids,
			"`ddsctl exercise list "+lab+"` lists its exercises")
	}

	overview, err := r.client.Overview(ctx)
	if err != nil {
		return nil, err
	}
	names := slices.Clone(grades.Labs)
	for _, a := range overview.Assignments {
		if a.Name == what {
			return func(m board.Mark) bool { return a.Includes(m.Lab, m.Exercise) }, nil
		}
		names = append(names, a.Name)
	}
	if slices.Contains(grades.Labs, what) { // such as the incidents of a lab, which nobody has tried
		return func(board.Mark) bool { return false }, nil
	}
	return nil, withNearest(fmt.Errorf("the class has no lab or assignment %q", lab), lab, names,
		"`ddsctl class assign` lists the assignments")
}

// exercisesIn returns the IDs of the exercises that some labs have, or that students have tried in them.
func (r reader) exercisesIn(ctx context.Context, slugs []string, marks []board.Mark) (ids []string, err error) {
	for _, slug := range slugs {
		lab, err := r.labs.Lab(ctx, slug)
		if err != nil {
			return nil, err
		}
		for _, ex := range lab.Exercises {
			ids = append(ids, ex.ID)
		}
	}

	for _, m := range marks {
		if slices.Contains(slugs, m.Lab) && !slices.Contains(ids, m.Exercise) {
			ids = append(ids, m.Exercise)
		}
	}
	return ids, nil
}

// withNearest adds the name that a misspelt one resembles to an error, or else some other advice.
func withNearest(err error, name string, known []string, advice string) error {
	if nearest := spelling.Nearest(name, known); nearest != "" {
		advice = "did you mean " + nearest + "?"
	}
	return hint.Wrap(err, "%s", advice)
}

func (s Solution) student() string { return board.Labelled(s.Name, s.tag) }
