package tui

import (
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// twoExperiments returns a lab whose experiments both have the design "retry at once".
func twoExperiments() *format.Lab {
	dead, hot := *deadShard(), *deadShard()
	dead.Price = &format.Price{Figure: "empty reads", Value: "misses"}
	hot.Name, hot.Label, hot.Figure = "hot", "request one hot key", "slow requests"
	hot.Price = &format.Price{
		Figure: "stale reads", Value: "stat:stale", Unit: "%", Worth: "Fine if an old value does no harm.",
	}
	hot.Designs = []format.Candidate{
		{Label: "one shard for each key"},
		{Label: "split the busiest part", Variant: "split", Should: format.EffectHelp},
		dead.Designs[2],
		{Label: "replicate the shard", Variant: "copy", Should: format.EffectHelp, Costs: format.CostMore},
	}

	return &format.Lab{
		Summary:     "One address for three shards.",
		Experiments: []format.Experiment{dead, hot},
		Variants:    map[string]format.Variant{"eject": {}, "retry": {}, "split": {}, "copy": {}},
		Try:         []format.Try{{Label: "write a key", Run: "set a"}, {Label: "read a key", Run: "get a"}},
	}
}

func TestGoldenListWithTwoExperiments(t *testing.T) {
	f := trying(t, twoExperiments())
	golden(t, "two-experiments-list-80x24", f.m.plain())

	press(f.m, "enter right enter down enter down down enter")
	golden(t, "two-experiments-table-80x24", f.m.plain())
}

func TestADesignIsTriedInTheExperimentAboveIt(t *testing.T) {
	f := trying(t, twoExperiments())
	press(f.m, "enter enter down enter right down down enter")

	require.Equal(t, []string{
		"trial of a fixed ring", "trial of eject dead shards",
		"reset", "trial of one shard for each key", "trial of retry at once",
	}, f.ran)
	require.Regexp(t, `(?s)╭─ request one hot key.*slow requests.*for each key .* the control.*at once .* worse`,
		f.m.plain())
	require.Len(t, f.kept["dead"], 2)
}

func TestTheTableFollowsTheCursor(t *testing.T) {
	f := trying(t, twoExperiments())
	press(f.m, "enter enter down enter up right")
	require.Contains(t, f.m.plain(), "an experiment that compares: slow requests")

	press(f.m, "enter")
	require.Equal(t, []string{"reset", "trial of one shard for each key"}, f.ran[2:], "eject is not one of its designs")

	press(f.m, "left")
	require.Regexp(t, `(?s)╭─ kill a shard.*empty reads.*a fixed ring.*\+ mode: eject`, f.m.plain())
	require.NotContains(t, f.m.plain(), "slow requests")
	press(f.m, "o")
	require.Contains(t, f.m.plain(), "a fixed ring, measured")

	press(f.m, "esc right")
	require.Regexp(t, `(?s)╭─ request one hot key.*stale reads.*the control`, f.m.plain())
	press(f.m, "right")
	require.Regexp(t, `▸\$ write a key`, f.m.plain())
	require.NotContains(t, f.m.plain(), "the control")
}

func TestAnotherExperimentWaitsForTheTrialThatRuns(t *testing.T) {
	f := trying(t, twoExperiments())
	f.trialsEnd = t.Context().Done()
	press(f.m, "enter")
	for _, code := range []rune{tea.KeyEnter, tea.KeyRight, tea.KeyEnter} { // press would wait for the trial
		f.m.update(tea.KeyPressMsg{Code: code})
	}

	require.Regexp(t, `(?s)╭─ kill a shard.*empty reads.*a fixed ring +waiting.*"request one hot key" is queued`,
		f.m.plain())
}

func TestANarrowListKeepsTheDesignsBelowTheirExperiment(t *testing.T) {
	f := trying(t, twoExperiments())
	f.m.screen.Width = 40
	require.Contains(t, f.m.plain(), "enter try")
	press(f.m, "enter")

	require.Regexp(t, `(?s)▶ kill a shard.*├○ eject.*└○ retry.*▶ request one.*├○ split.*├○ retry.*└○ replicate`,
		f.m.plain())
}
