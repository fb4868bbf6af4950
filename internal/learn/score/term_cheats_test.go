package score

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/intake"
	"github.com/ddsctl/ddsctl/internal/class/secret"
)

// compareWithCheats repeats the term by files, with a forger, and with a copier who dates the work of others back.
// No honest student may lose a point without being named, and no point of the two may count.
func (t *term) compareWithCheats() {
	honest := t.board().Export(t.now())
	byServer := t.events
	defer func() { t.events = byServer }()
	t.events = slices.Clone(byServer)
	works := map[string][]class.Submission{"forger": t.forgeries()}
	for _, d := range t.deliveries {
		t.events[d.event] = func(*board.Board) {}
		works[d.record] = append(works[d.record], d.Submission)
		if len(d.Evidence)+len(d.Parts) > 0 && t.random.IntN(2) == 0 {
			d.Time = d.Time.Add(-time.Second)
			d.Answers = nil // after a regrading, a right choice needs no other evidence
			works["copier"] = append(works["copier"], d.Submission)
		}
	}
	students := slices.Clone(t.records)
	for _, id := range []string{"forger", "copier"} {
		students = append(students, class.Student{ID: id, Name: id})
		t.do(func(b *board.Board) { b.Join(class.Student{ID: id, Name: id}) })
	}
	t.importAll(students, works)

	all := t.board().Export(t.now())
	isNamed := func(m board.Mark) bool {
		return slices.ContainsFunc(aboutWork(all), func(a class.Attention) bool {
			return a.Student == m.Student && a.Kind != "late" && slices.Contains(a.Exercises, m.Lab+"/"+m.Exercise)
		})
	}
	now := map[[3]string]float64{}
	for _, m := range all.Marks {
		if m.Counts {
			now[[3]string{m.Student, m.Lab, m.Exercise}] = m.Points
		}
		if m.Student == "forger" || m.Student == "copier" {
			// A copy that a corrected answer key has passed is a choice like any other.
			isGraded := m.Points > 0 && !m.Regraded
			require.False(t.t, isGraded && m.Counts, "%+v", m)
			require.True(t.t, !isGraded || isNamed(m) || !t.isInTotal(m), "%+v", m)
		}
	}
	for _, m := range honest.Marks {
		if m.Counts && now[[3]string{m.Student, m.Lab, m.Exercise}] < m.Points {
			require.True(t.t, isNamed(m), "%+v", m)
		}
	}
	require.NotEmpty(t.t, aboutWork(all))
	require.Empty(t.t, aboutWork(honest))
}

// aboutWork returns the entries about what students have handed in. Honest students can also be listed because they
// have no work, or because the lecturer has edited a lab.
func aboutWork(grades board.Export) []class.Attention {
	return slices.DeleteFunc(slices.Clone(grades.Attention), func(a class.Attention) bool {
		return slices.Contains([]string{"missing", "removed", "added", "key"}, a.Kind)
	})
}

// isInTotal reports whether the points of a mark count if there is no doubt about them.
func (t *term) isInTotal(m board.Mark) bool {
	_, exists := t.find(t.version(m.Lab), m.Exercise)
	return exists && (m.Assignment != "" || len(t.board().View().Assignments) == 0)
}

// forgeries returns a claim without evidence for each exercise, with any of the excuses that a sender can give.
func (t *term) forgeries() (list []class.Submission) {
	now := t.now()
	for _, slug := range slugs {
		for _, ex := range t.exercises(slug) {
			e := class.Exercise{Attempts: 1, Points: float64(ex.Worth()), Worth: ex.Worth(), Passed: &now}
			switch pick(t, "older version", "too large", "in part", "no excuse") {
			case "too large":
				e.Evidence, e.Size, e.LabVersion = strings.Repeat("0", 64), 70_000, t.version(slug)
			case "in part":
				e.Points, e.Passed = e.Points-0.1, nil
			case "no excuse":
				e.Wrong = new(0)
			}
			list = append(list, class.Submission{
				Version: class.Version, Key: secret.Key(), Lab: slug, Time: now,
				Exercises: map[string]class.Exercise{ex.ID: e},
			})
		}
	}
	return list
}

// importAll imports each record's submissions with an import of its own, in any order.
func (t *term) importAll(students []class.Student, works map[string][]class.Submission) {
	for _, i := range t.random.Perm(len(students)) {
		s := students[i]
		text, err := classfile.Work{Student: s.ID, Submissions: works[s.ID]}.Encode()
		require.NoError(t.t, err)
		path := filepath.Join(t.t.TempDir(), fmt.Sprint(cmp.Or(s.MergedInto, s.ID), classfile.Extension))
		require.NoError(t.t, os.WriteFile(path, text, 0o600))
		source, err := intake.Open(path)
		require.NoError(t.t, err)
		store := func(_ context.Context, id string, s class.Submission, received time.Time) error {
			record, err := s.Record(id, received)
			t.do(func(b *board.Board) { b.Submit(record) })
			return err
		}
		planner := intake.NewPlanner(class.Overview{Students: students}, intake.Options{Now: t.tick()})
		_, err = planner.Import(t.t.Context(), source.Files, store)
		require.NoError(t.t, err)
	}
}
