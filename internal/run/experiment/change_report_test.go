package experiment

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

// judgedComment returns the report on two equal sides with an invariant.
func judgedComment(goal rounds.Goal) report {
	c := change{Ref: ".", Before: "main", Faults: []string{"restart db"},
		Plan: rounds.Plan{
			Should: goal, Invariants: []format.Invariant{{Name: "no order is lost"}},
			Experiment: format.Experiment{
				Label: "restart db", Figure: "failed requests", Value: "failed",
				Steps:   []format.Step{{Inject: []string{"restart", "db"}}},
				Designs: []format.Candidate{{Label: "main"}, {Label: workingTree}},
			},
		}}

	control, own, healthy := rounds.Side{Label: "main"}, rounds.Side{Label: workingTree}, round(0, 0.002)
	for range rounds.Min {
		r := round(6, 0.02)
		r.Healthy, r.Invariants = &healthy, []invariant.Reading{{}}
		control.Rounds, own.Rounds = append(control.Rounds, r), append(own.Rounds, r)
	}

	r := report{Lab: "shop", Experiments: []result{c.resultOf(c.Judge(control, own), control, own)}}
	r.conclude()
	return r
}

func TestAHarmlessChangePassesIfItShouldNotHarm(t *testing.T) {
	r := judgedComment(rounds.NotHarm)
	require.Equal(t, expect.Holds, r.Verdict)

	table := printed(t, r, "table")
	require.Regexp(t, `broken invariants +0 +0\nwithout the fault:`, table)
	require.Contains(t, table, "\"working tree\" should not harm\n   No harm over 5 rounds.\n")
	require.Contains(t, table, "ddsctl experiment . --before main --fault 'restart db' --should not-harm\n")
}

func TestAHarmlessChangeThatShouldHelpLeadsToTheOtherGoal(t *testing.T) {
	r := judgedComment(rounds.Help)
	require.Equal(t, expect.Fails, r.Verdict)
	require.Equal(t, "No clear difference over 5 rounds. If the change only has to do no harm, add --should not-harm.",
		r.Experiments[0].Designs[1].Why)
}
