package board

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/lib/property"
)

// anything draws a state of an exercise that a student may submit.
func anything() *rapid.Generator[class.Exercise] {
	moment := rapid.Custom(func(t *rapid.T) *time.Time {
		if n := rapid.Int64Range(0, 5).Draw(t, "moment"); n > 0 {
			return at(n)
		}
		return nil
	})
	return rapid.Custom(func(t *rapid.T) class.Exercise {
		e := class.Exercise{
			Attempts: rapid.IntRange(0, 9).Draw(t, "attempts"), Points: float64(rapid.IntRange(0, 5).Draw(t, "points")), Worth: 5,
			Hints: rapid.IntRange(0, 2).Draw(t, "hints"), Passed: moment.Draw(t, "passed"), Revealed: moment.Draw(t, "revealed"),
			Evidence: rapid.SampledFrom([]string{"", "a", "b", "c"}).Draw(t, "evidence"), Size: rapid.SampledFrom([]int{0, 0, 70_000}).Draw(t, "size"),
		}
		if rapid.Bool().Draw(t, "new") {
			e.Wrong = new(rapid.IntRange(0, 4).Draw(t, "wrong"))
		}
		return e
	})
}

func TestTheOrderOfEventsDoesNotMatter(t *testing.T) {
	judged := Course{
		Labs: []Lab{{Slug: "sharded-redis", Exercises: []Exercise{{ID: "share", Worth: 5, Kind: Number}, {ID: "which", Worth: 5, Kind: Choice}, {ID: "eject", Worth: 5}}}},
		Judged: func(_, _, digest string) (class.Judgement, bool) {
			return class.Judgement{Verdict: class.Confirmed, Points: 5, Time: *at(9), Measured: "every " + digest}, digest != "c"
		},
		HintCost: func(_, _ string, hints int) int { return hints },
	}
	property.Check(t, func(t *rapid.T) {
		events := []func(*Board){
			func(b *Board) { b.Made(*at(2)) },
			func(b *Board) {
				b.Assign(class.Assignment{Name: "one", Exercises: []string{"sharded-redis/share"}, Due: *at(2), Late: 50})
			},
			func(b *Board) {
				b.Assign(class.Assignment{Name: "two", Exercises: []string{"sharded-redis/eject"}, Tries: 2, Due: *at(1), Extensions: []class.Extension{{Student: "1", Due: *at(2)}}})
			},
		}
		for i := range rapid.IntRange(1, 4).Draw(t, "students") {
			id := fmt.Sprint(i)
			events = append(events, func(b *Board) { b.Join(class.Student{ID: id, Name: "s" + id, Joined: *at(3)}) })
			for j := range rapid.IntRange(0, 5).Draw(t, "submissions") {
				exercises := rapid.MapOfN(rapid.SampledFrom([]string{"share", "which", "eject"}), anything(), 1, 3).Draw(t, "exercises")
				r := record(id, fmt.Sprint(j), rapid.SampledFrom([]string{"sharded-redis", "other"}).Draw(t, "lab"), int64(j/2), exercises) // some at the same time
				events = append(events, func(b *Board) { b.Submit(r) })
			}
		}
		one, two := New(judged), New(judged)
		for _, e := range events {
			e(one)
		}
		for _, e := range append(rapid.Permutation(events).Draw(t, "order"), events...) { // and each of them twice
			e(two)
		}
		require.Equal(t, one.Export(*at(0)), two.Export(*at(0)))
		require.Equal(t, one.View(), two.View())
		require.Equal(t, one.Due("1"), two.Due("1"))
	})
}
