package lessonrun

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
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

// releasedStore returns a store with the finished steps of a lab, as the last release has written them.
func releasedStore(t *testing.T, lab string, finished []string) progress.Store {
	dir := t.TempDir()
	text, err := json.Marshal(map[string]any{"version": 1, "lab": lab, "steps": finished})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, lab+".json"), text, 0o600))
	return progress.New(dir, nil)
}

func TestAReleasedLessonResumesAtEachOfItsSteps(t *testing.T) {
	released, err := os.ReadFile("../../../scenarios/exercise/progress/released.txt")
	require.NoError(t, err)

	lessons := 0
	for line := range strings.Lines(string(released)) {
		slug, joined, _ := strings.Cut(strings.TrimSpace(line), ": ")
		lab, err := labs.Open(t.Context(), slug, labs.Options{})
		require.NoError(t, err)
		steps, ids := StepsOf(lab), strings.Split(joined, " | ")
		lessons++

		for stopped, id := range ids {
			if title, shows := strings.CutPrefix(id, "show "); shows {
				id = "show " + format.CurrentTitle(slug, title)
			}
			done, err := releasedStore(t, slug, ids[:stopped]).Load(slug)
			require.NoError(t, err)

			left := StepsLeft(steps, done)
			require.NotEmpty(t, left, slug)
			assert.Equal(t, id, left[0].ID, "%s: if the step has a new title, list it in labs/code/format/retitled.go",
				slug)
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
		mark := bookmark{releasedStore(t, lab.Slug, finished), lab.Slug, steps}
		resumesAt := func() lesson.Step {
			return steps[slices.IndexFunc(steps, func(s lesson.Step) bool { return !mark.Finished(s) })]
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
		for _, e := range guidetext.Excerpts(guidetext.Without(string(guide), guidetext.Cluster)) {
			require.Contains(t, lesson.Outline(steps), e.Code, entry.Slug)
		}
	}
}
