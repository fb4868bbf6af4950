package grader

import (
	"encoding/json"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func joinByHand(t *testing.T) client.Member {
	student := client.Member{Class: "Autumn", ID: "0123456789abcdef", Name: "Ada", ByHand: true}
	require.NoError(t, student.Save(member.File()))
	return student
}

func TestTheClassLearnsWhichCheckHasFailedButNotItsOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		ex := editTask()
		f := fakelab.New(t, ex)
		student, grader := joinByHand(t), graderOf(f)
		grader.Copy(t.Context(), ex)
		require.NoError(t, grader.Prepare(t.Context(), ex))
		f.Prints = func() string { return "private words" }

		require.False(t, tries(t, grader, ex, ""))

		packed := member.LastAttempts(student, nil)[0].Attempts[ex.ID]
		text, err := class.Unpack(packed.Gzip, packed.Digest)
		require.NoError(t, err)
		require.Equal(t, []string{ex.Edit.Checks[0].Text}, exercise.FailedIn(text))
		require.NotContains(t, string(text), "private words")
	})
}

func TestAWrongNumberInALabOfTheCatalogueIsSubmitted(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		f := fakelab.New(t, ex)
		f.Prints = func() string { return "216" }

		require.False(t, tries(t, graderOf(f), ex, "9999"))

		state := f.ProgressIn(t, ex)
		found, err := outbox.Submissions(outbox.Lab{
			Done:  progress.Lab{Lab: f.Files.Slug, Exercises: map[string]*progress.Exercise{ex.ID: &state}},
			Worth: func(string) int { return ex.Worth() },
		}, outbox.Remembered{}, time.Now())
		require.NoError(t, err)
		require.Equal(t, []class.Answer{{Key: "9999"}}, found.Submissions[0].Answers[ex.ID])
	})
}

func TestOnlyTheFirstFailureWithTheSameFilesIsAnAttempt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.PingTask()
		f := fakelab.New(t, ex)
		l, err := graderOf(f).Exercises(t.Context())
		require.NoError(t, err)
		check := func(output string) int {
			f.Prints = func() string { return output }
			_, err := attempt(t.Context(), f.Env(), l, ex, "", nil)
			require.NoError(t, err)
			return len(f.ProgressIn(t, ex).Attempts)
		}

		require.Equal(t, 1, check("no"))
		l.IsUnchanged = true
		require.Equal(t, 1, check("no"))
		require.Equal(t, 2, check("PONG"))
	})
}

func TestTheInstructorsCommentIsBesideTheExercise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const comment = "see *line* 12"
		ex := fakelab.PingTask()
		f := fakelab.New(t, ex)
		marks := []board.Mark{{Lab: f.Files.Slug, Exercise: ex.ID, Comment: comment}}
		text, err := json.Marshal(member.Standing{Marks: marks})
		require.NoError(t, err)
		file := filepath.Join(filepath.Dir(member.File()), "standing", joinByHand(t).ID+".json")
		require.NoError(t, client.WritePrivate(file, text))
		f.Prints = func() string { return "no" }

		require.False(t, tries(t, graderOf(f), ex, ""))
		require.Contains(t, f.Shown.String(), "your instructor's comment: "+comment)

		f.Shown.Reset()
		require.NoError(t, f.Env().Markdown(Text((&Lab{Lab: f.Files}).Showing(ex))))
		require.Contains(t, f.Shown.String(), comment)
	})
}
