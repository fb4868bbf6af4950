package board

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

// personalLecture has a personal assignment. Its evidence has the form MEASUREMENT:SEED.
func personalLecture(t *testing.T, names ...string) (l *lecture, seed func(who string) string) {
	l = newLecture(t, names...)
	l.course.Labs = []Lab{{Slug: "join-barrier", Exercises: []Exercise{{ID: "pile-up", Worth: 4, Kind: Number, Varies: true}, {ID: "straggler", Worth: 4, Kind: Number}}}}
	l.course.Judged = func(_, _, digest string) (class.Judgement, bool) {
		measured, seed, _ := strings.Cut(digest, ":")
		return class.Judgement{Verdict: class.Confirmed, Points: 4, Time: *at(1000), Measured: measured, Seed: seed}, true
	}
	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}, Personal: true, Due: *at(2000), Late: 50})
	return l, func(who string) string {
		seeds := l.Due(who)[0].Seeds
		require.Len(t, seeds, 1, "the other question does not vary")
		return seeds["join-barrier/pile-up"]
	}
}

func TestOnlyEvidenceForAStudentsOwnQuestionCounts(t *testing.T) {
	l, seed := personalLecture(t, "Ada", "copy", "common", "large", "none")
	large, none := right("l"), right("")
	large.Size, none.Wrong = 1<<20, nil
	l.hand("copy", "pile-up", 1000, right("a:"+seed("Ada"))) // even before Ada
	l.hand("Ada", "pile-up", 1001, right("a:"+seed("Ada")))
	l.hand("common", "pile-up", 1000, right("c"))
	l.hand("large", "pile-up", 1000, large)
	l.hand("none", "pile-up", 1000, none)
	for who, want := range map[string]class.Verdict{"copy": class.Contradicted, "common": class.Contradicted, "large": class.Unproved, "none": class.Unproved} {
		require.Equal(t, want, l.mark(who, "pile-up").Judged, who)
		require.Zero(t, l.points(who), who)
	}
	require.Equal(t, class.Confirmed, l.mark("Ada", "pile-up").Judged)
	require.Contains(t, l.mark("common", "pile-up").Why, "update ddsctl")

	l.hand("common", "straggler", 1000, right("s"))
	require.Equal(t, class.Confirmed, l.mark("common", "straggler").Judged)

	l.Assign(class.Assignment{Name: "one", Exercises: []string{"join-barrier"}})
	require.Empty(t, l.Due("Ada")[0].Seeds)
	for who, want := range map[string]class.Verdict{"Ada": class.Confirmed, "common": class.Confirmed, "copy": class.Contradicted} {
		require.Equal(t, want, l.mark(who, "pile-up").Judged, who)
	}
}

func TestACommonAnswerInTimeDoesNotExcuseALatePersonalOne(t *testing.T) {
	l, seed := personalLecture(t, "Ada")
	l.hand("Ada", "pile-up", 1000, right("c"))
	l.hand("Ada", "pile-up", 3000, right("a:"+seed("Ada")))
	require.InDelta(t, 2, l.points("Ada"), 0)
}

func TestTheSeedOfAStudentNeverChanges(t *testing.T) {
	require.Equal(t, "6c86bd9e2449121a", seedOf(place{"0123456789abcdef", "cache", "hit"}))
}
