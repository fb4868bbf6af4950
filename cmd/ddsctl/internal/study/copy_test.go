package study

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/internal/quote"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

func TestALearnerGetsBackToTheirCopy(t *testing.T) {
	l, question := runningLab(t)
	edit := format.Exercise{ID: "edit", Edit: &format.Edit{}}
	question.Needs = []string{edit.ID}
	l.Format.Exercises = []format.Exercise{edit, question}
	require.Empty(t, l.backToCopy())

	l.Source = t.TempDir()
	dir := l.Source
	require.NoError(t, os.WriteFile(filepath.Join(dir, "lab.yaml"), nil, 0o600))
	require.True(t, l.keepsCopy(edit))
	require.False(t, l.keepsCopy(format.Exercise{Do: &format.Do{}}), "the copy could solve or spoil another task")
	l.rememberCopy()

	l.Source = labs.SourceCatalogue
	require.Contains(t, hint.Of(l.requireSetting(edit)), "`ddsctl lab apply "+quote.Path(dir)+"`")
	require.Contains(t, hint.Of(l.requireSetting(question)), "`ddsctl lab up "+quote.Path(dir)+"`")
	require.Equal(t, "this question uses your copy in "+dir+", which starts now.", l.noteFor(question))
}

func TestATaskIsNotCheckedIfTheCopyChangesAFileOfNoTask(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "mine")
	_, err := labs.InitForLearner(t.Context(), "retry-storm", dir)
	require.NoError(t, err)
	l, _ := runningLab(t)
	after := func(file, old, changed string) error {
		text, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(t, err)
		edited, err := labs.Replacement{File: file, Old: old, New: changed}.Apply(string(text))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, file), []byte(edited), 0o600))
		l.Lab, err = labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)
		return l.requireSetting(format.Exercise{Edit: &format.Edit{Files: []string{"shop.yaml"}}})
	}
	require.NoError(t, after("stock.yaml", "attempts: 3", "attempts: 2"), "the file of another task")
	require.ErrorContains(t, after("database.yaml", "workers: 2", "workers: 20"), "also changes database.yaml")
	require.NoError(t, after("lab.yaml", "points: 4", "points: 5"), "an author's own lab")
}
