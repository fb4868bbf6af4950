package store

import (
	"context"
	"errors"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// removeRules takes the IDs of a student's records out of the standing rules and the assignments.
func (s *Store) removeRules(ctx context.Context, ids []string) error {
	isRemoved := func(id string) bool { return slices.Contains(ids, id) }

	_, err := s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension {
		return slices.DeleteFunc(rules, func(x standing.Extension) bool { return isRemoved(x.Student) })
	})
	if err != nil {
		return err
	}

	err = s.ChangeStandingMarks(ctx, func(history []standing.Mark) ([]standing.Mark, error) {
		for i := range history {
			history[i].Except = slices.DeleteFunc(history[i].Except, isRemoved)
		}
		return history, nil
	})
	if err != nil {
		return err
	}

	for range attempts {
		if err := s.removeExceptions(ctx, isRemoved); !errors.Is(err, ErrAssignmentChanged) {
			return err
		}
	}
	return errBusy
}

// removeExceptions takes the extensions and excuses of some students out of all assignments.
func (s *Store) removeExceptions(ctx context.Context, isRemoved func(id string) bool) error {
	all, err := s.Assignments(ctx)
	if err != nil {
		return err
	}

	for _, a := range all {
		a = standing.Own(a)
		before := len(a.Extensions) + len(a.Excused)
		a.Extensions = slices.DeleteFunc(a.Extensions, func(e class.Extension) bool { return isRemoved(e.Student) })
		a.Excused = slices.DeleteFunc(a.Excused, func(e class.Excuse) bool { return isRemoved(e.Student) })
		if len(a.Extensions)+len(a.Excused) == before {
			continue
		}
		if _, err := s.Assign(ctx, a); err != nil {
			return err
		}
	}
	return nil
}
