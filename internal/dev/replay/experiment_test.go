package replay

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

var allExperiments = sync.OnceValues(func() ([]Subject, error) { return Experiments(context.Background()) })

func experiments(t *testing.T) []Subject {
	all, err := allExperiments()
	require.NoError(t, err)
	return slices.Clone(all)
}

func TestExperiments(t *testing.T) {
	for _, s := range experiments(t) {
		t.Run(s.Lab+"/"+s.Experiment, func(t *testing.T) {
			t.Parallel()
			r, judged := judgedAgain(t, &s)
			tellsNothingOfItsMachine(t, r)
			transcript := hasItsTranscript(t, s, r, judged)
			assert.NotContains(t, transcript.Text, "not tried yet")
			hasAnHonestTable(t, s, r, transcript)
		})
	}
}

func TestAReplayJudgesTheSnapshotsOfATrialAndNotItsStoredResult(t *testing.T) {
	const control, placebo, fix = 0, 1, 2
	const (
		uselessFix    = `"eject dead shards" should help and cost more, but its trial says: no clear difference`
		usefulPlacebo = `"placebo" should not help and cost the same, but its trial says: a trade-off`
	)
	for want, spoil := range map[string]func(trials []*recording.Trial){
		uselessFix:    func(trials []*recording.Trial) { *trials[fix] = *trials[placebo] },
		usefulPlacebo: func(trials []*recording.Trial) { *trials[placebo] = *trials[fix] },
		"the machine was busy": func(trials []*recording.Trial) {
			for i := range trials[fix].Basis {
				trials[fix].Basis[i].Waited = 0.4
			}
		},
		"nothing was measured": func(trials []*recording.Trial) {
			each(trials[control], func(s *telemetry.Snapshot) { s.Traffic = nil })
		},
	} {
		s := opened(t, named(t, "sharded-redis.experiment-dead-shard"))
		r, err := s.Load(t.Context())
		require.NoError(t, err)
		var trials []*recording.Trial
		each(&r.Notes, func(trial *recording.Trial) { trials = append(trials, trial) })

		spoil(trials)
		judged, err := s.Judge(t.Context(), r)
		require.NoError(t, err)
		assert.Contains(t, strings.Join(judged.Mistakes, "\n"), want)
	}
}

func TestAChangeOutdatesOnlyTheRecordingsThatItAffects(t *testing.T) {
	for _, c := range []struct {
		file, old, new     string
		lesson, experiment bool
	}{
		{"lab.yaml", "window: 6s", "window: 7s", false, true},
		{"lab.yaml", "errors{workload=shop} < 1%", "errors{workload=shop} < 2%", true, false},
		{"lab.yaml", "label: a fixed ring", "label: no ejection", false, false},
		{"lab.yaml", "variants:\n", "variants:\n  new: {files: {twemproxy.yml: twemproxy-eject.yml}}\n", false, false},
		{"twemproxy-eject.yml", "timeout: 100", "timeout: 200", true, true},
	} {
		outdated := map[string]bool{"sharded-redis": c.lesson, "sharded-redis.experiment-dead-shard": c.experiment}
		for name, want := range outdated {
			s := copied(t, name)
			path := filepath.Join(s.Dir, c.file)
			text, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Contains(t, string(text), c.old)
			require.NoError(t, os.WriteFile(path, bytes.Replace(text, []byte(c.old), []byte(c.new), 1), 0o644))

			err = checkCurrent(t, s, shared(t, name))
			assert.Equal(t, want, err != nil, "%s after %q: %v", name, c.new, err)
		}
	}
}
