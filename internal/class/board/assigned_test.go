package board

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestPointsAreOfWhatCounts(t *testing.T) {
	l := newLecture(t, "Ada", "Grace")
	l.hand("Ada", "straggler", 1000, right("a"))
	l.Submit(record("Grace", "g", "cache", 1000, map[string]class.Exercise{"hit": {Attempts: 1, Points: 4, Worth: 10, Passed: at(1000), Evidence: "g"}}))
	for _, row := range l.View().Students {
		require.Equal(t, []any{4.0, 20}, []any{row.Points, row.Worth}, "both labs were opened by somebody")
	}

	// What was assigned counts, and nothing else.
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier/straggler", "join-barrier/pile-up"}})
	v := l.View()
	require.Len(t, v.Assignments, 1)
	require.Equal(t, []any{4.0, 0.0, 8}, []any{v.Students[0].Points, v.Students[0].ExtraPoints, v.Students[0].Worth})
	require.Equal(t, []any{0.0, 4.0, 8}, []any{v.Students[1].Points, v.Students[1].ExtraPoints, v.Students[1].Worth})
	require.Equal(t, []Due{{Name: "one", Exercises: v.Assignments[0].Exercises, Passed: 1, Of: 2, Points: 4, Worth: 8}}, l.Due("Ada"))
	l.Unassign("one")
	require.Equal(t, 20, l.View().Students[0].Worth)
}

func TestTheServersClockDecidesWhatIsLate(t *testing.T) {
	l := newLecture(t, "In time", "Late", "Extended", "Group")
	l.Join(class.Student{ID: "Group", Name: "Group", Joined: *at(100), Group: "B"})
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Due: *at(2000), Late: 50,
		Extensions: []class.Extension{{Student: "Extended", Due: *at(3000)}, {Group: "B", Due: *at(2500)}}})
	// All of them passed at 1000, by their own clocks.
	for who, received := range map[string]int64{"In time": 2000, "Late": 2001, "Extended": 3000, "Group": 2501} {
		l.hand(who, "straggler", received, right(who))
	}
	for who, want := range map[string][]any{
		"In time": {4.0, false, at(2000), at(2000)}, "Late": {2.0, true, at(2001), at(2000)},
		"Extended": {4.0, false, at(3000), at(3000)}, "Group": {2.0, true, at(2501), at(2500)},
	} {
		m := l.mark(who, "straggler")
		require.Equal(t, want, []any{m.Points, m.Late, m.Received, m.Due}, who)
	}
	row, _ := l.Row("Late")
	require.Equal(t, 1, row.Late)
	require.True(t, l.Due("Extended")[0].Extended)
	require.False(t, l.Due("Late")[0].Extended)

	for worth, want := range map[int]float64{0: 0, 100: 4} {
		l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Due: *at(2000), Late: worth})
		m := l.mark("Late", "straggler")
		require.Equal(t, []any{want, true}, []any{m.Points, m.Late})
	}
}

func TestPartOfATaskThatWasInTimeKeepsItsPoints(t *testing.T) {
	l := newLecture(t, "Ada", "Fake")
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Due: *at(2000)})
	l.hand("Ada", "go-on", 1500, class.Exercise{Attempts: 1, Points: 1})
	l.hand("Ada", "go-on", 2500, class.Exercise{Attempts: 2, Points: 2, Passed: at(1000), Evidence: "a"})
	m := l.mark("Ada", "go-on")
	require.Equal(t, []any{1.0, true}, []any{m.Points, m.Late})

	// A claim without evidence does not save the date for a later proof.
	l.hand("Fake", "straggler", 1500, right(""))
	l.hand("Fake", "straggler", 2500, right("f"))
	m = l.mark("Fake", "straggler")
	require.Equal(t, []any{0.0, true}, []any{m.Points, m.Late})
}

func TestWhoIsStuckIsShown(t *testing.T) {
	l := newLecture(t, "Isaac Newton", "Two", "Watching", "Passed")
	for i := range 4 {
		l.hand("Isaac Newton", "straggler", int64(1000+i), class.Exercise{Attempts: i + 1})
		l.hand("Watching", "go-on", int64(1000+i), class.Exercise{Attempts: min(2, i+1)})
		l.hand("Passed", "straggler", int64(1000+i), class.Exercise{Attempts: i + 1})
	}
	l.hand("Two", "straggler", 1000, class.Exercise{Attempts: 2})
	e := right("p")
	e.Attempts = 5
	l.hand("Passed", "straggler", 1010, e)
	newton := Stuck{Student: "Isaac Newton", Name: "Isaac Newton", Lab: "join-barrier", Exercise: "straggler", Tries: 4, Since: *at(1000), Last: *at(1003)}
	v := l.View()
	require.Equal(t, []Stuck{newton}, v.Stuck)
	require.Equal(t, []Stuck{newton}, v.Students[0].Stuck)
	for _, h := range v.Hardest {
		if h.Exercise == "straggler" {
			require.Equal(t, []any{3, 1, 0.33, 0, 1}, []any{h.Tried, h.Passed, h.Share, h.FirstTry, h.Stuck})
		}
	}

	l.hand("Watching", "go-on", 1004, class.Exercise{Attempts: 3})
	require.Equal(t, "Watching", l.View().Stuck[0].Name, "three failures of a task in four seconds")

	l.SetMarks("Watching", []class.SetMark{{Lab: "join-barrier", Exercise: "go-on", Comment: new("try again")}})
	require.Len(t, l.View().Stuck, 2, "a comment settles nothing")
	l.SetMarks("Watching", []class.SetMark{{Lab: "join-barrier", Exercise: "go-on", Points: 1, Worth: 2}})
	require.Equal(t, []Stuck{newton}, l.View().Stuck)
	excused := []class.Excuse{{Student: "Isaac Newton"}}
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Excused: excused})
	require.Empty(t, l.View().Stuck)
}
