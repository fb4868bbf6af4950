package score

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/roster"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// quizSchool returns a school whose students have a quiz with the key b, which is due in an hour.
func quizSchool(t *testing.T, personal bool, students ...string) (*term, *class.Assignment) {
	s := newSchool(t, students...)
	s.offer("quiz", quiz("b"))
	rules := &class.Assignment{Name: "q", Exercises: []string{"quiz"}, Personal: personal, Due: s.now().Add(time.Hour)}
	s.do(func(b *board.Board) { b.Assign(*rules) })
	return &term{school: s}, rules
}

func (s *school) answer(m *machine, choices string) {
	for choice := range strings.FieldsSeq(choices) {
		s.play(m, choice, nil)
		s.submit(m, s.sheet(m, "quiz"))
	}
}

func TestARegradingNeverReadsAnswersAgainstOtherChoices(t *testing.T) {
	for _, personal := range []bool{false, true} {
		s, _ := quizSchool(t, personal, strings.Split("abcdefghijklmnopqrst", "")...)
		for _, m := range s.students {
			s.answer(m, "b")
		}
		longer := quiz("b")
		longer[0].Predict.Choices = append(longer[0].Predict.Choices, format.Choice{Key: "d", Text: "d"})
		s.offer("quiz", longer)
		err := s.board().CheckRegrade(board.Course{Labs: s.labs}.Questions("quiz", s.now()))
		if personal {
			require.ErrorContains(t, err, "the choices of quiz/q have changed")
		} else {
			require.NoError(t, err, "each key still means the same choice")
		}
		require.Empty(t, s.regrade("quiz").Changes, "a regrading that an older server has stored takes no points")

		swapped := quiz("a")
		swapped[0].Predict.Choices[0].Text, swapped[0].Predict.Choices[1].Text = "b", "a"
		s.offer("quiz", swapped)
		require.Error(t, s.board().CheckRegrade(board.Course{Labs: s.labs}.Questions("quiz", s.now())))
	}
}

func TestAMergeKeepsTheTimesOfSubmission(t *testing.T) {
	for _, personal := range []bool{false, true} {
		s, _ := quizSchool(t, personal, "listed", "guest")
		m := s.students[1]
		s.answer(m, "c b")
		onTime := s.mark(m, "quiz", "q")
		s.clock = s.clock.Add(2 * time.Hour)
		m.id = "listed" // she uses her personal link, and submits everything again
		clear(m.sent)
		s.submit(m, s.sheet(m, "quiz"))
		require.False(t, s.mark(m, "quiz", "q").Counts)

		apart := s.board().Export(s.now())
		changed, err := roster.Merge(s.records, "guest", "listed")
		require.NoError(t, err)
		s.store(changed...)
		onTime.Student, onTime.Name = "listed", "listed"
		require.Equal(t, []board.Mark{onTime}, s.board().Export(s.now()).Marks)
		require.Equal(t, []string{"listed@example.org", "listed", "50", "2"},
			s.table("moodle", s.board().Export(s.now()))[1][:4])

		changed, err = roster.Separate(s.records, "guest")
		require.NoError(t, err)
		s.store(changed...)
		require.Equal(t, apart, s.board().Export(s.now()))
	}
}

func TestExportsLeaveOutWhatIsNotDueOrExcused(t *testing.T) {
	s, rules := quizSchool(t, false, "done", "excused", "extended", "idle")
	rules.Excused = []class.Excuse{{Student: "excused"}}
	rules.Extensions = []class.Extension{{Student: "extended", Due: rules.Due.Add(24 * time.Hour)}}
	s.answer(s.students[0], "b")
	column := func(format string, at int) (cells []string) {
		lines := s.table(format, s.board().Export(s.now()))
		for _, line := range lines[len(lines)-4:] {
			cells = append(cells, line[at])
		}
		return cells
	}
	require.Equal(t, []string{"", "EX", "", ""}, column("canvas", 5))
	require.Equal(t, slices.Repeat([]string{""}, 4), column("moodle", 2))
	s.clock = s.clock.Add(2 * time.Hour)
	require.Equal(t, []string{"4", "EX", "", "0"}, column("canvas", 5))
	require.Equal(t, []string{"100", "", "", "0"}, column("moodle", 2))
	require.Equal(t, []string{"4", "excused", "", ""}, column("gradebook", 6))
	require.Equal(t, []string{"4", "0", "0", "4"}, column("gradebook", 5))
}

func TestTheInstructorSeesWrongChoicesAndLostPoints(t *testing.T) {
	s, rules := quizSchool(t, false, "ada")
	s.answer(s.students[0], "c a b")
	require.Equal(t, []string{"c", "a"}, s.board().WrongChoices("ada", "quiz", "q"))
	before := s.board().Export(s.now())
	rules.Personal = true
	lost := class.MarkChange{Student: "ada", Name: "ada", Lab: "quiz", Exercise: "q", Before: 1, Worth: 4}
	require.Equal(t, []class.MarkChange{lost}, s.board().Export(s.now()).Losses(before))
}
