package store

import (
	"context"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// Standing returns the rules that also cover later students and later assignments.
func (s *Store) Standing(ctx context.Context) (rules standing.Rules, err error) {
	_, err = s.ranges(ctx, [][2]string{prefixed(s.key("standing") + "/")}, func(c Change) {
		switch {
		case c.SetForAll != nil:
			rules.Marks = *c.SetForAll
		case c.extensions != nil:
			rules.Extensions = *c.extensions
		}
	})
	return rules, err
}

// ExtendAll gives or withdraws standing extensions, and returns all of them.
func (s *Store) ExtendAll(ctx context.Context, changes ...class.Extension) ([]class.Extension, error) {
	rules, err := s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension {
		return standing.Change(rules, changes...)
	})
	return standing.List(rules), err
}

// changeExtensions changes the standing extensions, and returns them. It may call change several times.
func (s *Store) changeExtensions(ctx context.Context, change func([]standing.Extension) []standing.Extension,
) (rules []standing.Extension, err error) {
	apply := func(stored []standing.Extension) ([]standing.Extension, error) {
		rules = change(stored)
		return rules, nil
	}
	err = changeHistory(ctx, s, s.key("standing", "deadlines"), s.key("class"), apply)
	return rules, err
}

// deriving returns a function that passes changes on to tell, with the standing extensions applied to each assignment.
// When those change, it tells all assignments again.
func deriving(tell func(Change)) func(Change) {
	var rules []standing.Extension
	assignments := map[string]class.Assignment{}
	return func(c Change) {
		switch {
		case c.extensions != nil:
			rules = *c.extensions
			for _, name := range slices.Sorted(maps.Keys(assignments)) {
				tell(Change{Assigned: new(standing.Derive(assignments[name], rules))})
			}
			return
		case c.Reset:
			rules = nil
			clear(assignments)
		case c.Unassigned != "":
			delete(assignments, c.Unassigned)
		case c.Assigned != nil:
			assignments[c.Assigned.Name] = *c.Assigned
			c.Assigned = new(standing.Derive(*c.Assigned, rules))
		}
		tell(c)
	}
}
