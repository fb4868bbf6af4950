package score

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

func quiz(key string) []format.Exercise {
	choices := []format.Choice{{Key: "a", Text: "a"}, {Key: "b", Text: "b"}, {Key: "c", Text: "c"}}
	return []format.Exercise{{
		ID: "q", Points: 4, Hints: []format.Hint{{Text: "look", Cost: 1}},
		Predict: &format.Predict{Choices: choices, Answer: format.ClearAnswer(key)},
	}}
}

// play carries out one word of a story. A single letter is an answer, by the text of its choice.
func (s *school) play(m *machine, word string, rules *class.Assignment) {
	s.tick()
	sheet := s.sheet(m, "quiz")
	ex, err := s.exercises("quiz")[0].For(m.standing.Assignments[0].Seeds["quiz/q"])
	require.NoError(s.t, err)
	switch key, isKey := strings.CutPrefix(word, "key="); {
	case isKey:
		s.offer("quiz", quiz(key))
	case word == "regrade":
		s.regrade("quiz")
	case word == "due":
		rules.Due = s.now()
	case word == "hint":
		_, _, err = sheet.Hint(ex)
	case word == "reveal":
		_, err = sheet.Reveal(ex)
	case word == "reset":
		err = m.store.Reset("quiz", "")
	default:
		e := exercise.Evidence{Time: s.now(), Seed: m.standing.Assignments[0].Seeds["quiz/q"]}
		for _, c := range ex.Predict.Choices {
			if c.Text == word {
				e.Answer = c.Key
			}
		}
		_, err = sheet.Record(ex, e, sheet.Grade(ex, e))
	}
	require.NoError(s.t, err)
}

func TestACorrectedKeyGivesWhatTheRightOneWouldHaveGiven(t *testing.T) {
	for _, c := range []struct {
		story                  string // the key is b at first
		tries                  int
		want                   float64
		old, offline, personal bool
	}{
		{story: "a key=a", want: 0},
		{story: "b key=a", want: 4},
		{story: "a key=a regrade", want: 4},
		{story: "a key=a regrade", want: 4, personal: true},
		{story: "a key=a regrade", want: 4, offline: true},
		{story: "b key=a regrade", want: 0},
		{story: "b key=a regrade", want: 0, personal: true},
		{story: "b key=a regrade", want: 0, old: true},
		{story: "c a b key=a regrade", want: 2},
		{story: "c a b key=a regrade", want: 2, offline: true},
		{story: "c a b key=a regrade", want: 0, tries: 1},
		{story: "a key=a a regrade", want: 4, tries: 1},
		{story: "a key=a regrade a", want: 4, tries: 1, old: true},
		{story: "c key=a regrade a", want: 0, tries: 1, old: true},
		{story: "b key=a regrade a", want: 2},
		{story: "b key=a regrade a", want: 2, old: true},
		{story: "b key=a regrade a", want: 2, offline: true},
		{story: "b key=a regrade reset a", want: 2},
		{story: "hint a key=a regrade", want: 3},
		{story: "a hint reveal key=a regrade", want: 4},
		{story: "a hint reveal key=a regrade", want: 4, offline: true},
		{story: "reveal a key=a regrade", want: 0, offline: true},
		{story: "reveal reset a key=a regrade", want: 0},
		{story: "a due key=a regrade", want: 4},
		{story: "due a key=a regrade", want: 1},
		{story: "key=a regrade key=c c", want: 4},
		{story: "a key=a regrade key=c", want: 4},
		{story: "a key=a regrade key=c regrade", want: 0},
	} {
		s := newSchool(t, "ada")
		ada := s.students[0]
		ada.isOld = c.old
		s.offer("quiz", quiz("b"))
		rules := class.Assignment{Exercises: []string{"quiz"}, Tries: c.tries, Late: 25, Personal: c.personal}
		s.do(func(b *board.Board) { b.Assign(rules) })
		for word := range strings.FieldsSeq(c.story) {
			s.play(ada, word, &rules)
			if !c.offline {
				s.submit(ada, s.sheet(ada, "quiz"))
			}
		}
		s.submit(ada, s.sheet(ada, "quiz"))
		require.Equal(t, c.want, s.board().Export(time.Time{}).Students[0].Points, "%+v", c)
	}
}

func TestThePreviewNamesStudentsWhoseAnswersWereOnlyCounted(t *testing.T) {
	s := newSchool(t, "new", "old")
	s.students[1].isOld = true
	s.offer("quiz", quiz("b"))
	s.do(func(b *board.Board) { b.Assign(class.Assignment{Exercises: []string{"quiz"}}) })
	for _, m := range s.students {
		s.play(m, "c", nil)
		s.submit(m, s.sheet(m, "quiz"))
	}
	s.offer("quiz", quiz("a"))
	require.Equal(t, []string{"old"}, s.regrade("quiz").Unstored)
}
