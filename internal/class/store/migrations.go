package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// indexNames replaces the keys of names that were folded in another way.
func (s *Store) indexNames(ctx context.Context) error {
	return s.Edit(ctx, func(all []class.Student) ([]class.Student, error) {
		names, err := s.names(ctx, 0)
		if err != nil {
			return nil, err
		}

		isIndexed := func(who class.Student) bool {
			name, found := s.key("name", class.Fold(who.Name)), names.of[who.ID]
			return len(found) == 1 && (found[0] == name || found[0] == name+"/"+who.ID)
		}
		return slices.DeleteFunc(all, isIndexed), nil
	})
}

// adoptCopiedExtensions turns the standing extensions that were copied into each assignment into rules. They may also
// be listed in PREFIX/standing/extensions.
func (s *Store) adoptCopiedExtensions(ctx context.Context) error {
	list := s.key("standing", "extensions")
	answer, err := s.client.Get(ctx, list)
	if err != nil {
		return fmt.Errorf("read the standing extensions: %w", err)
	}
	var listed []class.Extension
	for _, kv := range answer.Kvs {
		if err := json.Unmarshal(kv.Value, &listed); err != nil {
			return fmt.Errorf("read %s: %w", kv.Key, err)
		}
	}

	var assignments []class.Assignment
	collect := func(c Change) { assignments = append(assignments, *c.Assigned) }
	if _, err := s.ranges(ctx, [][2]string{prefixed(s.key("assignment") + "/")}, collect); err != nil {
		return err
	}

	_, err = s.changeExtensions(ctx, func(stored []standing.Extension) []standing.Extension {
		if stored != nil { // the copies are out of date
			return stored
		}
		return rulesOfCopies(listed, assignments)
	})
	if err != nil {
		return err
	}

	for _, a := range assignments {
		if own := standing.Own(a); len(own.Extensions) < len(a.Extensions) {
			if _, err := s.Assign(ctx, own); err != nil && !errors.Is(err, ErrAssignmentChanged) {
				return err
			}
		}
	}
	if _, err := s.client.Delete(ctx, list); err != nil {
		return fmt.Errorf("remove the list of standing extensions: %w", err)
	}
	return nil
}

// rulesOfCopies returns the rules behind listed and copied extensions. Every stored date stays as it is, and so does
// the lack of one, because grades depend on them.
func rulesOfCopies(listed []class.Extension, assignments []class.Assignment) []standing.Extension {
	rules := standing.Change(nil, listed...)
	for _, a := range assignments {
		for _, e := range a.Extensions {
			if e.Standing != "" && !slices.ContainsFunc(rules, func(x standing.Extension) bool { return x.IsFor(e) }) {
				rules = standing.Change(rules, e)
			}
		}
	}

	for i, x := range rules {
		for _, a := range assignments {
			if !a.Due.IsZero() {
				rules[i].Except(a, latestCopy(x, a))
			}
		}
	}
	return rules
}

// latestCopy returns the latest date among the copies of a rule in an assignment, or zero.
func latestCopy(x standing.Extension, a class.Assignment) (until time.Time) {
	for _, e := range a.Extensions {
		if e.Standing != "" && x.IsFor(e) && e.Due.After(until) {
			until = e.Due
		}
	}
	return until
}

// Copied marks have no time. These keep their order: after a student's earlier marks, and before all that have a time.
var (
	timeOfCopy    = time.Unix(1, 0).UTC()
	timeAfterCopy = time.Unix(2, 0).UTC()
)

// adoptCopiedMarks turns the marks for all students that were copied to each of them into standing marks.
func (s *Store) adoptCopiedMarks(ctx context.Context) error {
	var students []class.Student
	histories := map[string][]class.SetMark{}
	err := s.Read(ctx, func(c Change) {
		switch {
		case c.Joined != nil:
			students = append(students, *c.Joined)
		case c.Set != nil:
			histories[c.Set.Student] = c.Set.History
		}
	})
	if err != nil {
		return err
	}

	var adopted []standing.Mark
	err = s.ChangeStandingMarks(ctx, func(history []standing.Mark) ([]standing.Mark, error) {
		isOther := func(m standing.Mark) bool { return !m.Time.Equal(timeOfCopy) }
		if adopted = slices.DeleteFunc(slices.Clone(history), isOther); len(adopted) > 0 { // by an interrupted run
			return history, nil
		}
		adopted = copiedMarks(students, histories)
		return slices.Insert(history, 0, adopted...), nil
	})
	if err != nil || len(adopted) == 0 {
		return err
	}

	for _, id := range slices.Sorted(maps.Keys(histories)) {
		err := s.ChangeMarks(ctx, id, func(history []class.SetMark) ([]class.SetMark, error) {
			for _, m := range adopted {
				history = withoutCopies(history, m.SetMark)
			}
			return history, nil
		})
		if err != nil && !errors.Is(err, ErrNoStudent) {
			return err
		}
	}
	return nil
}

// copiedMarks returns the last mark in each exercise that all enrolled students have, without a time. The mark of a
// class's only student cannot be told from the student's own, so it does not count.
func copiedMarks(students []class.Student, histories map[string][]class.SetMark) (found []standing.Mark) {
	hasLeft := func(who class.Student) bool { return who.Dropped || who.MergedInto != "" }
	enrolled := slices.DeleteFunc(slices.Clone(students), hasLeft)
	if len(enrolled) < 2 {
		return nil
	}

	for _, m := range slices.Backward(histories[enrolled[0].ID]) {
		lacksIt := func(who class.Student) bool { return !slices.Contains(histories[who.ID], m) }
		replacesIt := func(later standing.Mark) bool { return isSameExercise(later.SetMark, m) }
		isCopy := m.Time.IsZero() && m.Comment == nil && !slices.ContainsFunc(enrolled, lacksIt)
		if !isCopy || slices.ContainsFunc(found, replacesIt) {
			continue
		}

		// A student's copy hides the marks of merged records. A standing mark would not, so the copies stay then.
		isRival := func(other class.SetMark) bool { return isSameExercise(other, m) && other != m }
		isMergedRival := func(who class.Student) bool {
			return who.MergedInto != "" && slices.ContainsFunc(histories[who.ID], isRival)
		}
		if slices.ContainsFunc(students, isMergedRival) {
			continue
		}

		forAll := standing.Mark{SetMark: m}
		forAll.Time = timeOfCopy
		for _, who := range students {
			if who.MergedInto == "" && lacksIt(who) {
				forAll.Except = append(forAll.Except, who.ID)
			}
		}
		found = append(found, forAll)
	}
	slices.Reverse(found)
	return found
}

// withoutCopies removes the copies of a mark from a student's history. Marks that came after them still replace it.
func withoutCopies(history []class.SetMark, copied class.SetMark) []class.SetMark {
	copied.Time = time.Time{}
	if !slices.Contains(history, copied) {
		return history
	}

	for i := len(history) - 1; history[i] != copied; i-- {
		if isSameExercise(history[i], copied) && history[i].Time.IsZero() {
			history[i].Time = timeAfterCopy
		}
	}
	return slices.DeleteFunc(history, func(m class.SetMark) bool { return m == copied })
}

// isSameExercise reports whether two marks set the points of the same exercise.
func isSameExercise(a, b class.SetMark) bool {
	return a.Lab == b.Lab && a.Exercise == b.Exercise && a.Comment == nil && b.Comment == nil
}
