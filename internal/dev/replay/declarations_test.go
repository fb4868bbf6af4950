package replay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// redeclared returns a recorded experiment as it is judged after a change of its declaration.
func redeclared(t *testing.T, s Subject, r recording.Recording, change func(*format.Experiment)) *experiment.Recorded {
	declared, _, err := s.Declared(t.Context())
	require.NoError(t, err)

	if price := declared.Experiment.Price; price != nil {
		declared.Experiment.Price = new(*price)
	}
	change(&declared.Experiment)
	format.SupplyImplied(&declared.Experiment) // as when the file is read
	tried := r.Tried(declared)
	require.NotNil(t, tried)
	return tried
}

func TestAReleasedExperimentPassesWithoutDeclarations(t *testing.T) {
	for _, name := range []string{
		"etcd-cluster.experiment-dead-leader", "mysql-health.experiment-locked-table", "rate-limiting.experiment-flood",
		"ten-percent-experiment.experiment-bad-release", "faas-signup.experiment-slow-newsletter",
	} {
		s := opened(t, named(t, name))
		r, err := s.Load(t.Context())
		require.NoError(t, err)

		for _, hasPrice := range []bool{true, false} {
			tried := redeclared(t, s, r, func(e *format.Experiment) {
				e.May, e.Must, e.Price.Must = nil, nil, nil
				if !hasPrice && len(e.Price.Steps) == 0 {
					e.Price = nil
				}
			})

			e, control := tried.Experiment, tried.Trials[0].Trial
			for i, d := range experiment.Designs(e)[1:] {
				trial := tried.Trials[i+1].Trial
				confirmed, _ := experiment.Confirms(e, d, control, trial)
				verdict := experiment.Weigh(e, control, trial)
				assert.True(t, confirmed, "%s: %s: %s", name, d.Label, verdict)
				assert.False(t, hasPrice && verdict.Grave, "%s: %s: %s", name, d.Label, verdict)
			}
		}
	}
}

func TestAnEditThatOnlyImprovesTheFigureIsNotPlainlyBetter(t *testing.T) {
	for name, want := range map[string]string{
		"faas-2fa.experiment-lost-responses":    "a trade-off: users get codes that do not work",
		"replicated-service.experiment-restart": "a trade-off: the replicas still reject lookups",
	} {
		s := opened(t, named(t, name))
		r, err := s.Load(t.Context())
		require.NoError(t, err)
		tried := redeclared(t, s, r, func(*format.Experiment) {})
		e, control, fix := tried.Experiment, tried.Trials[0].Trial, tried.Trials[1].Trial

		hiding := control // the lab behaves as before, but the figure is that of the fix
		hiding.Value, hiding.Noise = fix.Value, fix.Noise
		assert.Contains(t, experiment.Weigh(e, control, hiding).String(), want)
		assert.Empty(t, experiment.Weigh(e, control, fix).Harms, name)
	}
}

func TestAPercentileOfAFewResponsesIsUnknown(t *testing.T) {
	s := opened(t, named(t, "faas-decorator.experiment-cold-starts"))
	r, err := s.Load(t.Context())
	require.NoError(t, err)

	median := redeclared(t, s, r, func(*format.Experiment) {}).Trials[0]
	require.True(t, median.Valid())
	require.Less(t, median.Requests, uint64(10))

	tail := redeclared(t, s, r, func(e *format.Experiment) { e.Value = strings.Replace(e.Value, "p50", "p90", 1) })
	assert.Contains(t, tail.Trials[0].Problem, "too few responses for p90")
}
