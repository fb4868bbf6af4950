package curve

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/figure"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

func scenario() *script.Scenario {
	return &script.Scenario{
		Compare: []script.Compare{{Name: "without"}, {Name: "with", Variant: "hedged"}},
		Figures: []figure.Spec{{Title: "Slow requests", Parameter: "leaves", Lines: []figure.Line{
			{Name: "theory", Formula: "x / 100"},
			{Name: "measured", Value: "slower{than=100ms}", At: map[string]float64{"one": 1, "five": 5, "ten": 10}},
		}}},
	}
}

// runOf returns a run with 100 requests in each phase, of which some were slow. A phase with -1 has no measurement.
func runOf(t *testing.T, design string, slow ...int) record.Record {
	r := record.Record{Lab: "search", Design: design, Start: time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)}
	for i, name := range []string{"one", "five", "ten"} {
		phase := record.Phase{Name: name, Start: time.Duration(i) * time.Second, End: time.Duration(i+1) * time.Second}
		r.Phases, r.End = append(r.Phases, phase), r.Start.Add(phase.End)
		if slow[i] < 0 {
			continue
		}

		buckets := []telemetry.Bucket{{UpTo: 0.01, Count: uint64(100 - slow[i])}, {UpTo: 0.3, Count: uint64(slow[i])}}
		traffic := []telemetry.Traffic{{Workload: "w", Histogram: buckets}}
		r.Snapshots = append(r.Snapshots, telemetry.Snapshot{Time: r.End, Window: time.Second, Traffic: traffic})
	}

	require.NoError(t, r.Draw(scenario().Figures))
	return r
}

func lineNames(t *testing.T, runs ...record.Record) (names []string) {
	merged := Merge(runs)
	require.Len(t, merged, 1)
	for _, l := range merged[0].Lines {
		names = append(names, l.Name)
	}
	return names
}

func TestDesignsShareOneChartInWhichAMissingPointIsUnknown(t *testing.T) {
	merged := Merge([]record.Record{runOf(t, "without", 1, -1, 12), runOf(t, "with", 0, 0, 2)})
	require.Len(t, merged, 1)

	header, rows := Table(merged[0])
	assert.Equal(t, []string{"leaves", "without", "with", "theory"}, header)
	assert.Equal(t, [][]string{
		{"1", "1 %", "0 %", "1 %"}, {"5", "unknown", "0 %", "5 %"}, {"10", "12 %", "2 %", "10 %"},
	}, rows)

	drawn := Chart(merged[0])
	assert.Len(t, drawn.Lines[0].Segments, 2, "no stroke crosses the gap")
	assert.Len(t, drawn.Lines[1].Segments, 1)
	assert.Equal(t, []string{"unknown: without at 5"}, drawn.Remarks)
}

func TestEachRunHasAnotherNameInTheChart(t *testing.T) {
	plain := runOf(t, "", 1, 5, 10)
	variant, simulated, twoLines := plain, plain, runOf(t, "b", 1, 5, 10)
	variant.Variant = "hedged"
	simulated.Environment.Network = "simulation"
	twoLines.Figures[0].Lines = append(twoLines.Figures[0].Lines, figure.Drawn{Name: "writes"})

	assert.Equal(t, []string{"measured", "theory"}, lineNames(t, plain))
	assert.Equal(t, []string{"search", "hedged", "theory"}, lineNames(t, plain, variant))
	assert.Equal(t, []string{"1 · search", "2 · search", "theory"}, lineNames(t, plain, plain))
	assert.Equal(t, []string{"search", "search (simulated)", "theory"}, lineNames(t, plain, simulated))
	assert.Equal(t, []string{"search", "b: measured", "b: writes", "theory"}, lineNames(t, plain, twoLines))
}

func TestFiguresOfOtherQuantitiesStayApart(t *testing.T) {
	one, other := runOf(t, "a", 1, 5, 10), runOf(t, "b", 1, 5, 10)
	other.Figures[0].Title = "Failed requests"
	assert.Len(t, Merge([]record.Record{one, other}), 2)

	one.Figures = append(one.Figures, one.Figures[0])
	assert.Len(t, Merge([]record.Record{one}), 2, "a run may have two figures with one title")
}

func TestStoredMeasurementsGiveTheFigureOfTheirRunsInTodaysWords(t *testing.T) {
	s, runs := scenario(), []record.Record{runOf(t, "without", 1, -1, 12), runOf(t, "with", 0, 0, 2)}
	var measured, stored Measurements
	for _, run := range runs {
		values, err := Measure(s.Figures, run)
		require.NoError(t, err)
		measured.Designs = append(measured.Designs, values)
	}
	text, err := json.Marshal(measured)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &stored))

	f, err := stored.Figure(s, s.Figures[0])
	require.NoError(t, err)
	assert.Equal(t, Merge(runs)[0], f)

	s.Figures[0].Title, s.Compare[1].Name = "Stragglers", "hedged"
	f, err = stored.Figure(s, s.Figures[0])
	require.NoError(t, err)
	assert.Regexp(t, `(?s)Stragglers.*○ hedged.*\nMeasured earlier\. .*: ddsctl scenario run tail$`,
		Recorded{Scenario: "tail", Figures: []figure.Figure{f}}.Text(80))

	s.Figures[0].Lines[1].Value = "p99"
	_, err = stored.Figure(s, s.Figures[0])
	assert.EqualError(t, err, "p99 was not recorded during one")
}

func TestACardWithoutNumbersClaimsNothing(t *testing.T) {
	r := Recorded{Scenario: "tail", Step: "The tail", Conclusion: "Hedging helps.", Problem: "no recording"}
	assert.Equal(t, "  The tail\n  unknown: no recording", r.Text(80))
	assert.Empty(t, r.Card().Sentence)
}
