package replay

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// startWithTheirProblem are the labs whose users suffer without a fault, with the words for that.
var startWithTheirProblem = map[string]string{
	"concurrent-updates":     "overwrite an update",
	"faas-2fa":               "sent twice",
	"faas-decorator":         "need a cold start",
	"faas-signup":            "given up",
	"hot-shard":              "of requests fail",
	"leaf-count":             "of queries are slow",
	"reduce-histogram":       "median may be off",
	"reduce-sum":             "mean is off",
	"signup-flow":            "sent twice",
	"ssl-termination":        "not resumed",
	"ten-percent-experiment": "of requests fail",
	"topz":                   "slowest visits",
	"tracing":                "of requests fail",
}

// calmAtTheirMoment are the labs whose main moment shows no suffering users, with what it shows instead.
var calmAtTheirMoment = map[string]string{
	"git-paas":          "the recovery",
	"log-normalizer":    "the lab at rest",
	"multi-worker":      "wasted work, which users do not notice",
	"queue-autoscaling": "the recovery",
	"rate-limiting":     "the cure",
	"reduce-count":      "the recovery",
	"replicated-shards": "the cure",
	"service-broker":    "the recovery",
}

func followed(declared format.Outcome, seen []telemetry.Snapshot) *outcome.Tracker {
	tracker := outcome.New(declared)
	for _, s := range seen {
		tracker.Add(s)
	}
	return tracker
}

// tellsItsStory checks the outcome of a lesson at rest and at its main moment, and the top line that shows it.
func tellsItsStory(t *testing.T, s Subject, r recording.Recording) {
	if s.Case != 0 {
		return
	}
	frames, err := s.Frames(t.Context(), r)
	require.NoError(t, err)
	rest, main := frames[0], frames[1]
	require.Equal(t, "At the main moment", main.Title)

	atRest := followed(rest.Outcome, rest.Seen)
	if words, suffers := startWithTheirProblem[s.Lab]; suffers {
		assert.Equal(t, outcome.Bad, atRest.State())
		assert.Contains(t, topLine(t, s, rest), words)
	} else {
		assert.Equal(t, outcome.Good, atRest.State(), atRest.Statements())
	}
	for _, f := range atRest.Figures() {
		assert.NotEqual(t, outcome.Unmeasured, f.State(), "%s at rest", f.Name)
	}

	main.Width, main.Height = 80, 24
	line, atMain := topLine(t, s, main), followed(main.Outcome, main.Seen)
	if calmAtTheirMoment[s.Lab] != "" {
		assert.NotEqual(t, outcome.Bad, atMain.State(), line)
		return
	}

	assert.Equal(t, outcome.Bad, atMain.State(), line)
	assert.NotContains(t, line, "succeed")
	if event := main.Step.Event; event != "" {
		wide := main
		wide.Width = 160
		assert.Contains(t, topLine(t, s, wide), event)
	}
	assert.Regexp(t, `\d|All requests fail|no response`, strings.TrimPrefix(line, " "+s.Lab), "the consequence")
	if len(main.Seen[len(main.Seen)-1].Faults) > 0 {
		assert.Regexp(t, `(dead|frozen|cut|delay|active).*\. \S`, line, "80 columns keep the fault and the consequence")
	}
}

func topLine(t *testing.T, s Subject, f Frame) string {
	canvas, _, err := f.Draw(t.Context(), s.Lab)
	require.NoError(t, err)
	line, _, _ := strings.Cut(canvas.Encode(&cell.Palette{Plain: true}), "\n")
	return line
}

// cured names the figure that an experiment's control makes bad, and that its first design makes good again.
// If some of its designs should help, it is the first of those.
var cured = map[string]string{
	"alerting.experiment-frozen-payments":     "unreported outage",
	"concurrent-updates.experiment-race":      "lost updates",
	"doc-search.experiment-straggler":         "median query",
	"etcd-leases.experiment-split-brain":      "stale writes",
	"etcd-locks.experiment-process-pause":     "stale writes",
	"faas-2fa.experiment-lost-responses":      "sent twice",
	"image-pipeline.experiment-dead-shard":    "oldest image",
	"image-pipeline.experiment-outage":        "deleted early",
	"join-barrier.experiment-late-part":       "partial reports",
	"join-barrier.experiment-straggler":       "waiting reports",
	"kafka-pubsub.experiment-dead-broker":     "unacknowledged for",
	"leaf-count.experiment-tail":              "slow queries",
	"log-normalizer.experiment-new-level":     "malformed",
	"queue-autoscaling.experiment-burst":      "waiting orders",
	"rate-limiting.experiment-flood":          "p99 of polite",
	"reduce-histogram.experiment-median":      "doubt of the median",
	"reduce-sum.experiment-mean-of-means":     "error of the mean",
	"retrieval.experiment-dead-shard":         "wrong verses",
	"sharded-doc-search.experiment-dead-leaf": "partial results",
	"sharded-memcache.experiment-same-memory": "cache misses",
	"sharding-proxy.experiment-resharding":    "misses, modulo",
	"signup-flow.experiment-lost-responses":   "sent twice",
	"signup-flow.experiment-paused-consumer":  "undone choices",
	"ssl-termination.experiment-resumption":   "not resumed",
	"topz.experiment-throttling":              "p99 of visits",
}

func TestAFixMakesTheOutcomeGoodAgain(t *testing.T) {
	for name, figure := range cured {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := experiments(t)
			s := opened(t, all[slices.IndexFunc(all, func(s Subject) bool { return s.Name() == name })])
			declared, lab, err := s.Declared(t.Context())
			require.NoError(t, err)
			r := loaded(t, s)
			tried := r.Tried(declared)

			stateAt := func(at time.Time) outcome.State {
				figures := followed(lab.Outcome, period.Until(r.Snapshots, at)).Figures()
				isIt := func(f *outcome.Figure) bool { return f.Name == figure }
				return figures[slices.IndexFunc(figures, isIt)].State()
			}
			helps := func(d experiment.Design) bool { return d.Should == format.EffectHelp }
			fix := tried.Trials[max(slices.IndexFunc(experiment.Designs(declared.Experiment), helps), 1)]
			assert.Equal(t, outcome.Bad, stateAt(tried.Trials[0].To), "the control")
			assert.Equal(t, outcome.Good, stateAt(fix.To), fix.Design)
		})
	}
}
