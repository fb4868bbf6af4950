package client

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// Schedule is the assignments and the standing rules of a class.
type Schedule struct {
	Client      *Client
	Assignments []class.Assignment
	Rules       standing.Rules
}

// Schedule reads the schedule of the class.
func (c *Client) Schedule(ctx context.Context) (s *Schedule, err error) {
	s = &Schedule{Client: c}
	if s.Assignments, err = c.Assignments(ctx); err != nil {
		return nil, err
	}

	s.Rules, err = c.Standing(ctx)
	return s, err
}

// Dated returns the assignments that have a due date.
func (s *Schedule) Dated() []class.Assignment {
	return slices.DeleteFunc(slices.Clone(s.Assignments), func(a class.Assignment) bool { return a.Due.IsZero() })
}

// Assign stores a new or changed assignment, and returns it with all its extensions. The standing extensions in waived
// no longer apply to it.
func (s *Schedule) Assign(ctx context.Context, a class.Assignment, waived ...class.Extension,
) (class.Assignment, error) {
	a = standing.Own(a)
	for _, e := range waived {
		e.Standing = standing.Withdrawn
		a.Extensions = append(a.Extensions, e)
	}
	return s.Client.Assign(ctx, a)
}

// ExtendAll changes the standing extensions, and reads the schedule again.
func (s *Schedule) ExtendAll(ctx context.Context, changes []class.Extension) error {
	if _, err := s.Client.StandingExtensions(ctx, changes...); err != nil {
		return err
	}

	changed, err := s.Client.Schedule(ctx)
	if err == nil {
		*s = *changed
	}
	return err
}
