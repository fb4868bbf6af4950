package study

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestALessonThatWasFinishedWithAnOlderVersionStaysFinished(t *testing.T) {
	lab, err := labs.Open(t.Context(), "retry-storm", labs.Options{})
	require.NoError(t, err)
	var done progress.Lab
	for _, s := range lesson.Steps(lab.Guide(), lab.Format.Exercises) {
		require.NotEmpty(t, stepsLeft(stepsOf(lab), done))
		done.Steps = append(done.Steps, s.ID)
	}
	require.Empty(t, stepsLeft(stepsOf(lab), done))
}
