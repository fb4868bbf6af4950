package main

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// recordedLab returns a lab of the catalogue and its recording. It changes to the root of the repository.
func recordedLab(t *testing.T, slug string) (*labs.Lab, recording.Recording) {
	t.Chdir("../../../../..")
	subjects, err := replay.Subjects()
	require.NoError(t, err)
	subject := subjects[slices.IndexFunc(subjects, func(s replay.Subject) bool { return s.Name() == slug })]
	lab, err := subject.Open(t.Context())
	require.NoError(t, err)
	recorded, err := subject.Load(t.Context())
	require.NoError(t, err)
	return lab, recorded
}

func TestASceneGoesFromTheHealthyLabToItsMainMoment(t *testing.T) {
	shown, err := sceneOf(recordedLab(t, "sharded-redis"))
	require.NoError(t, err)
	for _, columns := range []int{wideColumns, narrowColumns} {
		frames, err := shown.frames(t.Context(), columns)
		require.NoError(t, err)
		stop, last := shown.positions()
		require.Positive(t, stop)
		require.Len(t, frames, last+1)
		text := func(i int) string { return strings.Join(frames[i], "\n") }
		assert.Contains(t, text(stop), "no faults")
		assert.NotContains(t, text(stop), "down")
		assert.Contains(t, text(stop+1), "redis-2: ✗ down") // a Snapshot can have this before it has the fault
		assert.Contains(t, text(last), "kill")
		assert.NotContains(t, text(last-1), "The requests for the dead shard fail")
		assert.Contains(t, text(last), "The requests for the dead shard fail")
		assert.NotRegexp(t, `topology|Enter|esc`, text(last), "no tabs or keys")
	}
}

func TestASceneBeginsAtRestIfItsStepFindsTheLabBroken(t *testing.T) {
	failing := telemetry.Snapshot{Traffic: []telemetry.Traffic{{Workload: "users", Achieved: 8}}}
	s := scene{seen: slices.Concat(make([]telemetry.Snapshot, 8), slices.Repeat([]telemetry.Snapshot{failing}, 30))}
	for i := range s.seen {
		s.seen[i].Time = time.Unix(int64(i), 0)
	}
	s.seen[31].Faults = []telemetry.Fault{{ID: "reset"}}
	s.seen[35].Faults = []telemetry.Fault{{ID: "slow"}}
	s.step.Found = &moment.Found{Before: s.seen[30].Time}
	s.chooseFrames(5)
	assert.Equal(t, []int{1, 2, 3, 4, 5}, s.healthy)
	assert.Equal(t, []int{35, 36, 37}, s.broken)
}

func TestTheQuestionComesBeforeANodeIsPaused(t *testing.T) {
	s, err := sceneOf(recordedLab(t, "etcd-locks"))
	require.NoError(t, err)
	frames, err := s.frames(t.Context(), narrowColumns)
	require.NoError(t, err)
	question, held := s.positions()
	assert.NotContains(t, strings.Join(frames[question], "\n"), "paused")
	assert.Contains(t, strings.Join(frames[held], "\n"), "paused")
}

func TestANumberIsComparedWithWhatItsRunMeasured(t *testing.T) {
	lab, recorded := recordedLab(t, "sharded-redis")
	q, err := questionOf(lab.Format, recorded)
	require.NoError(t, err)
	assert.Contains(t, q.Text, "What percentage of all requests fails?")
	assert.Contains(t, q.Explanation, "hot key")
	assert.Contains(t, q.Misconceptions[format.TooLow], "equally often")
	assert.Regexp(t, `^4\d(\.\d+)? %$`, q.Number.Measured)
	assert.True(t, 33 < q.Number.Low && q.Number.Low < 44 && 44 < q.Number.High, "%+v", q.Number)
}

func TestTheMainMomentOfEveryLabAnswersAQuestion(t *testing.T) {
	course, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range course {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		_, err = mainQuestion(lab.Format)
		assert.NoError(t, err, entry.Slug)
	}
}

func TestAGuideKeepsItsResultsFolded(t *testing.T) {
	guide := withResultsFolded([]string{
		"Do\n\n```sh\n$ up\n#> " + replay.SampleLegend + "\n$ get\n#> ada\n```\n", "Why\n\nBecause.\n", "In the book\n",
	})
	assert.Equal(t, "\n## Do\n\n```sh\n$ up\n$ get\n```\n\n"+
		"<details markdown>\n<summary>What this printed in a recorded run</summary>\n\n"+
		"```console\n$ up\n$ get\nada\n```\n\n</details>\n\n"+
		"\n## Why\n\n<details markdown>\n<summary>Open this after you have made your predictions</summary>\n\n"+
		"Because.\n\n</details>\n\n## In the book\n", guide)
}
