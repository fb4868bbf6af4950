package experiment

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// recordedReport returns what `ddsctl experiment LAB NAME` reports without an engine.
func recordedReport(t *testing.T, slug, name string) report {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	chosen, err := choose(lab, Options{Name: name})
	require.NoError(t, err)

	r := report{Lab: slug, Experiments: recorded(t.Context(), lab, chosen)}
	require.Len(t, r.Experiments, 1)
	r.conclude()
	return r
}

func TestATableStatesWhatDecidesItInEveryFormat(t *testing.T) {
	for _, c := range []struct{ lab, experiment, want string }{
		{"retry-storm", "brief-slowdown", "67 % of the queries fail"},
		{"leaf-count", "tail", "10 %"},
		{"replicated-shards", "dead-machine", "Twice the machines"},
	} {
		r := recordedReport(t, c.lab, c.experiment)
		for _, format := range []string{"table", "markdown", "json"} {
			var out bytes.Buffer
			require.NoError(t, r.print(console.New(nil, &out, &out), format))
			assert.Contains(t, strings.Join(strings.Fields(out.String()), " "), c.want, "%s as %s", c.lab, format)
		}
	}
}

func TestAPriceInWordsSaysThatItWasNotMeasured(t *testing.T) {
	var out bytes.Buffer
	require.NoError(t, recordedReport(t, "log-normalizer", "search").print(console.New(nil, &out, &out), "table"))

	assert.Contains(t, out.String(), "Price (not measured): Someone has to maintain a parser")
	assert.NotContains(t, out.String(), "cores")
}

// A control whose logins fail for lack of retries would differ from the event in two things.
func TestNoLoginFailsBehindASlowGateway(t *testing.T) {
	for _, d := range recordedReport(t, "faas-2fa", "slow-gateway").Experiments[0].Designs {
		assert.Positive(t, d.Requests, d.Label)
		assert.Zero(t, d.Failed, d.Label)
	}
}

func TestARingLosesTheSessionsOfItsDeadReplica(t *testing.T) {
	designs := recordedReport(t, "session-tracking", "dead-replica").Experiments[0].Designs

	assert.InDelta(t, 0.75, designs[0].Figure.Value, 0.04, "modulo hashing")
	assert.InDelta(t, 0.25, designs[1].Figure.Value, 0.04, "the ring")
}

func TestAReplicatedWriteTakesARoundTripLonger(t *testing.T) {
	const roundTrip = 0.05 // which the experiment injects
	designs := recordedReport(t, "etcd-cluster", "dead-member").Experiments[0].Designs

	assert.InEpsilon(t, roundTrip, designs[2].Price.Value-designs[0].Price.Value, 0.3)
}
