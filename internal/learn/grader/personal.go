package grader

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// Personal returns a lab with the questions that the learner's class has made personal in the learner's own form.
func Personal(ctx context.Context, lab *labs.Lab) (*labs.Lab, error) {
	seeds := member.Seeds()
	if len(seeds) == 0 || lab.Format == nil {
		return lab, nil
	}
	own, file := *lab, *lab.Format
	own.Format, file.Exercises = &file, slices.Clone(file.Exercises)
	for i, ex := range file.Exercises {
		seed := seeds[lab.Slug+"/"+ex.ID]
		if seed != "" && !ex.Varies() { // the learner's copy is older than the parameters
			ex = originalExercise(ctx, lab, ex)
		}
		var err error
		if file.Exercises[i], err = ex.For(seed); err != nil {
			return nil, hint.Wrap(fmt.Errorf("draw your form of %s: %w", ex.ID, err),
				"tell your instructor; `ddsctl lab lint` shows the mistake in the lab")
		}
	}
	return &own, nil
}

// originalExercise returns the catalogue's version of an exercise in a copy, or else the exercise itself.
func originalExercise(ctx context.Context, lab *labs.Lab, ex format.Exercise) format.Exercise {
	if original, ok := OriginalOf(ctx, lab); ok && original.Format != nil {
		if found, err := (&Lab{Lab: original}).Find(ex.ID); err == nil {
			return found
		}
	}
	return ex
}

// FetchSeeds asks the learner's class which questions are personal. It returns those of the lab that have changed, and
// names them to the learner.
func FetchSeeds(ctx context.Context, con *console.Console, lab *labs.Lab) (changed []string, err error) {
	before := member.Seeds()
	if err := member.FetchSeeds(ctx); err != nil || lab.Format == nil {
		return nil, err
	}
	now := member.Seeds()
	var added []string
	for _, ex := range lab.Format.Exercises {
		name := lab.Slug + "/" + ex.ID
		if now[name] == before[name] {
			continue
		}
		changed = append(changed, ex.ID)
		if now[name] != "" {
			added = append(added, ex.ID)
		}
	}
	if len(added) > 0 {
		con.Say("your class gives each student their own form of %s; earlier answers do not count there",
			strings.Join(added, ", "))
	}
	return changed, nil
}

// requireSeen returns an error if a question has changed since the learner can have read it.
func (l *Lab) requireSeen(ex format.Exercise) error {
	if !slices.Contains(l.unseen, ex.ID) {
		return nil
	}
	return hint.Wrap(fmt.Errorf("your class has changed the question %s", ex.ID),
		"read it with `ddsctl exercise show %s --lab %s`, and answer again. This did not count as an attempt.", ex.ID,
		l.Slug)
}

// OriginalOf returns the lab of the catalogue that has the same name.
func OriginalOf(ctx context.Context, lab *labs.Lab) (*labs.Lab, bool) {
	original, err := labs.Open(ctx, lab.Slug, labs.Options{}) // not the class's, which is a stranger
	return original, err == nil && original.Source == labs.SourceCatalogue
}
