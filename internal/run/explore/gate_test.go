package explore

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

const keptData = "the data is kept"

// twoKills returns a result with two workloads and an invariant, in which nobody notices the death of db or api.
func twoKills(change func(*explore.Result)) explore.Result {
	r := explore.Result{Invariants: []string{keptData}, Targets: []string{"api", "db"},
		Baseline: []explore.Figures{{Workload: "shop"}, {Workload: "admin"}}}
	for _, node := range []string{"db", "api"} {
		o := explore.Outcome{Kind: "kill", Target: node}
		for _, f := range r.Baseline {
			o.Effects = append(o.Effects, explore.Effect{Figures: f, Level: explore.None})
		}
		r.Outcomes = append(r.Outcomes, o)
	}
	change(&r)
	return r
}

func TestAComparisonPassesOnlyWhatItHasComparedInEveryOutput(t *testing.T) {
	type change = func(*explore.Result)
	same := func(*explore.Result) {}
	oneFault := func(r *explore.Result) { r.Outcomes = r.Outcomes[:1] }
	unknown := func(r *explore.Result) { r.Outcomes[1].Effects[1].Level = explore.Unknown }
	oneWorkload := func(r *explore.Result) {
		r.Baseline = r.Baseline[:1]
		r.Outcomes[0].Effects, r.Outcomes[1].Effects = r.Outcomes[0].Effects[:1], r.Outcomes[1].Effects[:1]
	}
	broken := func(r *explore.Result) {
		r.Outcomes[0].Violations = []explore.Violation{{Invariant: keptData}}
		r.Outcomes[1].Unchecked = []string{keptData}
	}

	for name, c := range map[string]struct {
		before, now change
		passes      bool
		says        string
	}{
		"nothing has changed":        {same, same, true, "No regression since before.json in 2 faults"},
		"an old weak point":          {broken, broken, true, "No regression since before.json in 2 faults"},
		"an effect was never known":  {unknown, unknown, true, "No regression"},
		"more faults are tried":      {oneFault, same, true, "No regression since before.json in 1 fault"},
		"a workload is added":        {oneWorkload, same, true, "admin: this workload is new"},
		"an invariant breaks":        {same, broken, false, "kill db: the data is kept: does not hold (before: holds)"},
		"a workload is removed":      {same, oneWorkload, false, "admin: this workload was removed or renamed"},
		"an effect is unknown":       {same, unknown, false, "kill api: admin: the fault was not verified"},
		"the baseline has no faults": {func(r *explore.Result) { r.Outcomes = nil }, same, false, "nothing could be"},
		"an invariant is removed": {same, func(r *explore.Result) { r.Invariants = nil }, false,
			"the data is kept: this invariant was removed or renamed"},
		"an invariant is not measured": {same, func(r *explore.Result) { r.Outcomes[1].Unchecked = []string{keptData} },
			false, "kill api: the data is kept: not checked"},
		"a fault has an error": {same, func(r *explore.Result) { r.Outcomes[1].Error = "no such node" }, false,
			"kill api: the fault: no such node"},
		"a node is removed": {same, func(r *explore.Result) { r.Outcomes, r.Targets = r.Outcomes[:1], r.Targets[1:] },
			false, "kill api: the fault: its target was removed or renamed"},
		"the exploration ends early": {same, func(r *explore.Result) {
			r.Outcomes, r.Untried, r.Stopped = r.Outcomes[:1], []explore.Trial{r.Outcomes[1].Trial}, "interrupted"
		}, false, "kill api: the fault: not tried: interrupted"},
	} {
		now := twoKills(c.now)
		comparison := now.Since(twoKills(c.before))
		assert.Equal(t, c.passes, comparison.Gate.Passes(), name)

		var said, data, junit strings.Builder
		con := console.New(nil, &data, &said)
		con.Format = output.JSON
		tellGate(con, comparison.Gate, "before.json", "nodes")
		assert.Contains(t, said.String(), c.says, name)
		assert.Equal(t, c.passes, strings.Contains(said.String(), "No regression"), name)

		var changes []explore.Change
		require.NoError(t, tellComparison(con, now, comparison))
		require.NoError(t, json.Unmarshal([]byte(data.String()), &changes))
		assert.Equal(t, c.passes, !slices.ContainsFunc(changes, func(c explore.Change) bool { return c.Worse }), name)

		require.NoError(t, record.JUnit(&junit, []record.Record{changeCases(now, comparison.Gate)}))
		assert.Equal(t, c.passes, strings.Contains(junit.String(), `failures="0" errors="0"`), name)
	}
}
