package store

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/scenarios/class"
)

// ChangeStandingExtensions changes the extensions for all assignments.
//
// Deprecated: use ExtendAll.
func (s *Store) ChangeStandingExtensions(ctx context.Context,
	change func([]class.Extension) ([]class.Extension, error),
) error {
	before, err := s.ExtendAll(ctx)
	if err != nil {
		return err
	}
	after, err := change(slices.Clone(before))
	if err != nil {
		return err
	}

	var changes []class.Extension
	for _, e := range before {
		if !slices.Contains(after, e) {
			changes = append(changes, class.Extension{Student: e.Student, Group: e.Group, Standing: standing.Withdrawn})
		}
	}
	for _, e := range after {
		if !slices.Contains(before, e) {
			changes = append(changes, e)
		}
	}
	_, err = s.ExtendAll(ctx, changes...)
	return err
}
