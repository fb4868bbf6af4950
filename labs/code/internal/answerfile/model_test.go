package answerfile_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestASolutionMustFitItsExerciseAndStaysWithTheAuthor(t *testing.T) {
	dir, learner := filepath.Join(t.TempDir(), "mine"), t.TempDir()
	_, err := labs.Init(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	solutions, err := lab.ModelSolutions()
	require.NoError(t, err)
	command := solutions["which-shard"].Commands[0]

	names, err := labs.InitForLearner(t.Context(), dir, learner)
	require.NoError(t, err)
	for _, name := range names {
		text, err := fs.ReadFile(os.DirFS(learner), name)
		require.NoError(t, err)
		require.NotContains(t, string(text), command, name)
	}

	answers, err := os.ReadFile(filepath.Join(dir, "answers.yaml"))
	require.NoError(t, err)
	for _, c := range []struct{ old, new, want string }{
		{"variant: eject", "edits: [{file: ../other.yml}]", `is about twemproxy.yml, not about "../other.yml"`},
		{"number: 43%", "commands: [ls]", "is a question"},
		{"number: 43%", "edits: [{file: x}]", "has no files to edit"},
		{"commands: [" + command + "]", "number: 1%", "does not ask for a number"},
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, "answers.yaml"), []byte(strings.Replace(string(answers), c.old, c.new, 1)), 0o600))
		_, err := labs.Open(t.Context(), dir, labs.Options{})
		require.ErrorContains(t, err, c.want)
	}
}

func TestWrongSolutionsStayWithTheAuthor(t *testing.T) {
	author, learner, student := t.TempDir(), t.TempDir(), filepath.Join(t.TempDir(), "herd")
	_, err := labs.Init(t.Context(), "thundering-herd", author)
	require.NoError(t, err)
	_, err = labs.InitForLearner(t.Context(), author, learner)
	require.NoError(t, err)
	_, _, err = labs.InitForClass(t.Context(), author, student)
	require.NoError(t, err)
	for dir, want := range map[string]bool{author: true, learner: false, student: false} {
		files, err := filepath.Glob(filepath.Join(dir, "*.*"))
		require.NoError(t, err)
		require.NotEmpty(t, files)
		found := false
		for _, file := range files {
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			found = found || strings.Contains(string(text), "users who never reload")
		}
		require.Equal(t, want, found, dir)
	}
}

func TestAnEditWithALineBreakAppliesToAFileWithCRLF(t *testing.T) {
	edit := labs.Replacement{Old: "    return note\n", New: "    check(note)\n    return note\n"}
	text, err := edit.Apply("def read():\r\n    return note\r\n")
	require.NoError(t, err)
	require.Equal(t, "def read():\r\n    check(note)\r\n    return note\r\n", text)
}
