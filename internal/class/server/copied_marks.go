package server

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// undoCopiedMark takes back a mark for all students that an older release has copied to each of them, and reports
// whether the exercise has one. Marks that were set for single students before or afterwards stay.
func (s *Server) undoCopiedMark(ctx context.Context, in class.SetMark) (found bool, err error) {
	var enrolled []string
	histories := map[string][]class.SetMark{}
	err = s.store.Read(ctx, func(c store.Change) {
		switch {
		case c.Joined != nil && !c.Joined.Dropped && c.Joined.MergedInto == "":
			enrolled = append(enrolled, c.Joined.ID)
		case c.Set != nil:
			histories[c.Set.Student] = c.Set.History
		}
	})
	if err != nil {
		return false, err
	}

	var ofEach [][]class.SetMark
	for _, id := range enrolled {
		ofEach = append(ofEach, histories[id])
	}
	copied, found := standing.Copied(ofEach, in.Lab, in.Exercise)
	if !found {
		return false, nil
	}

	withoutCopy := func(history []class.SetMark) ([]class.SetMark, error) {
		for i, m := range slices.Backward(history) {
			if m == copied {
				return slices.Delete(history, i, i+1), nil
			}
		}
		return history, nil
	}
	for _, id := range enrolled {
		if err := s.store.ChangeMarks(ctx, id, withoutCopy); err != nil {
			return true, err
		}
	}
	return true, nil
}
