package class

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// schedule is the assignments and the standing rules of a class.
type schedule struct {
	client      *client.Client
	assignments []class.Assignment
	rules       standing.Rules
}

func readSchedule(ctx context.Context, c *client.Client) (s *schedule, err error) {
	s = &schedule{client: c}
	if s.assignments, err = c.Assignments(ctx); err != nil {
		return nil, err
	}

	s.rules, err = c.Standing(ctx)
	return s, err
}

// dated returns the assignments that have a due date.
func (s *schedule) dated() []class.Assignment {
	return slices.DeleteFunc(slices.Clone(s.assignments), func(a class.Assignment) bool { return a.Due.IsZero() })
}

// assign stores a new or changed assignment, and returns it with all its extensions. The standing extensions in waived
// no longer apply to it.
func (s *schedule) assign(ctx context.Context, a class.Assignment, waived ...class.Extension,
) (class.Assignment, error) {
	a = standing.Own(a)
	for _, e := range waived {
		e.Standing = standing.Withdrawn
		a.Extensions = append(a.Extensions, e)
	}
	return s.client.Assign(ctx, a)
}

// extendAll changes the standing extensions, and reads the schedule again.
func (s *schedule) extendAll(ctx context.Context, changes []class.Extension) error {
	if _, err := s.client.StandingExtensions(ctx, changes...); err != nil {
		return err
	}

	changed, err := readSchedule(ctx, s.client)
	if err == nil {
		*s = *changed
	}
	return err
}
