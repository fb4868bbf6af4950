package store

import (
	"context"
	"encoding/json"
	"fmt"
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
	if err == nil && rules.Extensions == nil {
		rules.Extensions, err = s.releasedExtensions(ctx)
	}
	return rules, err
}

// ExtendAll gives or withdraws standing extensions, and returns all of them.
func (s *Store) ExtendAll(ctx context.Context, changes ...class.Extension) ([]class.Extension, error) {
	rules, err := s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension {
		return standing.Change(rules, changes...)
	})
	return standing.List(rules), err
}

// adoptExtensions stores the standing extensions of an older release as rules, and returns all rules. Call it before an
// assignment is replaced or removed, because that may have their only copy.
func (s *Store) adoptExtensions(ctx context.Context) ([]standing.Extension, error) {
	return s.changeExtensions(ctx, func(rules []standing.Extension) []standing.Extension { return rules })
}

// changeExtensions changes the standing extensions, and returns them. It may call change several times.
func (s *Store) changeExtensions(ctx context.Context, change func([]standing.Extension) []standing.Extension,
) (rules []standing.Extension, err error) {
	adoptAndChange := func(stored []standing.Extension) (_ []standing.Extension, err error) {
		if stored == nil {
			if stored, err = s.releasedExtensions(ctx); err != nil {
				return nil, err
			}
		}
		rules = change(stored)
		return rules, nil
	}
	err = changeHistory(ctx, s, s.key("standing", "deadlines"), s.key("class"), adoptAndChange)
	return rules, err
}

// releasedExtensions returns the standing extensions as an older release has stored them, or nil if it has none.
func (s *Store) releasedExtensions(ctx context.Context) ([]standing.Extension, error) {
	answer, err := s.client.Get(ctx, s.key("standing", "extensions"))
	if err != nil {
		return nil, fmt.Errorf("read the standing extensions: %w", err)
	}
	var listed []class.Extension
	for _, kv := range answer.Kvs {
		if err := json.Unmarshal(kv.Value, &listed); err != nil {
			return nil, fmt.Errorf("read %s: %w", kv.Key, err)
		}
	}

	var stored []class.Assignment
	collect := func(c Change) { stored = append(stored, *c.Assigned) }
	_, err = s.ranges(ctx, [][2]string{prefixed(s.key("assignment") + "/")}, collect)
	return standing.Adopt(listed, stored), err
}

// deriving returns a function that passes changes on to tell, with the standing extensions applied to each assignment.
// When those change, it tells all assignments again. A class of an older release has copies instead, which count as
// they are.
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
			if rules != nil {
				c.Assigned = new(standing.Derive(*c.Assigned, rules))
			}
		}
		tell(c)
	}
}
