package server

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

func TestNewStagesDoNotChangeTheTotalOfAnExistingAssignment(t *testing.T) {
	const lab = "implement-etcd-locks"
	var stored class.Assignment
	require.NoError(t, json.Unmarshal([]byte(`{"name": "locks", "exercises": ["`+lab+`"], "late": 100}`), &stored))
	worth := func(a class.Assignment) int {
		stages := []board.Exercise{{ID: "take", Worth: 1}, {ID: "every-call", Worth: 2}, {ID: "at-once", Worth: 2}}
		b := board.New(board.Course{Labs: []board.Lab{{Slug: lab, Exercises: stages}}})
		var old class.Assignment
		if a.Name == stored.Name {
			old = stored.Migrated()
		}
		b.Assign(a.Replacing(old).Migrated())
		b.Join(class.Student{ID: "ada"})
		return b.Due("ada")[0].Worth
	}
	require.Equal(t, 1, worth(stored))
	require.Equal(t, 1, worth(class.Assignment{Name: "locks", Exercises: []string{lab}, Late: 50}), "other rules")
	require.Equal(t, 5, worth(class.Assignment{Name: "new", Exercises: []string{lab}}))
	require.Equal(t, 2, worth(class.Assignment{Name: "more", Exercises: []string{lab + "/at-once"}}))
}
