package board

import (
	"fmt"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func copyingClass() *Board {
	return New(Course{Judged: func(_, _, _ string) (class.Judgement, bool) {
		return class.Judgement{Verdict: class.Confirmed, Points: 5}, true
	}})
}

func submitCopy(b *Board, id string, when int64) {
	passed := class.Exercise{Points: 5, Worth: 5, Passed: at(1), Evidence: "same"}
	b.Submit(record(id, fmt.Sprint("key-", when), "x", when, map[string]class.Exercise{"y": passed}))
}

func TestTheCostOfFindingCopiesGrowsWithTheClass(t *testing.T) {
	allocated := func(students int) float64 {
		b := copyingClass()
		for i := range students {
			b.Join(class.Student{ID: fmt.Sprint(i), Name: fmt.Sprint(i)})
			submitCopy(b, fmt.Sprint(i), int64(i+1))
		}

		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		view := b.View()
		runtime.ReadMemStats(&after)

		for _, row := range view.Students {
			require.Equal(t, 1, row.Doubtful, row.Name)
		}
		return float64(after.TotalAlloc - before.TotalAlloc)
	}

	require.Less(t, allocated(3000)/allocated(300), 20.0, "comparing every pair gives about 100")
}

func TestWhoWasFirstFollowsLaterChanges(t *testing.T) {
	b := copyingClass()
	for i, id := range []string{"ada", "bob", "cleo", "dan"} {
		b.Join(class.Student{ID: id, Name: id})
		submitCopy(b, id, int64(10+i))
	}
	why := func(id string) string {
		b.View()
		return b.shares(b.person(id), "x", "y", "same", class.Judgement{}).why
	}
	require.Contains(t, why("ada"), "bob submitted the same measurements later")
	require.Contains(t, why("dan"), "ada submitted the same measurements first")

	submitCopy(b, "dan", 5)
	require.Contains(t, why("ada"), "dan submitted the same measurements first")

	b.Join(class.Student{ID: "dan", Name: "dan", MergedInto: "ada"})
	b.Join(class.Student{ID: "ada", Name: "ada", Merged: "dan"})
	require.Contains(t, why("ada"), "bob submitted the same measurements later")

	b.Leave("bob")
	require.Contains(t, why("ada"), "cleo submitted the same measurements later")
}
