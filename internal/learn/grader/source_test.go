package grader

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

func TestAPassedTaskHasItsOwnFilesAsSourceAndSaysSoBefore(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		ex := editTask()
		ex.Edit.Files = []string{"twemproxy.yml"}
		f := fakelab.New(t, ex)
		student := client.Member{Class: "Autumn", ID: "0123456789abcdef", Name: "Ada"}
		student.ByHand = true
		require.NoError(t, student.Save(member.File()))

		grader := graderOf(f)
		dir := grader.Copy(t.Context(), ex).Dir
		require.NoError(t, grader.Prepare(t.Context(), ex))
		require.Contains(t, f.Shown.String(), "Autumn gets your twemproxy.yml, and no other file")

		given, err := f.Files.File("twemproxy.yml")
		require.NoError(t, err)
		edited := string(given) + "# mine\n"
		require.NoError(t, os.WriteFile(filepath.Join(dir, "twemproxy.yml"), []byte(edited), 0o600))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "notes.txt"), []byte("private"), 0o600))
		f.Prints = func() string { return "no" }
		require.False(t, tries(t, grader, ex, ""), f.Shown.String())
		require.Len(t, member.LastAttempts(student, nil), 1)
		f.Prints = func() string { return "PONG" }
		require.True(t, tries(t, grader, ex, ""), f.Shown.String())
		require.Empty(t, member.LastAttempts(student, nil), "the pass replaces it")

		evidence, err := score.For(f.Files.Slug, "").Evidence(ex.ID)
		require.NoError(t, err)
		files, err := exercise.SourceIn(evidence)
		require.NoError(t, err)
		require.Equal(t, []exercise.SourceFile{{Name: "twemproxy.yml", Text: edited}}, files)
	})
}
