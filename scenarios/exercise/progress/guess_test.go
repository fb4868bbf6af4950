package progress

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// guessed returns the expected share of the points for trying one answer after another without thinking.
func guessed(ex format.Exercise) float64 {
	if ex.Predict == nil {
		return 0
	}
	chance := 0.1 // for a number without limits: the learner knows only its order of magnitude
	if n := ex.Predict.Number; n == nil {
		chance = 1 / float64(len(ex.Predict.Choices))
	} else if n.Min != nil && n.Max != nil && n.Tolerance.Absolute > 0 {
		chance = min(1, 2*n.Tolerance.Absolute/(*n.Max-*n.Min))
	}
	sum, left := 0.0, 1.0
	for wrong := 0; left > 0 && Share(wrong) > 0; wrong++ {
		sum += min(chance, left) * Share(wrong)
		left -= chance
	}
	return sum
}

func TestGuessingEarnsLessThanAThirdOfEachLab(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		earned, worth := 0.0, 0
		for _, ex := range lab.Format.Exercises {
			earned += guessed(ex) * float64(ex.Worth())
			worth += ex.Worth()
		}
		t.Logf("%s %.2f", entry.Slug, earned/float64(worth))
		require.Less(t, earned, float64(worth)/3, entry.Slug)
	}
}

func TestTheFirstAnswerCountsMost(t *testing.T) {
	for _, test := range []struct {
		answers []string
		points  float64
	}{
		{[]string{"33"}, 4},
		{[]string{"50", "33"}, 2},
		{[]string{"50", "50", "33"}, 2}, // the same answer again is not another guess
		{[]string{"50", "60", "33"}, 1},
		{[]string{"50", "60", "70", "33"}, 0},
	} {
		s := store(t)
		for _, answer := range test.answers {
			right := answer == "33"
			a := Attempt{Answer: answer, Passed: right}
			if right {
				a.Points = 4
			}
			_, err := s.Attempt("lab", "share", a)
			require.NoError(t, err)
		}
		l, err := s.Load("lab")
		require.NoError(t, err)
		require.Equal(t, test.points, l.Of("share").Best, test.answers)
		require.NotNil(t, l.Of("share").Passed)
	}
}

func TestATaskCanBeCheckedAsOftenAsNecessary(t *testing.T) {
	s := store(t)
	for _, a := range []Attempt{{}, {}, {}, {}, {Points: 4, Passed: true}} {
		_, err := s.Attempt("lab", "task", a)
		require.NoError(t, err)
	}
	l, err := s.Load("lab")
	require.NoError(t, err)
	require.Equal(t, 4.0, l.Of("task").Best)
}
