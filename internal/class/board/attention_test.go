package board

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

// store is like hand, for a record that this version has stored. With a time of import, it has come in a file.
func (l *lecture) store(who, exercise string, received, imported int64, e class.Exercise) {
	l.n++
	e.Worth = 4
	r := record(who, fmt.Sprint(l.n), "join-barrier", received, map[string]class.Exercise{exercise: e})
	r.Time, r.Stored = r.Received, r.Received
	if imported > 0 {
		r.Stored, r.Import = *at(imported), &class.Import{Time: *at(imported)}
	}
	l.Submit(r)
}

func (l *lecture) listed() (lines []string) {
	for _, a := range l.Export(*at(0)).Attention {
		lines = append(lines, a.Name+": "+a.What)
	}
	return lines
}

func TestPointsThatAnOlderVersionGaveWithoutEvidenceStayAndAreListed(t *testing.T) {
	large, bare := right("l"), right("")
	large.Size, bare.Wrong = 70_000, nil
	for name, c := range map[string]struct {
		exercise string
		state    class.Exercise
	}{
		"too large": {"pile-up", large}, "no evidence": {"pile-up", bare},
		"in part": {"go-on", class.Exercise{Points: 1}},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLecture(t, "Ada")
			l.hand("Ada", c.exercise, 1000, c.state)
			l.store("Ada", c.exercise, 2000, 3000, c.state) // her next file repeats it
			require.Equal(t, c.state.Points, l.points("Ada"))
			require.Len(t, l.listed(), 1)
			require.Contains(t, l.listed()[0], "counted without proof in join-barrier/"+c.exercise)
			l.Accept(class.Acceptance{Student: "Ada", Lab: "join-barrier", Exercise: c.exercise, Time: *at(1500)}, true)
			require.Empty(t, l.listed())

			l = newLecture(t, "Bob")
			l.store("Bob", c.exercise, 1000, 0, c.state)
			require.Zero(t, l.points("Bob"), "the same claim earns nothing today, also on a server")
		})
	}
}

func TestOnlyTheServersClockSaysWhoWasFirst(t *testing.T) {
	l := newLecture(t, "Ada", "Cat")
	l.store("Ada", "straggler", 2000, 0, right("a"))
	l.store("Cat", "straggler", 1000, 3000, right("a"))
	require.Equal(t, []float64{4, 0}, []float64{l.points("Ada"), l.points("Cat")})
	require.Equal(t, []string{
		"Ada: 4 points counted without proof in join-barrier/straggler",
		"Cat: 4 points withheld in join-barrier/straggler",
	}, l.listed())
}

func TestAnAuthorWhoMeasuresAgainAfterTheDueTimeIsStillNamed(t *testing.T) {
	l := newLecture(t, "Ada", "Cat")
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Due: *at(1500)})
	l.store("Ada", "straggler", 1000, 3000, right("a"))
	l.store("Cat", "straggler", 999, 3000, right("a"))
	l.store("Ada", "straggler", 4000, 0, right("new"))
	require.Contains(t, l.listed(), "Ada: 4 points withheld in join-barrier/straggler")
	l.Accept(class.Acceptance{Student: "Ada", Lab: "join-barrier", Exercise: "straggler", Time: *at(5000)}, true)
	require.Equal(t, 4.0, l.points("Ada"))
}

func TestAPartOfATaskNeedsEvidenceFromBeforeTheDueTime(t *testing.T) {
	l := newLecture(t, "Ada", "Bob")
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Due: *at(1500)})
	l.store("Ada", "go-on", 1000, 0, class.Exercise{Points: 1, Part: "a"})
	l.store("Bob", "go-on", 1000, 0, class.Exercise{Points: 1.9})
	l.store("Ada", "go-on", 2000, 0, right("x"))
	l.store("Bob", "go-on", 2000, 0, right("y"))
	require.Equal(t, []float64{1, 0}, []float64{l.points("Ada"), l.points("Bob")})
	require.Equal(t, []string{"Bob: 1.9 points withheld in join-barrier/go-on"}, l.listed())
}

func TestEvidenceThatIsTooLargeDoesNotReplaceEvidenceThatHolds(t *testing.T) {
	l := newLecture(t, "Ada")
	large := right("l")
	large.Size = 70_000
	l.store("Ada", "pile-up", 1000, 0, right("a"))
	l.store("Ada", "pile-up", 2000, 0, large)
	require.Equal(t, class.Confirmed, l.mark("Ada", "pile-up").Judged)
}

func TestProgressCountsOnlyTheAssignedPartOfALab(t *testing.T) {
	l := newLecture(t, "Ada")
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier/straggler"}})
	l.hand("Ada", "straggler", 1000, right("a"))
	l.hand("Ada", "pile-up", 1000, right("b"))
	row, _ := l.Row("Ada")
	require.Equal(t, []int{1, 1}, []int{row.Labs[0].Passed, row.Labs[0].Of})
}
