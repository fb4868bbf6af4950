package class

import (
	"context"
	"errors"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// schedule is the assignments and the standing rules of a class.
type schedule struct {
	client      *client.Client
	assignments []class.Assignment
	rules       standing.Rules
	// isOlder is set for a server that does not derive due dates from standing extensions. Its assignments need copies
	// of them, and it does not list the marks for all students.
	isOlder bool
}

func readSchedule(ctx context.Context, c *client.Client) (s *schedule, err error) {
	s = &schedule{client: c}
	if s.assignments, err = c.Assignments(ctx); err != nil {
		return nil, forOlderServer(err)
	}

	s.rules, err = c.Standing(ctx)
	if s.isOlder = errors.Is(forOlderServer(err), errOlderServer); s.isOlder {
		var listed []class.Extension
		listed, err = c.StandingExtensions(ctx, s.assignments)
		s.rules.Extensions = standing.Adopt(listed, s.assignments)
	}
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

	if s.isOlder {
		a = standing.Derive(a, standing.Absorb(s.rules.Extensions, a))
	}
	return s.client.Assign(ctx, a)
}

// extendAll changes the standing extensions, and reads the schedule again.
func (s *schedule) extendAll(ctx context.Context, changes []class.Extension) error {
	if s.isOlder && len(s.dated()) == 0 {
		return hint.Wrap(errors.New("no assignment has a due date to extend"),
			"set one with --due, or update ddsctl on the server")
	}
	if _, err := s.client.StandingExtensions(ctx, s.assignments, changes...); err != nil {
		return err
	}

	if s.isOlder {
		s.rules.Extensions = standing.Change(s.rules.Extensions, changes...)
		for _, a := range s.dated() {
			if _, err := s.assign(ctx, a); err != nil {
				return err
			}
		}
	}

	changed, err := readSchedule(ctx, s.client)
	if err == nil {
		*s = *changed
	}
	return err
}
