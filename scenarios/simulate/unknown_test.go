package simulate_test

import (
	"cmp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// runsOf simulates each run of a scenario of the library.
func runsOf(t *testing.T, name string) (runs []record.Record) {
	t.Helper()
	found, err := library.Open(name)
	require.NoError(t, err)
	entries := found.Scenario.Compare
	if len(entries) == 0 {
		entries = []script.Compare{{}}
	}

	for _, entry := range entries {
		lab := open(t, found.Lab(), cmp.Or(entry.Variant, found.Scenario.Variant))
		options := simulate.Options{Entry: entry, Start: start}
		r, err := simulate.Run(t.Context(), lab, model.Of(lab), found.Scenario, options)
		require.NoError(t, err)
		runs = append(runs, r)
	}
	return runs
}

func TestACurveIsSimulatedIfTheModelHasItsMechanism(t *testing.T) {
	for _, name := range []string{"goodput", "utilization"} {
		for _, r := range runsOf(t, name) {
			assert.Equal(t, expect.Holds, r.Verdict, "%s: %+v", r.Title, r.Expectations)
			assert.NotEmpty(t, r.Figures[0].Lines[0].Points, r.Title)
			assert.Empty(t, r.Figures[0].Lines[0].Missing, r.Title)
		}
	}
}

func TestACurveIsUnknownIfTheModelLacksItsMechanism(t *testing.T) {
	r := runsOf(t, "leaf-count")[0]
	require.Equal(t, expect.Unknown, r.Verdict)
	for _, e := range r.Expectations {
		assert.Equal(t, expect.Unknown, e.Verdict, e.Text)
		assert.Empty(t, e.Measured, e.Text)
	}
	assert.Contains(t, r.Expectations[0].Why, "the model of leaf lacks")

	measured, formula := r.Figures[0].Lines[0], r.Figures[0].Lines[2]
	assert.Empty(t, measured.Points)
	assert.Equal(t, []float64{1, 2, 5, 10, 20, 50}, measured.Missing)
	assert.NotEmpty(t, formula.Points)
}

func TestACurveIsUnknownFromTheFirstStepThatWasSkipped(t *testing.T) {
	for _, r := range runsOf(t, "retry-budget") {
		for _, e := range r.Expectations {
			assert.Equal(t, expect.Unknown, e.Verdict, e.Text)
		}

		failed := r.Figures[1].Lines[0]
		require.Len(t, failed.Points, 1)
		assert.Equal(t, "at0", failed.Points[0].Phase)
		assert.Equal(t, []float64{10, 20, 35, 50, 70}, failed.Missing)
	}
}

func TestWhatAModelLacksMattersOnlyIfRequestsReachIt(t *testing.T) {
	lab := open(t, "hot-shard", "")
	m := model.Of(lab)
	shard := m.Services["shard-b"]
	shard.Lacks = "its cache"
	m.Services["shard-b"] = shard

	for target, want := range map[string]expect.Verdict{
		"shard-a": expect.Holds, "shard-b": expect.Unknown, "root": expect.Unknown,
	} {
		r := run(t, lab, m, decode(t, `lab: hot-shard
workloads: [{name: users, target: "http://`+target+`:8080/", arrival: {rate: 5}}]
phases: [{name: a, for: 2s}]
expect: [errors == 0%]
`))
		assert.Equal(t, want, r.Verdict, target)
	}
}

func TestLeastConnectionsIsNotSimulatedAsRoundRobin(t *testing.T) {
	lab := open(t, "replicated-service", "least-connections")
	scenario := decode(t, "lab: replicated-service\nphases: [{name: a, for: 2s}]\nexpect: [achieved > 0]")

	r := run(t, lab, model.Of(lab), scenario)

	assert.Equal(t, expect.Unknown, r.Verdict)
	assert.Contains(t, r.Expectations[0].Why, "lacks the balancing by least connections")
}

func TestALabIsUnknownIfItDependsOnAMechanismThatIsNotSimulated(t *testing.T) {
	for slug, why := range map[string]string{
		"caching-layer":          "lacks the cache",
		"faas-decorator":         "lacks the functions",
		"hot-shard":              "lacks the routing rules",
		"model-serving":          "lacks the batches",
		"retrieval":              "lacks the search",
		"service-broker":         "lacks service discovery",
		"sharded-memcache":       "lacks the cache",
		"ten-percent-experiment": "lacks the routing rules",
	} {
		lab := open(t, slug, "")
		scenario := decode(t, "lab: "+slug+"\nphases: [{name: a, for: 2s}]\nexpect: [achieved > 0]")
		r := run(t, lab, model.Of(lab), scenario)
		assert.Equal(t, expect.Unknown, r.Verdict, slug)
		assert.Contains(t, r.Expectations[0].Why, why, slug)
	}
}

func TestTheNumberOfLeadersIsUnknownBecauseNobodyIsElected(t *testing.T) {
	r := runsOf(t, "etcd-cluster")[0]

	assert.Equal(t, expect.Unknown, r.Verdict)
	require.Equal(t, "leaders == 1 during steady", r.Expectations[0].Text)
	assert.Equal(t, "a simulation holds no elections", r.Expectations[0].Why)
	assert.Equal(t, expect.Holds, r.Expectations[1].Verdict, "the requests before the first step are simulated")
}

func TestResultsAreUnknownOnceANodeWouldDrain(t *testing.T) {
	lab := open(t, "replicated-service", "probe")

	for fault, want := range map[string]expect.Verdict{
		"kill": expect.Holds, "stop": expect.Unknown, "restart": expect.Unknown,
	} {
		r := run(t, lab, model.Of(lab), decode(t, `lab: replicated-service
settle: 3s
phases: [{name: before, for: 2s}, {name: after, for: 2s, steps: [{inject: [`+fault+`, dictionary-2]}]}]
expect: [achieved > 0 during before, achieved > 0 during after]
`))
		assert.Equal(t, expect.Holds, r.Expectations[0].Verdict, fault)
		assert.Equal(t, want, r.Expectations[1].Verdict, fault)
	}
}
