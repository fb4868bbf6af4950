package lessonrun

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/labs/guidetext"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestALessonThatWasFinishedWithAnOlderVersionStaysFinished(t *testing.T) {
	lab, err := labs.Open(t.Context(), "retry-storm", labs.Options{})
	require.NoError(t, err)
	var done progress.Lab
	older, _, _ := strings.Cut(lab.Guide(), "## Further reading")
	for _, s := range lesson.Steps(older, lab.Format.Exercises) {
		require.NotEmpty(t, StepsLeft(StepsOf(lab), done))
		done.Steps = append(done.Steps, s.ID)
	}
	require.Empty(t, StepsLeft(StepsOf(lab), done))
}

func TestALessonResumesAtItsStepAfterOthersWereInsertedBeforeIt(t *testing.T) {
	open := lesson.Step{ID: "exercise open", Exercise: &format.Exercise{}}
	steps := []lesson.Step{{ID: "situation"}, {ID: "show new"}, {ID: "show old"}, open, {ID: "why"}}
	require.Equal(t, steps[3:], StepsLeft(steps, progress.Lab{Steps: []string{"situation", "show old"}}))
	require.Equal(t, steps[3:4], StepsLeft(steps, progress.Lab{Steps: []string{"situation", "show old", "why"}}))
}

func TestAReleasedLessonResumesAtEachOfItsSteps(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	lessons := 0
	for _, entry := range catalogue {
		ids := recording.ReleasedSteps(entry.Slug)
		if ids == nil {
			continue
		}
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		steps := StepsOf(lab)
		lessons++

		for stopped, id := range ids {
			left := StepsLeft(steps, progress.Lab{Lab: lab.Slug, Steps: ids[:stopped]})
			require.NotEmpty(t, left, lab.Slug)
			assert.Equal(t, recording.CurrentID(lab.Slug, id), left[0].ID,
				"%s: if the step has a new title, list it in learn/released", lab.Slug)
		}
	}
	require.Equal(t, 50, lessons)
}

func TestAnExerciseThatAnUpdateHasAddedWaitsUntilTheNextTime(t *testing.T) {
	lab, err := labs.Open(t.Context(), "kafka-pubsub", labs.Options{})
	require.NoError(t, err)
	added := lesson.Step{ID: "exercise added", Exercise: &format.Exercise{}}
	finished := []string{"situation", "show Two topics", "exercise reader-dies", "show Kill a reader"}

	for _, at := range []int{1, len(finished)} {
		steps := slices.Insert(StepsOf(lab), at, added)
		mark := bookmark{progress.New(t.TempDir(), nil), lab.Slug, steps}
		resumesAt := func() lesson.Step {
			return steps[slices.IndexFunc(steps, func(s lesson.Step) bool { return !mark.Finished(s) })]
		}
		for _, id := range finished { // as the release has stored them
			require.NoError(t, mark.store.FinishStep(lab.Slug, id))
		}

		require.Equal(t, "One partition per consumer", resumesAt().Title)
		require.NoError(t, mark.Finish(resumesAt()))
		require.Equal(t, added.ID, resumesAt().ID)
	}
}

func TestANewLearnerGetsEveryStep(t *testing.T) {
	lab, err := labs.Open(t.Context(), "kafka-pubsub", labs.Options{})
	require.NoError(t, err)
	steps := slices.Insert(StepsOf(lab), 2, lesson.Step{ID: "exercise added", Exercise: &format.Exercise{}})
	mark := bookmark{progress.New(t.TempDir(), nil), lab.Slug, steps}

	for _, step := range steps {
		require.False(t, mark.Finished(step), step.ID)
		require.NoError(t, mark.Finish(step))
	}
}

func TestEveryLessonShowsAllTheCodeOfItsGuide(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		guide, err := lab.File(labs.GuideFile)
		require.NoError(t, err)

		steps := StepsOf(lab)
		require.Contains(t, steps[0].Text, entry.Section)
		for _, e := range guidetext.Excerpts(string(guide)) {
			require.Contains(t, lesson.Outline(steps), e.Code, entry.Slug)
		}
	}
}
