package grader

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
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
	labcopy.Remember(l.Lab)

	l.Source = labs.SourceCatalogue
	require.Contains(t, hint.Of(l.requireSetting(edit)), "`ddsctl lab apply "+quote.Path(dir)+"`")
	require.Contains(t, hint.Of(l.requireSetting(question)), "`ddsctl lab up "+quote.Path(dir)+"`")
	require.Equal(t, "this question uses your copy in "+dir+", which starts now.", l.noteFor(question))
}
