package taught

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// Prerequisites returns the IDs of the exercises that must be passed before one, also indirectly, in the order in which
// they unlock each other.
func Prerequisites(all []format.Exercise, id string, done progress.Lab) (ids []string) {
	seen := map[string]bool{id: true}
	var visit func(id string)
	visit = func(id string) {
		i := slices.IndexFunc(all, func(ex format.Exercise) bool { return ex.ID == id })
		if i < 0 {
			return
		}
		for _, need := range done.Missing(all[i]) {
			if !seen[need] {
				seen[need] = true
				visit(need)
				ids = append(ids, need)
			}
		}
	}

	visit(id)
	return ids
}

// PrerequisiteNotes tells the instructor which exercises an assignment needs, but does not contain.
func (t Labs) PrerequisiteNotes(ctx context.Context, a class.Assignment) (notes []string, err error) {
	for _, name := range a.Exercises {
		slug, id, isSingle := strings.Cut(name, "/")
		if !isSingle {
			continue
		}
		lab, err := t.Lab(ctx, slug)
		if err != nil {
			return nil, err
		}

		isAssigned := func(need string) bool { return a.Has(slug, need) }
		if needs := slices.DeleteFunc(Prerequisites(lab.Exercises, id, progress.Lab{}), isAssigned); len(needs) > 0 {
			notes = append(notes, fmt.Sprintf("%s also needs %s, which this assignment does not contain",
				name, strings.Join(needs, " and ")))
		}
	}
	return notes, nil
}
