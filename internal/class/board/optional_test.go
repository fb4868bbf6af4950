package board

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAnOptionalExerciseIsInNobodysTotal(t *testing.T) {
	exercises := []Exercise{{ID: "any", Worth: 4}, {ID: "x86", Worth: 6, Optional: true}}
	b := New(Course{Labs: []Lab{{Slug: "cases", Exercises: exercises}}})
	passed := func(points float64, evidence string) class.Exercise {
		return class.Exercise{Attempts: 1, Points: points, Worth: int(points), Passed: at(1000), Evidence: evidence}
	}
	for who, done := range map[string]map[string]class.Exercise{
		"Ada":   {"any": passed(4, "a")},
		"Grace": {"any": passed(4, "b"), "x86": passed(6, "c")},
		"Isaac": {"any": passed(4, "d"), "x86": {Attempts: 1, Worth: 6}},
	} {
		b.Join(class.Student{ID: who, Name: who})
		b.Submit(record(who, who, "cases", 1000, done))
	}
	extra := map[string]float64{"Grace": 6}
	requireRows := func() {
		rows := b.View().Students
		require.Len(t, rows, 3)
		for _, row := range rows {
			require.Equal(t, 4.0, row.Points, row.ID)
			require.Equal(t, 4, row.Worth, row.ID)
			require.Equal(t, extra[row.ID], row.ExtraPoints, row.ID)
		}
	}
	requireRows()
	for _, assigned := range [][]string{{"cases"}, {"cases/any", "cases/x86"}} {
		b.Assign(class.Assignment{Name: "one", Exercises: assigned})
		requireRows()
		for _, who := range []string{"Ada", "Grace", "Isaac"} {
			want := Due{Name: "one", Exercises: assigned, Passed: 1, Of: 1, Points: 4, Worth: 4}
			require.Equal(t, []Due{want}, b.Due(who), who)
		}
	}
	_, worth := b.columns(nil)
	require.Equal(t, map[string]int{"cases": 4}, worth)
}
