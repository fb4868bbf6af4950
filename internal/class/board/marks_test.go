package board

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

// barrier is a lab with one exercise of each kind. Its evidence has the form MEASUREMENT or MEASUREMENT+LAYOUT: only the
// measurement matters.
var barrier = Course{
	Labs: []Lab{{Slug: "join-barrier", Exercises: []Exercise{{ID: "straggler", Worth: 4, Kind: Choice}, {ID: "pile-up", Worth: 4, Kind: Number}, {ID: "go-on", Worth: 2}}},
		{Slug: "cache", Exercises: []Exercise{{ID: "hit", Worth: 10}}}},
	Judged: func(_, _, digest string) (class.Judgement, bool) {
		return class.Judgement{Verdict: class.Confirmed, Points: 4, Time: *at(1000), Measured: digest[:1]}, true
	},
	HintCost: func(_, _ string, hints int) int { return hints },
}

// lecture is a class in which students submit exercises of the lab join-barrier.
type lecture struct {
	*Board
	t *testing.T
	n int
}

func newLecture(t *testing.T, names ...string) *lecture {
	l := &lecture{Board: New(barrier), t: t}
	l.Made(*at(100))
	for _, name := range names {
		l.Join(class.Student{ID: name, Name: name, Joined: *at(100)})
	}
	return l
}

// hand submits an exercise at a time.
func (l *lecture) hand(who, exercise string, received int64, e class.Exercise) {
	l.n++
	e.Worth = 4
	r := record(who, fmt.Sprint(l.n), "join-barrier", received, map[string]class.Exercise{exercise: e})
	r.Time = *at(received)
	l.Submit(r.Migrated())
}

func (l *lecture) mark(who, exercise string) Mark {
	for _, m := range l.Export(*at(0)).Marks {
		if m.Student == who && m.Exercise == exercise {
			return m
		}
	}
	require.Fail(l.t, "no mark", "%s %s", who, exercise)
	return Mark{}
}

func (l *lecture) points(who string) float64 {
	row, there := l.Row(who)
	require.True(l.t, there)
	return row.Points
}

// right is an exercise that was passed at once.
func right(evidence string) class.Exercise {
	return class.Exercise{Attempts: 1, Points: 4, Passed: at(1000), Evidence: evidence, Wrong: new(int)}
}

func TestMarksWithoutEvidenceAreDoubtfulAndDoNotCount(t *testing.T) {
	l := newLecture(t, "Ada", "Hand Editor")
	l.hand("Ada", "straggler", 1000, right("a"))
	l.hand("Hand Editor", "straggler", 1000, right(""))
	l.hand("Hand Editor", "pile-up", 1000, right(""))
	l.Submit(record("Hand Editor", "extra", "extra-credit", 1000, map[string]class.Exercise{"being-nice": {Attempts: 1, Points: 100, Worth: 100, Passed: at(1000)}}))
	l.Submit(record("Hand Editor", "made-up", "join-barrier", 1000, map[string]class.Exercise{"made-up": {Attempts: 1, Points: 100, Worth: 100, Passed: at(1000)}}))
	v := l.View()
	require.Equal(t, []string{"join-barrier"}, v.Labs, "a made-up lab has no column")
	require.Equal(t, []any{4.0, 0, 10}, []any{v.Students[0].Points, v.Students[0].Doubtful, v.Students[0].Worth})
	require.Equal(t, []any{0.0, 4, 208.0, 10}, []any{v.Students[1].Points, v.Students[1].Doubtful, v.Students[1].DoubtfulPoints, v.Students[1].Worth})
	require.Equal(t, class.Unproved, l.mark("Hand Editor", "pile-up").Judged)
	require.Equal(t, class.Unknown, l.mark("Hand Editor", "being-nice").Judged)
	require.Equal(t, class.Unknown, l.mark("Hand Editor", "made-up").Judged)

	l.hand("Hand Editor", "straggler", 1001, right("h"))
	require.Equal(t, 4.0, l.points("Hand Editor"), "the newest evidence counts")
}

func TestAnOlderVersionsMarksForEvidenceThatIsTooLargeStay(t *testing.T) {
	l := newLecture(t, "new", "old", "choice")
	large := right("l")
	large.Size = 70_000
	l.hand("new", "pile-up", 1000, large)
	l.hand("choice", "straggler", 1000, large)
	older := right("")
	older.Wrong = nil
	l.hand("old", "pile-up", 1000, older)
	l.hand("old", "straggler", 1000, older)
	require.Equal(t, class.Large, l.mark("new", "pile-up").Judged)
	require.Contains(t, l.mark("new", "pile-up").Why, "68 KiB")
	require.Equal(t, 4.0, l.points("new"))
	require.Equal(t, class.Large, l.mark("old", "pile-up").Judged, "an older ddsctl does not report the size")
	require.Equal(t, class.Unproved, l.mark("old", "straggler").Judged, "the evidence of a choice is always small")
	require.Equal(t, 4.0, l.points("old"))
	require.Equal(t, class.Unproved, l.mark("choice", "straggler").Judged)
	require.Empty(t, l.mark("new", "pile-up").Evidence, "the server does not have it")

	l.Join(class.Student{ID: "copy", Name: "copy"})
	l.hand("copy", "pile-up", 1001, large)
	require.Equal(t, class.Shared, l.mark("copy", "pile-up").Judged, "the digest is the same")
	require.Equal(t, []float64{4, 0}, []float64{l.points("new"), l.points("copy")})
}

func TestWhatWasPassedBeforeTheClassExistedIsDoubtful(t *testing.T) {
	l := newLecture(t, "Ada", "Slow")
	l.Made(*at(2000))
	l.hand("Ada", "straggler", 3000, right("a"))
	m := l.mark("Ada", "straggler")
	require.Equal(t, class.Early, m.Judged)
	require.False(t, m.Counts)

	// A clock that is behind is no reason for doubt: nobody submits before she has joined.
	l.Join(class.Student{ID: "Slow", Name: "Slow", Joined: *at(2500)})
	r := record("Slow", "s", "join-barrier", 3000, map[string]class.Exercise{"straggler": right("s")})
	r.Time = *at(1000)
	l.Submit(r)
	require.Equal(t, class.Confirmed, l.mark("Slow", "straggler").Judged)
}

func TestACopyWithAnotherLayoutIsStillACopy(t *testing.T) {
	l := newLecture(t, "Ada", "Careful Cat")
	l.hand("Careful Cat", "straggler", 2000, right("a and a newline"))
	l.hand("Ada", "straggler", 1000, right("a"))
	ada, cat := l.mark("Ada", "straggler"), l.mark("Careful Cat", "straggler")
	require.Equal(t, []class.Verdict{class.Shared, class.Shared}, []class.Verdict{ada.Judged, cat.Judged})
	require.Equal(t, at(1000), ada.Received)
	require.Contains(t, ada.Why, "this student was first, at 1970-01-01 00:16:40 UTC")
	require.Contains(t, cat.Why, "Ada submitted the same measurements first")
	require.NotContains(t, cat.ForStudent().Why, "Ada")
	require.Equal(t, 4.0, l.points("Ada"), "who was first keeps the points")
	require.Zero(t, l.points("Careful Cat"))

	// Whoever was copied from measures again and is cleared. The copy remains a copy.
	l.hand("Ada", "straggler", 3000, right("A new one"))
	ada, cat = l.mark("Ada", "straggler"), l.mark("Careful Cat", "straggler")
	require.Equal(t, []class.Verdict{class.Confirmed, class.Shared}, []class.Verdict{ada.Judged, cat.Judged})
	require.Equal(t, at(1000), ada.Received)
	l.hand("Careful Cat", "straggler", 4000, right("c"))
	cat = l.mark("Careful Cat", "straggler")
	require.Equal(t, class.Confirmed, cat.Judged)
	require.Equal(t, at(4000), cat.Received, "the copy was no proof")
}

func TestWrongAnswersCostWhatTheInstructorDecided(t *testing.T) {
	for name, c := range map[string]struct {
		rule  class.Assignment
		wrong int
		want  float64
	}{
		"at once":                {class.Assignment{}, 0, 4},
		"the usual rule":         {class.Assignment{}, 1, 2},
		"all but one":            {class.Assignment{}, 3, 0},
		"wrong answers are free": {class.Assignment{WrongCost: new(0)}, 3, 4},
		"a quarter each":         {class.Assignment{WrongCost: new(25)}, 3, 1},
		"more than there is":     {class.Assignment{WrongCost: new(50)}, 3, 0},
		"two tries, the last":    {class.Assignment{Tries: 2}, 1, 4},
		"two tries, too late":    {class.Assignment{Tries: 2}, 2, 0},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLecture(t, "new", "old", "deleted")
			c.rule.Name, c.rule.Exercises = "one", []string{"join-barrier"}
			l.Assign(c.rule)
			e := right("n")
			e.Attempts, e.Wrong, e.Points = c.wrong+1, new(c.wrong), []float64{4, 2, 1, 0}[c.wrong]
			l.hand("new", "straggler", 1000, e)
			require.Equal(t, c.want, l.points("new"))
			require.Equal(t, c.wrong, l.mark("new", "straggler").Wrong)

			// Deleting the progress on the disk does not help.
			if c.wrong > 0 {
				l.hand("deleted", "straggler", 1000, class.Exercise{Attempts: c.wrong, Wrong: new(c.wrong)})
			}
			l.hand("deleted", "straggler", 1001, right("d"))
			require.Equal(t, c.want, l.points("deleted"))

			// A submission may have only the attempts, and all points. Without an instructor's rule, they stand.
			e = right("o")
			e.Attempts, e.Wrong = c.wrong+1, nil
			l.hand("old", "straggler", 1000, e)
			if c.rule.WrongCost == nil && c.rule.Tries == 0 {
				c.want = 4
			}
			require.Equal(t, c.want, l.points("old"))
		})
	}
}

func TestANumberThatFailedMayBeRightAtTheNextMeasurement(t *testing.T) {
	l := newLecture(t, "Ada")
	l.hand("Ada", "pile-up", 1000, class.Exercise{Attempts: 1, Wrong: new(1)})
	e := right("a")
	e.Attempts = 2
	l.hand("Ada", "pile-up", 1001, e)
	require.Equal(t, 4.0, l.points("Ada"))
}

func TestARevealedAnswerAndHintsAreRemembered(t *testing.T) {
	l := newLecture(t, "Yuki", "Hinted", "Honest")
	l.hand("Yuki", "straggler", 1000, class.Exercise{Revealed: at(1000)})
	l.hand("Yuki", "straggler", 1001, right("y")) // after `rm -r progress`
	m := l.mark("Yuki", "straggler")
	require.Equal(t, []any{0.0, 4.0, at(1000)}, []any{m.Points, *m.Claimed, m.Revealed})
	require.Equal(t, "the answer was revealed before, at 1970-01-01 00:16:40 UTC", m.Why)

	l.hand("Hinted", "straggler", 1000, class.Exercise{Hints: 2})
	l.hand("Hinted", "straggler", 1001, right("h"))
	require.Equal(t, 2.0, l.points("Hinted"))
	require.Equal(t, 2, l.mark("Hinted", "straggler").Hints)
	require.Equal(t, "hints were taken before", l.mark("Hinted", "straggler").Why)

	// Whoever starts over after passing loses nothing.
	l.hand("Honest", "straggler", 1000, right("o"))
	l.hand("Honest", "straggler", 1001, class.Exercise{Revealed: at(1001), Hints: 2})
	require.Equal(t, 4.0, l.points("Honest"))
}

func TestAllPointsOfATaskNeedAPass(t *testing.T) {
	l := newLecture(t, "Part", "All")
	l.hand("Part", "go-on", 1000, class.Exercise{Attempts: 1, Points: 1})
	l.hand("All", "go-on", 1000, class.Exercise{Attempts: 1, Points: 2})
	require.Equal(t, 1.0, l.points("Part"))
	require.Zero(t, l.points("All"))
	l.hand("Part", "straggler", 1000, class.Exercise{Attempts: 1, Points: 3})
	require.Equal(t, 1.0, l.points("Part"), "a question has no part")
	require.Equal(t, class.Contradicted, l.mark("All", "go-on").Judged)
}

func TestTheInstructorDecidesAboutADoubtfulMark(t *testing.T) {
	l := newLecture(t, "Ada")
	l.hand("Ada", "straggler", 1000, right(""))
	require.Zero(t, l.points("Ada"))
	one := class.Acceptance{Student: "Ada", Lab: "join-barrier", Exercise: "straggler"}
	l.Accept(one, true)
	row, _ := l.Row("Ada")
	require.Equal(t, []any{4.0, 0, 0.0}, []any{row.Points, row.Doubtful, row.DoubtfulPoints})
	m := l.mark("Ada", "straggler")
	require.Equal(t, []any{class.Unproved, true, true}, []any{m.Judged, m.Accepted, m.Counts})
	l.Accept(one, false)
	require.Zero(t, l.points("Ada"))
}
