package store

import (
	"encoding/json"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// migrateAgain migrates a store as if it had no schema.
func migrateAgain(t *testing.T, s *Store) {
	t.Helper()
	_, err := s.client.Delete(t.Context(), s.key("schema"))
	require.NoError(t, err)
	require.NoError(t, s.migrate(t.Context()))
}

func putJSON(t *testing.T, s *Store, value any, key ...string) {
	t.Helper()
	text, err := json.Marshal(value)
	require.NoError(t, err)
	_, err = s.client.Put(t.Context(), s.key(key...), string(text))
	require.NoError(t, err)
}

func TestAClassWithANewerSchemaIsRefused(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir)
	schema, _, err := s.schema(t.Context())
	require.NoError(t, err)
	require.Equal(t, len(migrations), schema)
	putJSON(t, s, schema+1, "schema")
	require.NoError(t, s.Close())

	for range 2 { // the first refusal neither changes the schema nor keeps the folder locked
		_, err = Embedded(t.Context(), dir)
		require.ErrorContains(t, err, "a newer ddsctl has stored this class (schema "+strconv.Itoa(schema+1))
		require.Contains(t, hint.Of(err), "update ddsctl")
	}
}

func TestCopiedExtensionsBecomeOneRuleAndKeepTheirDates(t *testing.T) {
	s := embedded(t)
	putJSON(t, s, Class{Name: "Autumn"}, "class")
	due := time.Date(2027, 1, 15, 0, 0, 0, 0, time.UTC)
	copies := []class.Extension{{Student: "bob", Due: due}, {Student: "ada", Due: due.Add(time.Hour), Standing: "2d"}}
	stored := []class.Assignment{{Name: "one", Due: due, Extensions: copies}, {Name: "without", Due: due}}
	for _, a := range stored {
		putJSON(t, s, a, "assignment", a.Name)
	}
	putJSON(t, s, []class.Extension{{Group: "B", Standing: "1d"}}, "standing", "extensions")

	for range 2 {
		migrateAgain(t, s)
		rules, err := s.Standing(t.Context())
		require.NoError(t, err)
		want := []class.Extension{{Group: "B", Standing: "1d"}, {Student: "ada", Standing: "2d"}}
		require.Equal(t, want, standing.List(rules.Extensions))

		all, err := s.Assignments(t.Context())
		require.NoError(t, err)
		require.Len(t, all, len(stored))
		for i, a := range all {
			require.Equal(t, stored[i].Extensions, a.Extensions)
			a.Due = due.AddDate(0, 1, 0)
			moved := standing.Derive(a, rules.Extensions)
			require.Equal(t, due.AddDate(0, 1, 2), moved.DueFor(class.Student{ID: "ada"}).UTC())
		}
	}

	raw, err := s.client.Get(t.Context(), s.key("assignment", "one"))
	require.NoError(t, err)
	require.NotContains(t, string(raw.Kvs[0].Value), "ada")
}

// setPoints returns the points that the instructor has set for each student who has any, by ID.
func setPoints(t *testing.T, s *Store) map[string]float64 {
	t.Helper()
	lab := board.Lab{Slug: "cache", Exercises: []board.Exercise{{ID: "hit", Worth: 9}}}
	b := board.New(board.Course{Labs: []board.Lab{lab}})
	var ids []string
	require.NoError(t, s.Read(t.Context(), func(c Change) {
		switch {
		case c.Joined != nil:
			b.Join(*c.Joined)
			ids = append(ids, c.Joined.ID)
		case c.Set != nil:
			b.SetMarks(c.Set.Student, c.Set.History)
		case c.SetForAll != nil:
			b.SetMarksForAll(*c.SetForAll)
		}
	}))

	points := map[string]float64{}
	for _, id := range ids {
		for _, m := range b.Marks(id) {
			points[id] = m.Points
		}
	}
	return points
}

func TestCopiedMarksBecomeOneMarkAndEverybodyKeepsTheirPoints(t *testing.T) {
	mark := func(points float64) class.SetMark {
		return class.SetMark{Lab: "cache", Exercise: "hit", Points: points, Worth: 9, Reason: "unclear"}
	}
	type marks = []class.SetMark
	for name, c := range map[string]struct {
		histories map[string]marks
		// undone are the points without the marks for all students.
		undone map[string]float64
	}{
		"between own marks": {
			map[string]marks{"ada": {mark(1), mark(5)}, "bob": {mark(5), mark(2)}, "cy": {mark(5)}, "dropped": nil},
			map[string]float64{"ada": 1, "bob": 2},
		},
		"not for everybody": {map[string]marks{"ada": {mark(5)}, "bob": nil}, map[string]float64{"ada": 5}},
		"only one student":  {map[string]marks{"ada": {mark(5)}}, map[string]float64{"ada": 5}},
	} {
		t.Run(name, func(t *testing.T) {
			s := embedded(t)
			putJSON(t, s, Class{Name: "Autumn"}, "class")
			for id, history := range c.histories {
				putJSON(t, s, class.Student{ID: id, Name: id, Dropped: id == "dropped"}, "student", id)
				putJSON(t, s, history, "submission", id, "set", "marks")
			}
			before := setPoints(t, s)
			require.InDelta(t, 5, before["ada"], 0)

			migrateAgain(t, s)
			require.Equal(t, before, setPoints(t, s))

			putJSON(t, s, c.histories["ada"], "submission", "ada", "set", "marks") // as after an interruption
			migrateAgain(t, s)
			require.Equal(t, before, setPoints(t, s))

			putJSON(t, s, []standing.Mark{}, "standing", "marks")
			require.Equal(t, c.undone, setPoints(t, s))
		})
	}
}

func TestAnOlderClassIsBackedUpBeforeItsMigrationUntilAStudentIsRemoved(t *testing.T) {
	dir := t.TempDir()
	backups := filepath.Join(dir, backupFolder)
	s := open(t, dir)
	require.NoDirExists(t, backups, "a new class has nothing to lose")
	putJSON(t, s, Class{Name: "Autumn"}, "class")
	ada := joined(t, s, "Ada")
	putJSON(t, s, 1, "schema")
	require.NoError(t, s.Close())

	s = open(t, dir)
	restored := t.TempDir()
	require.NoError(t, Restore(restored, filepath.Join(backups, "schema-1.db")))
	old, err := start(t.Context(), restored, func() error { return nil })
	require.NoError(t, err)
	schema, _, err := old.schema(t.Context())
	require.NoError(t, err)
	require.Equal(t, 1, schema)
	_, err = old.Student(t.Context(), ada.ID)
	require.NoError(t, err)
	require.NoError(t, old.Close())

	require.NoError(t, s.Remove(t.Context(), ada.ID))
	require.NoError(t, s.Close())
	require.NoError(t, open(t, dir).Close())
	require.NoDirExists(t, backups)
}
